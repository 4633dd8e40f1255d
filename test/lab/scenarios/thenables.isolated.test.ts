/** A lab awaits whatever `await` would. thenables.slow.serial.test.ts has the same on real threads. */
import { runInNewContext } from 'node:vm';
import { expect, test, vi } from 'vitest';
import { callUntil, progress, replaceFunction } from '../../../bench/adapters/call-loops.ts';
import { EmptyResults } from '../../../bench/adapters/empty-results.ts';
import { inspectFirstCalls } from '../../../bench/adapters/thenables.ts';
import { calls } from '../../../bench/adapters/thread-call.ts';
import { asyncMethods } from '../../../src/adapter/async-methods.ts';
import { ThenableVerdict } from '../../../src/adapter/thenable-verdict.ts';

// The harness takes its timers when it is imported.
vi.hoisted(() => vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] }));

const THENABLES = [
  '({ then: (resolve) => resolve(2) })',
  'Object.assign(() => {}, { then: (resolve) => resolve(2) })',
  'Promise.resolve(2)',
].map((code): (() => unknown) => runInNewContext(`() => ${code}`));

const control = new Int32Array(1);

function attach(run: () => unknown): ThenableVerdict {
  calls.add(control, { run, shared: null, thread: 0, items: undefined, emptyResults: new EmptyResults(false) });
  replaceFunction(run);
  const verdict = new ThenableVerdict(ThenableVerdict.allocate(1), 0);
  inspectFirstCalls(verdict);
  return verdict;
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

const delayed = (ms: number, callback = 'resolve'): (() => unknown) =>
  runInNewContext(`() => ({ then: (resolve, reject) => setTimeout(${callback}, ${ms}, 2) })`, { setTimeout });

test.for([
  [1000, true],
  [1e9, false],
] as const)('a thenable that takes %i ms is awaited: %s', async ([ms, isAwaited]) => {
  const run = delayed(ms);
  const verdict = attach(run);
  const first = callUntil(control, 0, 1, 8, undefined);
  await vi.advanceTimersByTimeAsync(4500);
  expect([await first, verdict.isAwaited, progress.lastResult === 2]).toEqual([1, isAwaited, isAwaited]);
  const second = callUntil(control, 0, 1, 8, undefined);
  await vi.advanceTimersByTimeAsync(1000);
  expect([second instanceof Promise, calls.last.run === run]).toEqual([isAwaited, !isAwaited]);
});

test('a rejection fails the call if another thread awaits the same function', async () => {
  const verdict = attach(delayed(10, 'reject'));
  const failure = expect(callUntil(control, 0, 1, 8, undefined)).rejects.toBe(2);
  verdict.accept();
  await vi.advanceTimersByTimeAsync(10);
  await failure;
});

test.for(THENABLES)('a method that returns thenable %# is async', async (lock) => {
  const adapter = { kind: 'lock', create: () => 0, open: () => ({ lock, unlock() {} }) };
  expect(await asyncMethods(adapter as never, { kind: 'lock', methods: ['lock', 'unlock'] } as never)).toEqual([
    'lock',
  ]);
});
