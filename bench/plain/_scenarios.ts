/** Functions of about 20 ns or more, which `lab` and scenario-loop.ts both time. */
import type { Scenario } from '../../src/adapter/scenario.ts';

const setup = (): Int32Array => new Int32Array(new SharedArrayBuffer(1024));

/** No thread reads these counts, so the atomic operations have no partner. */
function addTwice(words: Int32Array, at: number): number {
  return Atomics.add(words, at, 1) ^ Atomics.sub(words, at, 1);
}

function mix(words: Int32Array, thread: number): number {
  let state = words[64 * thread]; // plain: each thread has its own word, as below
  for (let round = 0; round < 16; round++) state = Math.imul(state ^ (state >>> 15), 0x2c1b3c6d) ^ round;
  words[64 * thread] = state;
  return state;
}

export const padded: Scenario<Int32Array> = { setup, threads: [(words, thread) => addTwice(words, 64 * thread)] };
export const shared: Scenario<Int32Array> = { setup, threads: [(words) => addTwice(words, 0)] };
export const hash: Scenario<Int32Array> = { setup, threads: [mix] };
export const awaited: Scenario<Int32Array> = { setup, threads: [async (words, thread) => mix(words, thread)] };
