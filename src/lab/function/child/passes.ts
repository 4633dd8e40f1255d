/** Two ways to measure one pass over the items. */
import { performance } from 'node:perf_hooks';
import { isThenable } from '../../../library/thenable.ts';
import { nowMs, realTimers } from '../../harness/real-clock.ts';
import type { List } from './load.ts';

export type Pass = () => List | Promise<List>;

export interface Measured {
  readonly results: List;
  readonly ms: number;
}

export async function timed(pass: Pass): Promise<Measured> {
  const startMs = nowMs();
  const mapped = pass();
  const results = isThenable(mapped) ? await mapped : mapped;
  return { results, ms: nowMs() - startMs };
}

/** This thread's clock without the time in which its event loop waited. */
export function busyMs(): number {
  return nowMs() - performance.nodeTiming.idleTime;
}

/** The longest time for which the pass kept this thread busy between two calls of a 1 ms timer. */
export async function longestStall(pass: Pass): Promise<Measured> {
  let [lastMs, longestMs] = [busyMs(), 0];
  const tick = (): void => {
    const tickMs = busyMs();
    longestMs = Math.max(longestMs, tickMs - lastMs);
    lastMs = tickMs;
  };
  const timer = realTimers.setInterval(tick, 1);
  try {
    const results = await pass();
    tick();
    return { results, ms: longestMs };
  } finally {
    realTimers.clearInterval(timer);
  }
}
