/** A queue with one server, in virtual time. Items are served in the order of their arrival. */
import { createRandom } from 'crosscore/exercise';
import type solution from './solution.ts';
import type { Gauge } from './solution.ts';

export type Instruments = typeof solution;

/** When an item arrived, and when it had been served. */
export interface Visit {
  readonly arrivedMs: number;
  readonly leftMs: number;
}

/** The time until the next arrival, or until an item has been served. */
type Draw = () => number;

export interface Load {
  readonly betweenMs: Draw;
  readonly serviceMs: Draw;
  readonly items: number;
  /** Default: no limit. */
  readonly slots?: number;
}

/** Those that are not rejected. */
export function visits({ betweenMs, serviceMs, items, slots = Number.POSITIVE_INFINITY }: Load): Visit[] {
  const served: Visit[] = [];
  let nowMs = 0;
  for (let item = 0; item < items; item++) {
    nowMs += betweenMs();
    // The queue is full as long as the item `slots` places ahead is in it.
    if (served.length >= slots && served[served.length - slots].leftMs > nowMs) continue;
    const freeMs = served.at(-1)?.leftMs ?? 0;
    served.push({ arrivedMs: nowMs, leftMs: Math.max(nowMs, freeMs) + serviceMs() });
  }
  return served;
}

/** Tells the instruments what happens until `endMs`. `afterChange` may read them meanwhile. */
export function watched(
  program: Instruments,
  served: readonly Visit[],
  endMs: number,
  afterChange?: (gauge: Gauge, nowMs: number) => void,
): Gauge {
  const gauge = program.start();
  let left = 0;
  const leaveUntil = (ms: number): void => {
    for (; left < served.length && served[left].leftMs <= ms; left++) {
      program.leaves(gauge, served[left].leftMs, served[left].arrivedMs);
      afterChange?.(gauge, served[left].leftMs);
    }
  };
  for (const { arrivedMs } of served) {
    if (arrivedMs > endMs) break;
    leaveUntil(arrivedMs);
    program.arrives(gauge, arrivedMs);
    afterChange?.(gauge, arrivedMs);
  }
  leaveUntil(endMs);
  return gauge;
}

/** Times with this mean, as of events that happen independently of each other. */
export function exponential(meanMs: number, seed: number): Draw {
  const random = createRandom(seed);
  return () => -meanMs * Math.log(1 - random.next());
}
