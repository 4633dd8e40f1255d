/** Times the rows of _known-work.ts in a bare loop. It prints their nanoseconds per call when warm, and after each line of input. */
import { createInterface } from 'node:readline';
import { chosenWork, FACTORS } from './_known-work.ts';

const WARM_UP_MS = 500;
/** Short calls take the loop through all of V8's tiers, as hours of long ones would. */
const WARM_UP_STEPS = 50;
const STEPS_PER_BATCH = 100_000;
const ROUNDS = 5;
const SLICE_MS = 5;

const { work, steps } = chosenWork();
const state = new Int32Array(1);

function repeat(calls: number, length: number): void {
  for (let i = 0; i < calls; i++) state[0] = work(length, state[0]);
}

function nsPerCall(length: number, durationMs: number): number {
  const batch = Math.ceil(STEPS_PER_BATCH / length);
  const startMs = performance.now();
  let calls = 0;
  for (; performance.now() < startMs + durationMs; calls += batch) repeat(batch, length);
  return (1e6 * (performance.now() - startMs)) / calls;
}

function printSample(): void {
  const factors = Object.values(FACTORS);
  const rounds = Array.from({ length: ROUNDS }, () => factors.map((factor) => nsPerCall(factor * steps, SLICE_MS)));
  const medians = factors.map((_, row) => rounds.map((times) => times[row]).sort((a, b) => a - b)[ROUNDS >> 1]);
  process.stdout.write(`${medians.join(' ')}\n`);
}

nsPerCall(WARM_UP_STEPS, WARM_UP_MS);
printSample();
for await (const _ of createInterface(process.stdin)) printSample();
