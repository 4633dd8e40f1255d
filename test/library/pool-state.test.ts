/** All threads of a pool have the same state, and no value changes on its way. */
import { expect, onTestFinished, test, vi } from 'vitest';
import { type PoolOptions, pool, team } from '../../src/library/index.ts';

const SOURCE = `
  import { threadId, workerData } from 'node:worker_threads';
  export const settings = () => [workerData.rate, process.env.RATE];
  export const echo = (value) => value;
  export function held({ value, words }) {
    if (words) {
      Atomics.store(words, 0, 1);
      Atomics.notify(words, 0);
      Atomics.wait(words, 1, 0);
    }
    return value;
  }`;
const TASKS = `data:text/javascript,${encodeURIComponent(SOURCE)}`;

function tasksOf(options: PoolOptions) {
  const workers = pool(options);
  onTestFinished(() => workers.close({ force: true }));
  return workers.module(TASKS);
}

test('workerData and env are copied at the call', async () => {
  const [workerData, env] = [{ rate: 1 }, { ...process.env, RATE: '1' }];
  const tasks = tasksOf({ threads: 1, workerData, env });
  [workerData.rate, env.RATE] = [2, '2'];
  expect(await tasks.run('settings')).toEqual([1, '1']);
  expect(() => pool({ workerData: () => {} })).toThrow('could not be cloned');
});

test('a later thread gets the environment of the first', async () => {
  onTestFinished(() => void vi.unstubAllEnvs());
  const tasks = tasksOf({ threads: 2 });
  vi.stubEnv('RATE', '1');
  await tasks.run('settings');
  vi.stubEnv('RATE', '2');
  expect(await tasks.broadcast('settings', undefined, { replay: false })).toEqual(Array(2).fill([undefined, '1']));
});

test('an item of a rejected map does not overwrite the result of its retry', async () => {
  const [workers, abort] = [pool({ threads: 2 }), new AbortController()];
  const tasks = workers.module(TASKS);
  const [words, into] = [new Int32Array(new SharedArrayBuffer(8)), new Float64Array(new SharedArrayBuffer(8))];
  const map = (item: object, signal?: AbortSignal) => tasks.map('held' as never, [item] as never, { into, signal });
  const first = map({ value: 1, words }, abort.signal);
  await Atomics.waitAsync(words, 0, 0).value; // pairs with the store and notify in held()
  abort.abort();
  await expect(first).rejects.toBe(abort.signal.reason);
  await map({ value: 2 });
  Atomics.store(words, 1, 1); // [relaxed] pairs with the wait in held()
  Atomics.notify(words, 1);
  await workers.close();
  expect(into[0]).toBe(2);
});

test('a chunk of several blocks fills a shared array, also with awaited results', async () => {
  await using workers = pool({ threads: 1 });
  const items = BigInt64Array.from({ length: 5000 }, (_, at) => BigInt(at));
  const into = new BigInt64Array(new SharedArrayBuffer(items.byteLength));
  await workers.map(items, 'data:text/javascript,export default async (n) => -n', { into, chunk: 4500 });
  expect(into).toEqual(items.map((n) => -n));
});

test('an item arrives as structuredClone copies it, and its getter runs once', async () => {
  const tasks = tasksOf({ threads: 1 });
  const part = { x: -0 };
  let reads = 0;
  const items = [
    JSON.parse('{ "__proto__": { "own": [1, null] } }'),
    Object.assign([1, 2], { unit: 'm' }),
    Object.assign(new Array(3), { 1: Number.NaN }),
    { at: new Date(5), bytes: Uint8Array.of(1) },
  ];
  for (const item of items) expect(await tasks.map('echo', [item])).toStrictEqual([structuredClone(item)]);
  const [shared] = (await tasks.map('echo', [[part, part]])) as object[][];
  expect(shared[0]).toBe(shared[1]);
  const counting = Object.defineProperty({}, 'reads', { get: () => ++reads, enumerable: true });
  expect([await tasks.map('echo', [[counting]]), reads]).toEqual([[[{ reads: 1 }]], 1]);
});

test('errors inside arguments, items and results keep their name and fields', async () => {
  const tasks = tasksOf({ threads: 1 });
  const fields = { name: 'HttpError', status: 404 };
  const value = { error: Object.assign(new Error('missing', { cause: Object.assign(new Error(), fields) }), fields) };
  const copies = [
    await tasks.run('echo', value),
    ...(await tasks.map('echo', [value])),
    ...(await tasks.broadcast('echo', value, { replay: false })),
  ];
  for (const copy of copies) expect(copy).toMatchObject({ error: { ...fields, message: 'missing', cause: fields } });
});

test.for([
  ['@shop/tasks', "pass import.meta.resolve('@shop/tasks')"],
  ['tasks/resize.js', "import.meta.resolve('tasks/resize.js')"],
  ['./work.js', "pass new URL('./work.js', import.meta.url)."],
  ['/srv/work.js', "pass pathToFileURL('/srv/work.js')."],
])('the error for the module %s says how to get its URL', async ([module, advice]) => {
  await expect(pool().run(0, module)).rejects.toThrow(advice);
  await expect(team(module)).rejects.toThrow(advice);
});

test.for([
  ['an object', 'const out = {}', 'out.n = n', 'out', (n: number) => ({ n })],
  ['a typed array', 'const out = new Int32Array(1)', 'out[0] = n', 'out', (n: number) => Int32Array.of(n)],
  ['a Buffer', 'const out = Buffer.alloc(9)', 'out[2] = n', '[out.subarray(2, 3)]', (n: number) => [Buffer.of(n)]],
  ['a Map', 'const out = new Map()', 'out.set(0, Buffer.of(n))', 'out', (n: number) => new Map([[0, Buffer.of(n)]])],
  ['a long array', 'const out = Array(99)', 'out.fill(n)', '{ out }', (n: number) => ({ out: Array(99).fill(n) })],
] as const)(
  'a map delivers %s that its function reuses as it was returned',
  async ([, setUp, write, result, expected]) => {
    await using workers = pool({ threads: 1 });
    const source = `${setUp}; export function fill(n) { ${write}; return ${result}; }`;
    const tasks = workers.module(`data:text/javascript,${encodeURIComponent(source)}`);
    expect(await tasks.map('fill', [1, 2, 3], { chunk: 3 })).toStrictEqual([1, 2, 3].map((n) => expected(n)));
  },
);

test("the views in a map's result keep their common buffer, and shared memory stays shared", async () => {
  const tasks = tasksOf({ threads: 1 });
  const [buffer, shared] = [new ArrayBuffer(4), new Int32Array(new SharedArrayBuffer(4))];
  const items = [[new Uint8Array(buffer), new Int32Array(buffer)], [shared], []];
  const [[bytes, words], [sharedCopy]] = (await tasks.map('echo', items, { chunk: 3 })) as Int32Array[][];
  shared[0] = 7; // plain: the map has settled
  expect([bytes.buffer === words.buffer, sharedCopy[0]]).toEqual([true, 7]);
});
