/** A lab awaits whatever `await` would. thenables.slow.serial.test.ts has the same on real threads. */
import { runInNewContext } from 'node:vm';
import { expect, test } from 'vitest';
import { callUntil, progress, replaceFunction } from '../../../bench/adapters/call-loops.ts';
import { EmptyResults } from '../../../bench/adapters/empty-results.ts';
import { inspectFirstCalls } from '../../../bench/adapters/thenables.ts';
import { calls } from '../../../bench/adapters/thread-call.ts';
import { asyncMethods } from '../../../src/user-modules/async-methods.ts';

const THENABLES = [
  '({ then: (resolve) => resolve(2) })',
  'Object.assign(() => {}, { then: (resolve) => resolve(2) })',
  'Promise.resolve(2)',
].map((code): (() => unknown) => runInNewContext(`() => ${code}`));

const control = new Int32Array(1);

function attach(run: () => unknown): void {
  calls.add(control, { run, shared: null, thread: 0, items: undefined, emptyResults: new EmptyResults(false) });
  replaceFunction(run);
  inspectFirstCalls();
}

test('a function is called directly, unless it returns a thenable or a promise of another realm', async () => {
  const plain = () => JSON.parse('{ "then": 1 }');
  attach(plain);
  expect(callUntil(control, 0, 1, 8, undefined)).toBe(8);
  expect(calls.last.run).toBe(plain);

  const kinds = [() => 2, ...THENABLES, async () => 2];
  let count = 0;
  attach(() => kinds[count++ % kinds.length]());
  while (count < 18) await callUntil(control, 0, 1, 8, (result) => result as number);
  expect(progress.items).toBe(2 * count);
});

test.for(THENABLES)('a method that returns thenable %# is async', async (lock) => {
  const adapter = { kind: 'lock', create: () => 0, open: () => ({ lock, unlock() {} }) };
  expect(await asyncMethods(adapter as never, { kind: 'lock', methods: ['lock', 'unlock'] } as never)).toEqual([
    'lock',
  ]);
});
