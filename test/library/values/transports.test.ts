/** Through every transport, a value arrives as its structured clone, as it was at the call. */
import { types } from 'node:util';
import fc from 'fast-check';
import { afterAll, describe, expect, test } from 'vitest';
import { channel, pool, team } from '../../../src/library/index.ts';
import structureOf from '../pool/structure.ts';
import * as functions from './functions.ts';
import { recipes } from './generated.ts';

const FUNCTIONS = new URL('functions.ts', import.meta.url);
const workers = pool({ threads: 1 });
const tasks = workers.module(FUNCTIONS);
const threads = await team(FUNCTIONS, { threads: 2 });
const messages = channel({ capacity: 2 ** 28 });
afterAll(() => Promise.all([workers.close(), threads.close()]));

const EACH = { to: 2, schedule: 'static' } as const;
const first = async (results: unknown): Promise<unknown> => ((await results) as unknown[])[0];

/** Each takes its copy before it returns, and resolves to the values that have arrived. */
const ROUND_TRIPS: Record<string, (value: unknown) => Promise<unknown[]>> = {
  async send(value) {
    messages.send(value);
    await null;
    return [messages.receive()];
  },
  async sendMany(value) {
    messages.sendMany([1, value, 'text', value]);
    await null;
    return messages.receiveMany().filter((_, at) => at % 2 === 1);
  },
  run: async (value) => [await tasks.run('echo', value)],
  'run, waiting': (value) => Promise.all([0, 1, 2].map(() => tasks.run('echo', value))),
  broadcast: (value) => tasks.broadcast('echo', value, { replay: false }),
  map: async (value) => [await first(tasks.map('echoAndOverwrite', [value, 0], { chunk: 2 }))],
  'team data': (data) => threads.collectAsync('echoData', { ...EACH, data }),
  'team data, blocking': async (data) => threads.collect('echoData', { ...EACH, data }),
};

function detachedArray(): Uint8Array {
  const bytes = new Uint8Array(8);
  structuredClone(bytes, { transfer: [bytes.buffer] });
  return bytes;
}

/** As in big.js, each number has its class in a field. */
class Big {
  digits = [1];
  constructor() {
    this.constructor = Big;
  }
}

describe.for(Object.entries(ROUND_TRIPS))('%s', ([name, roundTrip]) => {
  test('generated values arrive as their structured clones', async () => {
    const arrivesEqual = fc.asyncProperty(recipes({ hasBuffers: !name.startsWith('team') }), async (recipe) => {
      const value = recipe([]);
      const expected = structureOf(structuredClone(value));
      const arriving = roundTrip(value);
      functions.overwrite(value);
      const arrived = await arriving;
      expect(arrived.length).toBeGreaterThan(0);
      for (const copy of arrived) expect(structureOf(copy)).toBe(expected);
    });
    await fc.assert(arrivesEqual, { seed: 192, numRuns: 120 });
  });

  test('an error keeps its class and fields, wherever it is', async () => {
    const rows = [{ id: 1 }];
    const inner = new DOMException('late', 'TimeoutError');
    const error = Object.assign(new AggregateError([inner], 'all'), { code: 'E_ALL', rows, retry() {} });
    Object.defineProperty(error, 'cause', { value: error });
    const value = { byId: new Map([[1, error]]), rows };
    for (const copy of (await roundTrip(value)) as (typeof value)[]) {
      const arrived = copy.byId.get(1)!;
      expect(arrived).toBeInstanceOf(AggregateError);
      expect([arrived.message, arrived.stack, Object.keys(arrived)]).toEqual(['all', error.stack, ['code', 'rows']]);
      expect([arrived.cause === arrived, arrived.rows === copy.rows, types.isNativeError(arrived)]).toEqual([
        true,
        true,
        true,
      ]);
      expect(arrived.errors[0]).toBeInstanceOf(DOMException);
      expect(arrived.errors[0]).toMatchObject({ name: 'TimeoutError', message: 'late', code: 23 });
    }
  });

  test('an error loses a whole instance of which a part cannot be copied, and keeps its other references', async () => {
    class Socket {
      options = { host: 'db', onError() {} };
    }
    const socket = new Socket();
    const limit = Error.stackTraceLimit;
    const errors = ['A', 'B'].map((code) => Object.assign(new Error('failed'), { socket, code }));
    for (const copy of (await roundTrip(errors)) as Error[][])
      expect(copy.map((error) => ({ ...error }))).toEqual([{ code: 'A' }, { code: 'B' }]);
    expect([Error.stackTraceLimit, typeof limit]).toEqual([limit, 'number']);
  });

  test('an error loses only the function in its cause or in a field', async () => {
    const error = new Error('failed', { cause: { status: 503, retry() {} } });
    Object.assign(error, { config: { url: '/', hooks: { before: [() => {}, 'log'] } } });
    for (const [copy] of (await roundTrip([error])) as Error[][]) {
      expect(copy.cause).toEqual({ status: 503 });
      expect({ ...copy }).toEqual({ config: { url: '/', hooks: { before: [undefined, 'log'] } } });
    }
  });

  test('an error loses only the getter that throws in its cause', async () => {
    const cause = {
      status: 503,
      get body(): never {
        throw new Error('consumed');
      },
      url: '/',
    };
    for (const [copy] of (await roundTrip([new Error('failed', { cause })])) as Error[][])
      expect(copy.cause).toStrictEqual({ status: 503, url: '/' });
  });

  test('a field named constructor changes nothing about the copy of its object', async () => {
    class Car {
      failure = Object.assign(new Error('stalled'), { code: 'E_FUEL', constructor: Object });
      lap = 1;
    }
    const car = Object.assign(new Car(), { constructor: 'Ferrari' });
    const byName = Object.assign(new Map([['a', 1]]), { constructor: Object });
    const holey = Object.assign(new Array(3).fill(1, 2), { constructor: 'Lotus' });
    const arriving = roundTrip({ car, byName, holey });
    car.lap = 2;
    for (const copy of (await arriving) as { car: typeof car; byName: unknown; holey: unknown[] }[]) {
      expect([copy.car.constructor, copy.car.lap, { ...copy.car.failure }]).toEqual(['Ferrari', 1, { code: 'E_FUEL' }]);
      expect(copy.byName).toEqual(new Map([['a', 1]]));
      expect(Object.entries(copy.holey).flat()).toEqual(['2', 1, 'constructor', 'Lotus']);
    }
  });

  test('a getter named constructor runs as often as any other', async () => {
    const counts = { constructor: 0, other: 0 };
    for (const name of ['constructor', 'other'] as const) {
      const field = { get: () => ++counts[name], enumerable: true };
      await roundTrip(Object.defineProperty({}, name, field));
      await roundTrip(Object.defineProperty([1], name, field));
    }
    expect(counts.constructor).toBe(counts.other);
  });

  test.for<[string, () => unknown]>([
    ['Promise', () => Promise.resolve()],
    ['WeakMap', () => new WeakMap()],
    ['Function', () => async () => {}],
    ['Symbol', () => Symbol('odd')],
    ['a detached Uint8Array', detachedArray],
    ['an instance of Big', () => new Big()],
  ])('the error for %s names it and its field', async ([found, create]) => {
    const value = { pages: [{ id: 0 }, { id: 1, links: [create()] }] };
    await expect(async () => roundTrip(value)).rejects.toThrow(`${found} in 'pages.1.links.0'`);
  });

  test('a function is an error, also in an object that an error refers to as well', async () => {
    const options = { retry() {} };
    const value = [Object.assign(new Error('failed'), { options }), options];
    await expect(async () => roundTrip(value)).rejects.toThrow(/Function|could not be cloned/);
  });

  test('data arrives however deeply it is linked', async () => {
    class Link {
      next: unknown;
    }
    const wrappers = [
      (next: unknown) => ({ next }),
      (next: unknown) => [next],
      (next: unknown) => new Map([['next', next]]),
      (next: unknown) => Object.assign(new Link(), { next }),
    ];
    let list: unknown = new Date(7);
    for (let level = 0; level < 20_000; level++) list = wrappers[level % 4](list);
    for (let link of (await roundTrip(list)) as object[]) {
      let levels = 0;
      for (; !(link instanceof Date); levels++) [link] = link instanceof Map ? link.values() : Object.values(link);
      expect([levels, link.getTime()]).toEqual([20_000, 7]);
    }
  });
});

test.for([
  ['({ pages: [{ done: Promise.resolve() }] })', "Promise in 'pages.0.done' could not be cloned: convert it"],
  ['new Map([[1, new Set([new Proxy({}, {})])]])', "Proxy in '0.1.0' could not be cloned"],
  ['({ get late() { return () => {}; } })', "Function in 'late' could not be cloned"],
  ['({ body: new ReadableStream() })', "ReadableStream in 'body' could not be cloned: move it with transfer()"],
])('the result %s is rejected with its field', async ([result, message]) => {
  const module = `data:text/javascript,${encodeURIComponent(`export default () => ${result}`)}`;
  await expect(workers.run(0, module)).rejects.toMatchObject({
    name: 'DataCloneError',
    message: expect.stringContaining(message),
  });
  await expect(workers.map([0], module)).rejects.toThrow(`item 0 failed: ${message}`);
});

test('generated values arrive as workerData', async () => {
  const value = fc.sample(recipes({ hasBuffers: true }), { seed: 192, numRuns: 30 }).map((recipe) => recipe([]));
  const expected = structureOf(structuredClone(value));
  await using own = pool({ threads: 1, workerData: value });
  functions.overwrite(value);
  expect(await own.module(FUNCTIONS).run('describeWorkerData', 0)).toBe(expected);
});

test("a pool carries Node.js's own objects", async () => {
  const { createHistogram } = await import('node:perf_hooks');
  const value = { blob: new Blob(['abc']), histogram: structuredClone(createHistogram()) };
  value.histogram.record(5);
  for (const copy of [await tasks.run('echo', value), await first(tasks.map('echo', [value]))] as (typeof value)[])
    expect([await copy.blob.text(), copy.histogram.max]).toEqual(['abc', 5]);
});

test('getters that create objects without end overflow the stack, and not the heap', async () => {
  const node = (): object => ({
    get children() {
      return [node(), node()];
    },
  });
  for (const roundTrip of Object.values(ROUND_TRIPS)) await expect(roundTrip(node())).rejects.toThrow(/stack/i);
  const [error] = (await ROUND_TRIPS.run(Object.assign(new Error('lost'), { tree: node() }))) as Error[];
  expect(error.message).toBe('lost');
});

test('an iterator is refused, also where its constructor is Object, as in Node.js 20', async () => {
  const keys = new Map([[1, 2]]).keys();
  Object.defineProperty(keys, 'constructor', { value: Object });
  for (const roundTrip of Object.values(ROUND_TRIPS)) await expect(roundTrip({ keys })).rejects.toThrow();
});

test("an error in a team's data arrives without the memory that is not shared", async () => {
  const error = Object.assign(new Error('failed'), { status: 2, stdout: Buffer.from('text') });
  const [copy] = (await ROUND_TRIPS['team data']({ error })) as { error: Error }[];
  expect({ ...copy.error }).toEqual({ status: 2 });
});
