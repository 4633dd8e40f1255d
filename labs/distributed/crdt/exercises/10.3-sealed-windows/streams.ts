/** Generates streams, and the delays that reorder them. */
import { latency, type Random } from 'crosscore/exercise';
import type { Item, Stream } from './pipeline.ts';

interface Values {
  readonly names: readonly string[];
  readonly times: readonly number[];
  readonly amounts: readonly number[];
}

export interface Shape {
  readonly windows: number;
  /** Per producer and window. */
  readonly maxEvents: number;
  /** Most messages take up to 20 ms, and one in five up to this long. Without it, all take 10 ms. */
  readonly maxDelayMs?: number;
  readonly hasDuplicates?: boolean;
  /** A few messages take an hour. */
  readonly hasStragglers?: boolean;
  /** Default: `PLAIN`. */
  readonly values?: Values;
}

const HOUR_MS = 3_600_000;

/** Few times and amounts, so that times tie and events repeat. */
const PLAIN: Values = {
  names: ['n1', 'n2', 'n10', 'n11'],
  times: [0, 2, 2, 9, 10, 10.5, 100],
  amounts: [-30, -5, -5, 0, 5, 20, 100],
};

/** They break objects that are used as maps, keys that are joined or packed, and comparisons other than `<`. */
export const UNUSUAL: Values = {
  names: ['constructor', '__proto__', '', '9', '10', 'Zug', 'aarau', 'a', 'a ,:;|/-_.#@1', 'a ,:;|/-_.#@2', 'Évian'],
  times: [-10, -2, 0, 0, 0, 0.0001, 1.7e12, 1.7e12 + 1],
  amounts: [-0.125, 0, 1, 2, 3, 19.99, 1e10],
};

export function producersOf(count: number, { names } = PLAIN): string[] {
  return Array.from({ length: count }, (_, nth) => names[nth] ?? `n${nth + 20}`);
}

/** A quarter of a producer's windows are empty, and a quarter are full. */
function eventCount({ maxEvents }: Shape, random: Random): number {
  return [0, maxEvents][random.below(4)] ?? 1 + random.below(maxEvents);
}

function delaysOf({ maxDelayMs, hasDuplicates, hasStragglers }: Shape): Pick<Stream, 'latency' | 'duplicateLatency'> {
  if (!maxDelayMs) return { latency: latency.constant(10) };
  const delay: latency.Latency = (random) => {
    if (hasStragglers && random.below(200) === 0) return HOUR_MS;
    return 1 + random.next() * (random.below(5) === 0 ? maxDelayMs : 19);
  };
  // Some duplicates arrive long after the last window is complete.
  const duplicateLatency: latency.Latency = (random) => delay(random) + (random.below(3) === 0 ? 24 * HOUR_MS : 0);
  return { latency: delay, ...(hasDuplicates && { duplicateLatency }) };
}

/** Producers advance at their own pace. Most events come in the three periods before their seal, and some much earlier. */
export function randomStream(count: number, shape: Shape, random: Random): Stream {
  const { windows, values = PLAIN } = shape;
  const pick = (numbers: readonly number[]): number => numbers[random.below(numbers.length)];
  const producers = random.shuffled(producersOf(count, values));
  const items: Item[] = [];
  for (const producer of producers) {
    const periodMs = 10 + random.below(10);
    for (let window = 0; window < windows; window++) {
      const sealMs = (window + 1) * periodMs;
      for (let left = eventCount(shape, random); left > 0; left--) {
        const spanMs = random.below(10) === 0 ? sealMs : Math.min(sealMs, 3 * periodMs);
        const atMs = sealMs - 1 - random.next() * (spanMs - 1);
        items.push({ type: 'event', window, time: pick(values.times), amount: pick(values.amounts), producer, atMs });
      }
      items.push({ type: 'seal', window, producer, atMs: sealMs });
    }
  }
  items.sort((a, b) => a.atMs - b.atMs);
  return { producers, items, ...delaysOf(shape) };
}
