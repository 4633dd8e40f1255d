/** The chart's values and the tables' rows. */
import { latency } from 'crosscore/exercise';
import { amountsOf } from './checks.ts';
import { type Item, type Pipeline, run, type Stream } from './pipeline.ts';
import { pnCounter } from './pn-counter.ts';
import { QUERIES, sum } from './queries.ts';
import type { Query } from './solution.ts';
import { producersOf } from './streams.ts';
import { unsealed } from './unsealed.ts';

export const ORDERS = 100;
export const MEAN_DELAY_MS = 10;
const WINDOWS = 200;

const producers = producersOf(3);
/** One day of an account at three branches. */
const DAY: Stream = {
  ...{ producers, latency: latency.uniform(1, 100), duplicateLatency: latency.uniform(1, 100) },
  items: [
    ...[60, -30, 50, -60, 30, -20].map((amount, time): Item => {
      return { type: 'event', window: 0, time, amount, producer: producers[time % 3], atMs: time };
    }),
    ...producers.map((producer): Item => ({ type: 'seal', window: 0, producer, atMs: 6 })),
  ],
};

/** For each delivery order of the day: the values that the consumer emits. */
function outputsOf(pipeline: Pipeline, query: Query): unknown[][] {
  return Array.from({ length: ORDERS }, (_, nth) =>
    run(pipeline, DAY, query, nth + 1).arrivals.flatMap(({ results }) => results.map(({ value }) => value)),
  );
}

/** The number of different sets of facts. */
function distinct(outputs: readonly unknown[][]): string {
  return String(new Set(outputs.map((values) => JSON.stringify([...new Set(values.flat())].sort()))).size);
}

export function confluenceRows(pipeline: Pipeline): string[][] {
  return Object.entries(QUERIES).map(([name, query]) => {
    const outputs = outputsOf(unsealed, query);
    const last = outputs.map((values) => values.slice(-1));
    return [name, distinct(outputs), distinct(last), distinct(outputsOf(pipeline, query))];
  });
}

export function balanceRows(pipeline: Pipeline): string[][] {
  const balance = sum(amountsOf(DAY.items));
  return Object.entries({ 'PN-counter': pnCounter, 'sealed windows': pipeline }).map(([name, one]) => {
    const outputs = outputsOf(one, sum);
    const runs = (holds: (values: unknown[]) => boolean): string => `${outputs.filter(holds).length} of ${ORDERS}`;
    return [
      name,
      runs((values) => values.at(-1) === balance),
      runs((values) => values.some((value) => value !== balance)),
      runs((values) => values.some((value) => Number(value) < 0)),
    ];
  });
}

/**
 * The mean time until a window's first result, or until the first for which `isAwaited` holds. Each producer sends a
 * deposit of 1 and its seal at the same instant, and delays are exponential.
 */
export function waitMs(pipeline: Pipeline, count: number, isAwaited = (_: unknown): boolean => true): number {
  const names = producersOf(count);
  const items = Array.from({ length: WINDOWS }, (_, window) =>
    names.flatMap((producer): Item[] => [
      { type: 'event', window, time: 0, amount: 1, producer, atMs: 100 * window },
      { type: 'seal', window, producer, atMs: 100 * window },
    ]),
  ).flat();
  const stream = { producers: names, items, latency: latency.exponential(MEAN_DELAY_MS) };
  const waits = new Map<number, number>();
  for (const { item, atMs, results } of run(pipeline, stream, sum, count).arrivals)
    if (!waits.has(item.window) && results.some(({ value }) => isAwaited(value)))
      waits.set(item.window, atMs - item.atMs);
  return sum([...waits.values()]) / waits.size;
}

export const harmonic = (count: number): number => sum(Array.from({ length: count }, (_, nth) => 1 / (nth + 1)));
