/** What reaches the caller of `map` when something fails. */
import { runInNewContext } from 'node:vm';
import { afterAll, expect, test } from 'vitest';
import { pool } from '../../src/library/pool/pool.ts';
import { pack } from '../../src/library/pool/pool-errors.ts';
import { unpack } from '../../src/library/values/notes.ts';

const workers = pool({ threads: 1 });
afterAll(() => workers.close());

const moduleOf = (call: string) => `data:text/javascript,${encodeURIComponent(`export default ${call}`)}`;
const failureOf = (call: string, items: unknown[] = [0], chunk = 1) =>
  workers.map(items, moduleOf(call), { chunk }).then(
    () => expect.unreachable(),
    (error) => error,
  );
const copy = <T>(value: T) => unpack(structuredClone(pack(value))) as T;

const ERROR = `Object.assign(new TypeError('no', { cause: Object.assign(new Error('why'), { code: 'EWHY' }) }),
  { name: 'ValidationError', code: 'EBAD', status: 422, retry() {} })`;

test('a thrown or returned error keeps its class, name, code, cause, stack and fields', async () => {
  const thrown = await failureOf(`() => { throw ${ERROR} }`);
  expect(thrown.message).toBe('item 0 failed: no');
  const [zero, returned] = await workers.map([0, 1], moduleOf(`(item) => item && ${ERROR}`), { chunk: 2 });
  expect(zero).toBe(0);
  for (const error of [thrown.cause, returned]) {
    expect(error).toBeInstanceOf(TypeError);
    expect({ ...error }).toEqual({ name: 'ValidationError', code: 'EBAD', status: 422 });
    expect([error.message, error.cause.message, error.cause.code]).toEqual(['no', 'why', 'EWHY']);
    expect(error.stack).toContain('data:text/javascript');
  }
});

test.for([
  ["{ message: 'plain', code: 7 }", 'plain', { message: 'plain', code: 7 }],
  ['{ status: 500 }', '{ status: 500 }', { status: 500 }],
  ["'text'", 'text', 'text'],
  ['undefined', 'undefined', undefined],
  ['null', 'null', null],
  ["Symbol('odd')", 'Symbol(odd)', Object.assign(new Error('Symbol(odd)'), { code: 'ERR_CROSSCORE_TASK_FAILED' })],
] as const)('throw %s is reported', async ([thrown, text, cause]) => {
  const error = await failureOf(`() => { throw ${thrown} }`);
  expect([error.message, error.cause]).toEqual([`item 0 failed: ${text}`, cause]);
});

test('nested errors, cycles, inherited fields and other realms are copied', () => {
  class Busy extends RangeError {
    get code() {
      return 'EBUSY';
    }
  }
  const all = Object.assign(new AggregateError([new Busy('one')], 'all'), { at: { time: new Date(5), log() {} } });
  all.cause = all;
  Object.defineProperty(all, 'broken', { get: () => expect.unreachable() });
  const copied = copy(all);
  expect(copied).toBeInstanceOf(AggregateError);
  expect(copied.cause).toBe(copied);
  expect(copied.at).toEqual({ time: new Date(5) });
  expect(copied.errors.map((one) => [one instanceof RangeError, one.code])).toEqual([[true, 'EBUSY']]);

  const timeout = copy(new DOMException('late', 'TimeoutError'));
  expect(timeout).toBeInstanceOf(DOMException);
  expect([timeout.name, timeout.message, timeout.code]).toEqual(['TimeoutError', 'late', 23]);
  expect(copy(runInNewContext("Object.assign(new Error('far'), { code: 1 })")).code).toBe(1);
});

test.for<[what: string, call: string, item: () => unknown]>([
  ['an item', '(item) => item', unreadable],
  ['a result', `(item) => item && (${unreadable})()`, () => 1],
])('%s that cannot be deserialized rejects its map and no other', async ([, call, item]) => {
  const failed = failureOf(call, [0, item()], 2);
  const next = workers.map([1, 2], moduleOf('(item) => item'));
  expect((await failed).message).toMatch(/^(item 1|one of items 0 to 1) failed: /);
  expect(await next).toEqual([1, 2]);
});

/** A value that can be posted but not received, as a deeply nested one is by a thread with a smaller stack. */
function unreadable(): unknown {
  const list = new (process.getBuiltinModule('node:net').BlockList)();
  const clone = Object.getOwnPropertySymbols(Object.getPrototypeOf(list)).find((key) => /clone/.test(String(key)))!;
  return Object.assign(list, { [clone]: () => ({ data: {}, deserializeInfo: 'net:Missing' }) });
}

test('a thread that ends fails the item that it runs; earlier results and queued maps are kept', async () => {
  const module = moduleOf("(item) => item === 'exit' ? process.exit(3) : item");
  const maps = [1, 'exit', 2, 3].map((item) => workers.map([item], module).catch((error) => error.message));
  expect(await Promise.all(maps)).toEqual([[1], 'item 0 failed: its thread ended with exit code 3', [2], [3]]);
});

test('an uncaught exception in a thread fails the running item', async () => {
  const error = await failureOf(`() => new Promise(() => setImmediate(() => { throw ${ERROR} }))`);
  expect([error.message, error.cause.code]).toEqual(['item 0 failed: no', 'EBAD']);
});

test('an error of onProgress rejects the map, also after the last item', async () => {
  const error = new Error('no display');
  const onProgress = () => {
    throw error;
  };
  await expect(workers.map([1], moduleOf('(item) => item'), { onProgress })).rejects.toBe(error);
});

test.for<[what: string, code: string, act: () => Promise<unknown>]>([
  ['an item that throws', 'TASK_FAILED', () => workers.map([1], moduleOf(`() => { throw ${ERROR} }`))],
  ['an item that cannot be cloned', 'TASK_FAILED', () => workers.map([() => {}], moduleOf('() => 1'))],
  ['a map whose thread exits', 'THREAD_ENDED', () => workers.map([1], moduleOf('() => process.exit()'))],
  ['a call whose thread exits', 'THREAD_ENDED', () => workers.run(1, moduleOf('() => process.exit()'))],
  [
    'a broadcast whose thread exits',
    'THREAD_ENDED',
    () => workers.broadcast(1, moduleOf('() => process.exit()'), { replay: false }),
  ],
  [
    'a thread that cannot start',
    'THREAD_START_FAILED',
    () => pool({ execArgv: ['--no-such-flag'] }).broadcast(1, moduleOf('1'), { replay: false }),
  ],
  ['a module without a function', 'INVALID_ARGUMENT', () => workers.run(1, moduleOf('1'))],
  ['a path instead of a URL', 'INVALID_ARGUMENT', () => workers.run(1, './work.js')],
  ['an empty chunk', 'OUT_OF_RANGE', () => workers.map([1], moduleOf('1'), { chunk: 0 })],
  [
    'a map while its module loads',
    'INVALID_STATE',
    () => workers.run(1, new URL('pool/no-guard.mjs', import.meta.url)),
  ],
])('%s has the code %s', async ([, code, act]) => {
  await expect(act()).rejects.toHaveProperty('code', `ERR_CROSSCORE_${code}`);
});

test('a signal that a getter of the argument aborts is honoured', async () => {
  for (const method of ['run', 'broadcast', 'map'] as const) {
    const abort = new AbortController();
    const argument = [Object.defineProperty({}, 'field', { get: () => abort.abort(), enumerable: true })];
    const options = { signal: abort.signal, ...(method === 'broadcast' && { replay: false }) };
    const call = (workers[method] as typeof workers.run)(argument, moduleOf('() => 1'), options);
    expect(await call.catch((error) => error), method).toBe(abort.signal.reason);
  }
});
