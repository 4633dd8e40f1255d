/** Functions of tens of nanoseconds, which `lab` and scenario-loop.ts both time. */

interface Scenario {
  setup(): Int32Array;
  readonly threads: readonly ((words: Int32Array, thread: number) => unknown)[];
}

const setup = (): Int32Array => new Int32Array(new SharedArrayBuffer(1024));

function addTwice(words: Int32Array, at: number): number {
  return Atomics.add(words, at, 1) ^ Atomics.sub(words, at, 1); // [relaxed] no partner: the count is never used
}

function mix(words: Int32Array, thread: number): number {
  let state = words[64 * thread]; // plain: each thread has its own word, as below
  for (let round = 0; round < 16; round++) state = Math.imul(state ^ (state >>> 15), 0x2c1b3c6d) ^ round;
  words[64 * thread] = state;
  return state;
}

export const padded: Scenario = { setup, threads: [(words, thread) => addTwice(words, 64 * thread)] };
export const shared: Scenario = { setup, threads: [(words) => addTwice(words, 0)] };
export const hash: Scenario = { setup, threads: [mix] };
export const awaited: Scenario = { setup, threads: [async (words, thread) => mix(words, thread)] };
