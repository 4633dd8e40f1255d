import { expect, test } from 'vitest';
import { payloadOf } from '../../../src/lab/function/child/payload.ts';
import { cacheOf, timePair } from '../../../src/lab/function/child/repeats.ts';

const HIT = { firstMs: 10, repeatedMs: 0.001 };
const STEADY = { firstMs: 10, repeatedMs: 9 };
const REPEAT = { firstMs: 0.001, repeatedMs: 0.001 };

test.each([
  ['every item is faster the second time', [HIT, HIT, HIT], HIT],
  ['the list has items twice', [HIT, HIT, REPEAT, REPEAT], HIT],
  ['the only item is far faster the second time', [HIT], HIT],
  ['only the first call sets something up', [HIT, STEADY, STEADY], null],
  ['one call was preempted', [STEADY, HIT, STEADY, STEADY, STEADY], null],
  ['the only item is compiled', [{ firstMs: 10, repeatedMs: 1 }], null],
  ['the second of two items runs cold code', [HIT, { firstMs: 0.1, repeatedMs: 0.006 }], null],
  ['calls are too short to tell', Array(9).fill({ firstMs: 0.005, repeatedMs: 0.001 }), null],
])('a cache is found or not if %s', (_, pairs, cache) => {
  expect(cacheOf(pairs)).toEqual(cache);
});

const cyclic: Record<string, unknown> = { list: Array(50).fill(1) };
cyclic.self = cyclic;

test.each([
  ['items', 'buffers', [{ pixels: new Uint8Array(1e4) }], [1]],
  ['items', 'buffers', [new Uint8Array(1e4).subarray(0, 1)], ['x'.repeat(1000)]],
  ['results', 'strings', [new Uint8Array(new SharedArrayBuffer(1e4))], ['x'.repeat(1000)]],
  ['results', 'objects', ['name'], [new Map([[1, cyclic]])]],
  ['items', 'primitives', Float64Array.of(1, 2), [1, 2]],
])('the %s hold mostly %s', (side, content, items, results) => {
  expect(payloadOf(items, results)).toEqual({ side, content });
});

test.for([
  [0, 9],
  [7, 2],
  [20, 1],
])('a first call of 9 ms that waited %i ms for its CPU counts as %i ms', async ([waitedMs, firstMs]) => {
  const times = [9, 1];
  const delays = [100, 100 + waitedMs];
  const pair = await timePair(
    async () => times.shift()!,
    () => delays.shift()!,
  );
  expect(pair).toEqual({ firstMs, repeatedMs: 1 });
});
