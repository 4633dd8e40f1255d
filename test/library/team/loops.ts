import { threadId } from 'node:worker_threads';

export interface Data {
  readonly cells: Int32Array;
  readonly scale?: number;
}

/** Set by a test, so only the calling thread has it. */
export const hooks: { inCaller?: () => unknown } = {};

export function add(from: number, to: number, { cells, scale = 1 }: Data, amount = 1): void {
  for (let i = from; i < to; i++) Atomics.add(cells, i, scale * amount);
}

export function sign(from: number, to: number, { cells }: Data): void {
  cells.fill(threadId, from, to);
}

export function noteLength(from: number, to: number, { cells }: Data): void {
  cells.fill(to - from, from, to);
}

export function harmonic(from: number, to: number): number {
  let sum = 0;
  for (let i = from; i < to; i++) sum += Math.sin(i) / (i + 1);
  return sum;
}

export const first = (from: number): number => from;
export const callHook = (): unknown => hooks.inCaller?.();
export const assign = (_: number, __: number, data: Data): unknown => Object.assign(data, { scale: 2 });
export const promised = (): unknown => Promise.resolve();
export const print = (from: number): void => {
  for (const line of ['a', 'b']) console.log(from + line);
};
export async function later(): Promise<void> {}

/** Index 0 waits for the last index of its own share, which another thread has to steal. */
export function uneven(from: number, to: number, { cells }: Data, awaited: number): void {
  if (from === 0) Atomics.wait(cells, 0, 0);
  if (from > awaited || to <= awaited) return;
  Atomics.store(cells, 0, 1);
  Atomics.notify(cells, 0);
}

/** One index throws while the other is running. */
export function failAt(from: number, _: number, { cells }: Data, failing: number): void {
  if (from === failing) {
    Atomics.wait(cells, 0, 0);
    throw Object.assign(new RangeError('too hot'), { code: 'HOT' });
  }
  Atomics.store(cells, 0, 1);
  Atomics.notify(cells, 0);
  Atomics.wait(cells, 1, 0, 20);
  cells[1] = 1;
}

/** Counts its calls in cell 1, and waits for cell 0. */
export function gated(_: number, __: number, { cells }: Data): void {
  Atomics.add(cells, 1, 1);
  Atomics.notify(cells, 1);
  Atomics.wait(cells, 0, 0);
}

export function exit(from: number): void {
  if (from === 1) process.exit(3);
}

export function fillHeap(from: number): void {
  const state = globalThis as { kept?: object };
  while (from === 1) state.kept = { next: state.kept };
}

export const gatedSum = (from: number, to: number, { cells }: Data): number => {
  gated(from, to, { cells });
  return 0;
};

export const total = (from: number, to: number, { cells, scale = 1 }: Data): number =>
  scale * cells.subarray(from, to).reduce((sum, cell) => sum + cell, 0);

const reused = new Map<string, number>();

/** It returns the same Map each time. */
export function bounds(from: number, to: number): Map<string, number> {
  return reused.set('from', from).set('to', to);
}

export const uncloneableAt = (from: number, _: number, __: Data, at: number): unknown => (from === at ? total : from);
