import { AsyncLocalStorage } from 'node:async_hooks';
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { afterAll, expect, test } from 'vitest';
import { type MapOptions, pool } from '../../src/library/pool/pool.ts';
import type { Item } from './pool/work.ts';

const WORK = new URL('pool/work.ts', import.meta.url);
const workers = pool({ threads: 2 });
afterAll(() => workers.close());

const map = <R = number>(items: readonly Item[], options?: MapOptions) => workers.map<R>(items, WORK, options);
const word = () => new Int32Array(new SharedArrayBuffer(4));

test('results have the order of the items, whatever the chunks', async () => {
  const items = Array.from({ length: 5000 }, (_, i) => i);
  const squares = items.map((i) => i * i);
  const progress: number[] = [];
  expect(await map(items, { onProgress: (done, total) => progress.push(done / total) })).toEqual(squares);
  expect(progress).toEqual(progress.toSorted((a, b) => a - b));
  expect(progress.at(-1)).toBe(1);
  expect(await map(items, { chunk: 999 })).toEqual(squares);
  expect(await map([])).toEqual([]);
});

test('typed arrays over shared memory are shared, and async functions awaited', async () => {
  const fills = word();
  await map([{ sleepsMs: 1 }, { fills }]);
  expect(fills[0]).toBe(1);
});

test('a thread that is free takes over what waits for one that is busy', async () => {
  const spinsUntil = word();
  // The third is sent to the thread of the first, which ends only after it.
  await map([{ spinsUntil }, 1, { fills: spinsUntil }], { chunk: 1 });
});

test('items that wait for their predecessors finish, also after short ones and a slow one', async () => {
  await using three = pool({ threads: 3 });
  const module = `data:text/javascript,export default (turn, index) => {
    for (let now; (now = Atomics.load(turn, 0)) !== index; ) Atomics.wait(turn, 0, now);
    if (index === 99) Atomics.wait(turn, 0, index, 5);
    Atomics.store(turn, 0, index + 1);
    Atomics.notify(turn, 0);
  }`;
  for (let round = 0; round < 20; round++) {
    const turn = word();
    await three.map(Array(110).fill(turn), module, { chunk: 1 });
    expect(turn[0]).toBe(110);
  }
});

test('a slow item holds up none of the many that were sent behind it', async () => {
  const spinsUntil = word();
  const items: Item[] = Array.from({ length: 2000 }, (_, i) => (i === 1900 ? { spinsUntil } : i));
  // [relaxed] pairs with the load in work.ts
  const onProgress = (done: number) => void (done === 1999 && Atomics.store(spinsUntil, 0, 1));
  expect(await map(items, { chunk: 1, onProgress })).toHaveLength(2000);
});

test('maps of one pool run at the same time, and each item may have a pool of its own', async () => {
  const maps = [map([1, 2, 3]), map([4, 5]), map([{ squares: [6, 7] }])];
  expect(await Promise.all(maps)).toEqual([[1, 4, 9], [16, 25], [[36, 49]]]);
});

test('messages of the module itself are left alone', async () => {
  expect(await map([{ posts: null }, { posts: { ticket: 1, results: [] } }, 3])).toEqual([0, 1, 9]);
});

test('one item starts one thread', async () => {
  await using many = pool({ threads: 8 });
  const [first] = await many.map([{ returns: 'thread' }], WORK);
  expect(await many.map([{ returns: 'thread' }], WORK)).toEqual([first]);
});

const UNCLONEABLE = 'item 2 failed: Function could not be cloned: convert it to plain data, or leave it out.';

test.for<[what: string, item: Item | (() => void), message: string]>([
  ['a call that throws', { throws: 'no picture' }, 'item 2 failed: no picture'],
  ['a thread that exits', { exits: 3 }, 'item 2 failed: its thread ended with exit code 3'],
  ['an item that cannot be cloned', () => 0, UNCLONEABLE],
  ['a result that cannot be cloned', { returns: 'function' }, UNCLONEABLE],
])('%s is an error with the number of the item, and the pool goes on', async ([, item, message]) => {
  for (const chunk of [1, 4]) {
    const failed = workers.map([0, 1, item, 3], WORK, { chunk });
    await expect(failed).rejects.toThrow(expect.objectContaining({ message, cause: expect.any(Error) }));
  }
  expect(await map([5, 6])).toEqual([25, 36]);
});

test('a thread may give work to other modules, even while it loads, but never to one of its own tasks', async () => {
  const index = new URL('../../src/library/index.ts', import.meta.url);
  const nesting = `data:text/javascript,${encodeURIComponent(`import { pool } from '${index}';
    const inner = pool({ threads: 1 });
    const doubled = await inner.run(21, 'data:text/javascript,export default (n) => 2 * n');
    export default (isOuter) => (isOuter ? inner.run(false, import.meta.url) : doubled);`)}`;
  expect(await workers.run(false, nesting)).toBe(42);
  await expect(workers.run(true, nesting)).rejects.toThrow('isMainThread');
});

test('a module may export a promise of its function', async () => {
  const promised = 'data:text/javascript,export default Promise.resolve((n) => n + 1)';
  expect([await workers.run(1, promised), await workers.map([2], promised)]).toEqual([2, [3]]);
  const failing = 'data:text/javascript,export default Promise.reject(new Error("no config"))';
  await expect(workers.run(1, failing)).rejects.toThrow('no config');
});

test('errors of a module name it, and say what to do', async () => {
  const call = (module: URL | string) => workers.map([1], module);
  await expect(call(new URL('missing.ts', WORK))).rejects.toThrow(/missing\.ts failed: Cannot find module/);
  await expect(call(new URL('no-guard.mjs', WORK))).rejects.toThrow('only if (isMainThread)');
  await expect(call(new URL('opens.mjs', WORK))).rejects.toThrow(/opens\.mjs failed: .* in separate files/);
  await expect(call(new URL('no-function.mjs', WORK))).rejects.toThrow(/no-function\.mjs failed: Expected a function/);
  await expect(call('./work.ts')).rejects.toThrow("found './work.ts': pass new URL('./work.ts', import.meta.url)");
  await expect(map([1], { chunk: 0 })).rejects.toThrow('Expected chunk to be a whole number from 1, found 0');
  expect(() => pool({ threads: 0 })).toThrow('Expected threads to be a whole number from 1 to 1024, found 0');
});

test('an abort ends a map between two items', async () => {
  const [begun, spinsUntil, fills] = [word(), word(), word()];
  const abort = new AbortController();
  const aborted = map([{ begun, spinsUntil }, { fills }], { chunk: 2, signal: abort.signal });
  await Atomics.waitAsync(begun, 0, 0, 100).value;
  while (begun[0] === 0) await new Promise(setImmediate);
  abort.abort();
  await expect(aborted).rejects.toBe(abort.signal.reason);
  Atomics.store(spinsUntil, 0, 1); // [relaxed] pairs with the load in work.ts
  await map([1, 2], { chunk: 1 });
  expect(fills[0]).toBe(0);
  await expect(map([1], { signal: abort.signal })).rejects.toBe(abort.signal.reason);
});

test('an idle pool lets the process end; a closed one finishes its maps and takes no others', async () => {
  const { stdout } = await promisify(execFile)(process.execPath, [`${import.meta.dirname}/pool/idle.mjs`]);
  expect(stdout).toBe('[ 1, 4, 9 ]\n');
  const closing = pool({ threads: 1 });
  const last = closing.map([3], WORK);
  await closing.close();
  expect(await last).toEqual([9]);
  await expect(closing.map([3], WORK)).rejects.toThrow('The pool is closed');
});

test('thenables are awaited, and one that rejects is an error of its item', async () => {
  const module = `data:text/javascript,${encodeURIComponent('export default (n) => ({ then: (ok, fail) => (n < 0 ? fail("no") : ok(n)) })')}`;
  expect(await workers.map([1, 2, 3], module, { chunk: 2 })).toEqual([1, 2, 3]);
  await expect(workers.map([1, -1], module, { chunk: 2 })).rejects.toThrow('item 1 failed: no');
});

test('onProgress runs in the AsyncLocalStorage context of its own map', async () => {
  const request = new AsyncLocalStorage<number>();
  const seen: unknown[] = [];
  const onProgressOf = (id: number) => () => {
    seen[id] = request.getStore();
  };
  await Promise.all([0, 1, 2].map((id) => request.run(id, () => map([id], { onProgress: onProgressOf(id) }))));
  expect(seen).toEqual([0, 1, 2]);
});

test('each of many queued maps gets its own results', async () => {
  const items = Array.from({ length: 2000 }, (_, i) => i);
  expect(await Promise.all(items.map((i) => map([i, 1])))).toEqual(items.map((i) => [i * i, 1]));
});

test('the function may be the default export of a module that was compiled to CommonJS', async () => {
  expect(await workers.map([1], new URL('compiled.cjs', WORK))).toEqual([2]);
});

const POOL = new URL('../../src/library/pool/pool.ts', import.meta.url);
const evaluate = (program: string, flags: string[], env = {}) =>
  promisify(execFile)(process.execPath, [...flags, '-e', `import { pool } from '${POOL}'; ${program}`], {
    env: { ...process.env, ...env },
  });

test.for<[flags: string[], env: object]>([
  [['--input-type=module', '--max-old-space-size=500'], {}],
  [[], { NODE_OPTIONS: '--input-type=module' }],
])('a pool works in a program that is passed as a string (%j, %j)', async ([flags, env]) => {
  expect((await evaluate(`console.log(String(await pool().map([3], '${WORK}')))`, flags, env)).stdout).toBe('9\n');
});

test.for<[flags: string[], message: RegExp]>([
  [
    [
      process.allowedNodeEnvironmentFlags.has('--permission') ? '--permission' : '--experimental-permission',
      '--allow-fs-read=*',
    ],
    /^starting a thread failed: /,
  ],
  [
    ['--import', `data:text/javascript,import { threadId } from 'node:worker_threads'; if (threadId) process.exit(7)`],
    /code 7/,
  ],
])('a thread that cannot start rejects the map (%j)', async ([flags, message]) => {
  const program = `await pool().map([1, 2, 3], '${WORK}').catch((error) => console.log(error.message))`;
  expect((await evaluate(program, ['--input-type=module', ...flags])).stdout).toMatch(message);
});
