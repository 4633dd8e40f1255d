/** Loops of a team of two threads, which only read their plain data. */
import assert from 'node:assert/strict';
import { team } from 'crosscore';
import { type Programs, SCALE, timeWarm } from './_timing.ts';

/** This loop waits until all threads have their copies of the data. */
const EVERY_THREAD = { to: 2, schedule: 'static' } as const;

export function addNumbers(from: number, to: number, { items }: { items: ArrayLike<number> }): number {
  let sum = 0;
  for (let at = from; at < to; at++) sum += items[at];
  return sum;
}

export function addLists(from: number, to: number, { items }: { items: number[][] }): number {
  let sum = 0;
  for (let at = from; at < to; at++) {
    const list = items[at];
    for (let index = 0; index < list.length; index++) sum += list[index];
  }
  return sum;
}

export function addFields(from: number, to: number, { items }: { items: { x: number; y: number }[] }): number {
  let sum = 0;
  for (let at = from; at < to; at++) sum += items[at].x + items[at].y;
  return sum;
}

export function addWeights(
  from: number,
  to: number,
  data: { words: string[]; weights: Record<string, number> },
): number {
  let sum = 0;
  for (let at = from; at < to; at++) sum += data.weights[data.words[at].toLowerCase()];
  return sum;
}

/** Multiplies 3 × 3 matrices by one other. */
export function multiply(
  from: number,
  to: number,
  { a, b, out }: { a: number[]; b: number[]; out: Float64Array },
): void {
  for (let at = 9 * from; at < 9 * to; at += 9) {
    out[at] = a[at] * b[0] + a[at + 1] * b[3] + a[at + 2] * b[6];
    out[at + 1] = a[at] * b[1] + a[at + 1] * b[4] + a[at + 2] * b[7];
    out[at + 2] = a[at] * b[2] + a[at + 1] * b[5] + a[at + 2] * b[8];
    out[at + 3] = a[at + 3] * b[0] + a[at + 4] * b[3] + a[at + 5] * b[6];
    out[at + 4] = a[at + 3] * b[1] + a[at + 4] * b[4] + a[at + 5] * b[7];
    out[at + 5] = a[at + 3] * b[2] + a[at + 4] * b[5] + a[at + 5] * b[8];
    out[at + 6] = a[at + 6] * b[0] + a[at + 7] * b[3] + a[at + 8] * b[6];
    out[at + 7] = a[at + 6] * b[1] + a[at + 7] * b[4] + a[at + 8] * b[7];
    out[at + 8] = a[at + 6] * b[2] + a[at + 7] * b[5] + a[at + 8] * b[8];
  }
}

async function timeLoopWithOwnData(): Promise<number> {
  const matrices = 1000 * SCALE;
  const threads = await team(import.meta.url, { threads: 2 });
  const data = { a: copies(9 * matrices, half), b: copies(9, half), out: sharedHalves(9 * matrices) };
  const timeNs = await timeWarm(1, () => threads.for('multiply', { to: matrices, data }));
  assert(data.out.every((value) => value === 0.75));
  return timeNs;
}

async function timeLookUps(): Promise<number> {
  const weights = Object.fromEntries(Array.from({ length: 100_000 * SCALE }, (_, at) => [`word${at}`, 0.5]));
  const words = Array.from({ length: 5000 }, (_, at) => `Word${at}`);
  const threads = await team(import.meta.url, { threads: 2, data: { words, weights } });
  await threads.sumAsync('addWeights', EVERY_THREAD);
  return timeWarm(1, () => assert.equal(threads.sum('addWeights', words.length), words.length / 2));
}

/** Times a loop over the first `count` items, each of which adds `each` to the sum. */
async function timeLoop(name: string, items: ArrayLike<unknown>, each: number, count = items.length): Promise<number> {
  const threads = await team(import.meta.url, { threads: 2, data: { items } });
  await threads.sumAsync(name, EVERY_THREAD);
  return timeWarm(1, () => assert.equal(threads.sum(name, count), each * count));
}

function sharedHalves(length: number): Float64Array {
  return new Float64Array(new SharedArrayBuffer(8 * length)).fill(0.5);
}

function copies<T>(length: number, create: () => T): T[] {
  return Array.from({ length }, create);
}

const half = () => 0.5;
const point = () => [0.5, 1.5];
const particle = () => ({ x: 0.5, y: 1.5 });
const neighbours = () => [1, 2, 3, 4];

export const programs: Programs = {
  'short-loop': () => timeLoop('addNumbers', sharedHalves(1000), 0.5),
  'pass-over-shared-array': () => timeLoop('addNumbers', sharedHalves(1_000_000), 0.5),
  'pass-over-plain-array': () => timeLoop('addNumbers', copies(200_000 * SCALE, half), 0.5),
  'pass-over-points': () => timeLoop('addLists', copies(40_000 * SCALE, point), 2),
  'pass-over-objects': () => timeLoop('addFields', copies(40_000 * SCALE, particle), 2),
  'look-ups-in-dictionary': timeLookUps,
  /** As one level of a breadth-first search. */
  'few-adjacency-lists': () => timeLoop('addLists', copies(40_000 * SCALE, neighbours), 10, 100),
  'loop-with-own-data': timeLoopWithOwnData,
};
