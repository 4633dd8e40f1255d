/** Compound assignment and the other everyday forms give the same results in JavaScript, WebAssembly and the model checker. */
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';
import { FAULT, OP } from '../../src/check/explore/thread-code.ts';
import { buildKernels } from '../../src/kernel/build.ts';
import { resultsOf, stopsOf } from '../check/compile-alone.ts';
import { temporaryFolder } from '../temporary-folder.ts';

const SOURCE = `const LOWEST = -2147483648;
const STRIDE = 2;
function next(words: Words): i32 {
  words[0]++;
  return words[0] & 1;
}
export function mixed(words: Words, a: i32, b: i32): i32 {
  let low, isSame: boolean;
  low = Math.min(a, b);
  isSame = a == b;
  words[2 + next(words) * STRIDE] += // the index is evaluated once
    Math.max(a, b) - 1;
  words[0] += next(words);
  words[1] = a + LOWEST;
  if (a != 0) words[3] *= 3; else words[3]--;
  const at = 5 + (b & 1) * STRIDE;
  Atomics.compareExchange(words, at, words[at] + LOWEST + LOWEST, a + b);
  let wrapped = a;
  wrapped += 7;
  words[6] ^= wrapped;
  let sum = 0;
  for (let i = 3; i > 0; i--) sum += low % 5;
  sum *= 2;
  return isSame ? 1 : sum;
}
export function successor(words: Words, a: i32): i32 {
  a++;
  return a;
}
export function remainder(words: Words, a: i32, b: i32): i32 {
  return a > 0 ? a % b : 0;
}
`;
const EXTREMES = [0, 1, -7, 2147483647, -2147483648];
const PAIRS = EXTREMES.flatMap((a) => EXTREMES.map((b) => [a, b]));

function inChecker(name: string, calls: number[][]) {
  const driver = resolve('/everyday.ts');
  const scene = { driver, calls: calls.map((args) => ({ name, args })), regions: { words: new Int32Array(8) } };
  return stopsOf({ ...scene, sources: new Map([[driver, SOURCE]]) });
}

test('all three backends return the same values and leave the same memory', async () => {
  const folder = temporaryFolder({ 'everyday.ts': SOURCE });
  const entry = join(folder, 'everyday.ts');
  const { mixed } = await import(pathToFileURL(entry).href);
  const words = new Int32Array(8);
  const results = PAIRS.map(([a, b]) => mixed(words, a, b) + 0);

  const [wasm] = await buildKernels([{ entry }], undefined, folder);
  const memory = new WebAssembly.Memory({ initial: 1, maximum: 1, shared: true });
  const { exports } = new WebAssembly.Instance(new WebAssembly.Module(wasm), { env: { memory } });
  const compiled = exports.mixed as (at: number, a: number, b: number) => number;
  expect(PAIRS.map(([a, b]) => compiled(1024, a, b))).toEqual(results);
  expect([...new Int32Array(memory.buffer, 1024, 8)]).toEqual([...words]);

  const stops = inChecker('mixed', PAIRS);
  expect(resultsOf(stops)).toEqual(results);
  expect(stops.at(-1)?.memory).toEqual(words);
});

test.each([
  ['successor', [1], [2147483647], FAULT.OVERFLOW],
  ['remainder', [0, 0], [1, 0], FAULT.DIVISION_BY_ZERO],
])('the model checker reports where %s would differ between the backends', (name, harmless, harmful, fault) => {
  expect(inChecker(name, [harmless]).at(-1)?.op).toBe(OP.DONE);
  expect(inChecker(name, [harmful]).at(-1)).toMatchObject({ op: OP.FAULT, a: fault });
});
