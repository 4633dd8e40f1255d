/** `run`, `broadcast`, `module` and `transfer`. */
import { execFile } from 'node:child_process';
import { getEventListeners } from 'node:events';
import { setImmediate } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { isDeepStrictEqual, promisify } from 'node:util';
import { afterAll, expect, expectTypeOf, onTestFinished, test } from 'vitest';
import { type PoolOptions, pool, transfer } from '../../src/library/index.ts';
import type * as Calls from './pool/calls.ts';

const CALLS = new URL('pool/calls.ts', import.meta.url);
const word = () => new Int32Array(new SharedArrayBuffer(4));
const range = (length: number) => Array.from({ length }, (_, i) => i);

const single = pool({ threads: 1 });
const calls = single.module<typeof Calls>(CALLS);
afterAll(() => single.close());

function start(options: PoolOptions) {
  const workers = pool(options);
  onTestFinished(() => workers.close({ force: true }));
  return [workers.module<typeof Calls>(CALLS), workers] as const;
}

/** The argument of a call that runs until it is released. */
function held() {
  const item = { begun: word(), gate: word(), finished: word() };
  return {
    item,
    begun: () => Atomics.waitAsync(item.begun, 0, 0).value, // pairs with the notify in held.mjs
    release() {
      Atomics.store(item.gate, 0, 1); // pairs with the wait in held.mjs
      Atomics.notify(item.gate, 0);
    },
  };
}

test('every value arrives as structuredClone would copy it, alone or behind other calls', async () => {
  const twice = { a: 1 };
  const primitives = [
    0,
    -0,
    Number.NaN,
    -Infinity,
    2 ** 53,
    5e-324,
    undefined,
    null,
    true,
    false,
    0n,
    -(2n ** 64n),
    2n ** 999n,
  ];
  const strings = ['', 'ä€', '\ud800', '\udc00\ud83d', '\0', 'x'.repeat(512), '€'.repeat(513)];
  const values = [
    ...primitives,
    ...strings,
    [primitives.slice(0, -1), { '\ud83d': '\ude00', 1: undefined, '': [] }],
    range(42),
    range(43),
    new Array(2),
    Object.assign(new Array(2), { 1: 1, name: 'x' }),
    Object.assign([1], { name: 'x' }),
    JSON.parse('{ "__proto__": { "a": 1 }, "toString": 2 }'),
    Object.assign(Object.create(null), twice),
    Object.defineProperty({ [Symbol('dropped')]: 1 }, 'hidden', { value: 1 }),
    new (class Point {
      x = 1;
    })(),
    { at: new Date(5), map: new Map([[1, /a/g]]), boxed: Object(1) },
    Buffer.alloc(2, 7),
    new Float32Array([1.5]),
  ];
  const alone = [];
  for (const value of values) alone.push(await single.run(value, CALLS));
  const queued = await Promise.all(values.map((value) => single.run(value, CALLS)));
  for (const results of [alone, queued])
    expect(results.filter((result, i) => !isDeepStrictEqual(result, structuredClone(values[i])))).toEqual([]);

  const cycle: { self?: object } = {};
  cycle.self = cycle;
  const [a, b] = await single.run<object[]>([twice, twice], CALLS);
  const c = await single.run<typeof cycle>(cycle, CALLS);
  expect([a === b, c.self === c]).toEqual([true, true]);
  let reads = 0;
  const counted = Object.defineProperty({}, 'reads', { get: () => ++reads, enumerable: true });
  expect([await single.run(counted, CALLS), reads]).toEqual([{ reads: 1 }, 1]);
});

test('an argument is copied before run returns, also if the call has to wait', async () => {
  const [small, large] = [{ n: 0 }, { n: 0, at: new Set([0]) }];
  const [, fresh] = start({ threads: 1 }); // its thread takes only two calls at first
  const results = range(20).map((n) => fresh.run<typeof small>(Object.assign(n % 2 ? small : large, { n }), CALLS));
  expect((await Promise.all(results)).map(({ n }) => n)).toEqual(range(20));
});

test('one thread starts calls in their order, whatever path they take and whichever are aborted', async () => {
  const [one] = start({ threads: 1 });
  const abort = new AbortController();
  const values = range(60).map((i) => (i % 3 === 0 ? new Set([i]) : i));
  const all = values.map((value, i) => one.run('note', value, { signal: i % 7 === 1 ? abort.signal : undefined }));
  abort.abort();
  await Promise.allSettled(all);
  expect(await all.at(-1)).toEqual(values.filter((_, i) => i % 7 !== 1));
  expect(getEventListeners(abort.signal, 'abort')).toEqual([]);
});

test('calls in flight get their own results, also if their values overflow the rings', async () => {
  const [two] = start({ threads: 2 });
  for (const functions of [calls, two]) {
    const texts = range(5000).map((i) => String(i).padEnd(500));
    expect(await Promise.all(range(5000).map((i) => functions.run('half', i)))).toEqual(range(5000).map((i) => i / 2));
    expect(await Promise.all(texts.map((text) => functions.run('default', text)))).toEqual(texts);
  }
});

test('a call is rejected with the error of its function', async () => {
  const error = await calls.run('fail', 'no').catch((thrown) => thrown);
  expect(error).toBeInstanceOf(RangeError);
  expect([error.message, error.code, error.cause]).toEqual(['no', 'EBAD', new TypeError('why')]);
  expect(error.stack).toContain('calls.ts');
  await expect(single.run(1, 'data:text/javascript,export default async () => { throw null }')).rejects.toBe(null);
  const returns = 'data:text/javascript,export default () => Object.assign(new Error(), { code: 7 })';
  expect(await single.run(1, returns)).toHaveProperty('code', 7);
});

test('what cannot be cloned or loaded rejects its call and no other', async () => {
  const failing = () => [
    single.run(() => {}, CALLS),
    single.run({ deep: [Symbol()] }, CALLS),
    single.run(new Proxy({}, {}), CALLS),
    calls.run('uncloneable'),
  ];
  for (const call of failing().map((call) => call.catch(({ name }) => name))) expect(await call).toBe('DataCloneError');
  const mixed = await Promise.allSettled([calls.run('half', 2), ...failing(), calls.run('half', 4)]);
  expect(mixed.map((one) => (one.status === 'fulfilled' ? one.value : 0))).toEqual([1, 0, 0, 0, 0, 2]);
  await expect(single.run(1, new URL('missing.ts', CALLS))).rejects.toThrow('Cannot find module');
  for (const name of ['notAFunction', 'missing', 'toString'])
    await expect(single.module(CALLS).run(name)).rejects.toThrow(`Expected a function as export '${name}'`);
});

test('wrong arguments reject, and say what to do', async () => {
  await expect(single.run(1, './calls.ts')).rejects.toThrow("pass new URL('./calls.ts', import.meta.url)");
  await expect(single.run(1, CALLS, { transfer: [] } as object)).rejects.toThrow('found transfer');
  await expect(single.run(1, CALLS, { signal: 1 as never })).rejects.toThrow('{ signal }');
  await expect(single.broadcast(1, CALLS, { replay: 1 as never })).rejects.toThrow('needs the option replay');
  await expect(single.module(CALLS).run(1 as never)).rejects.toThrow('the name of an exported function');
  expect(() => single.module('calls.ts')).toThrow('pass new URL(');
  expect(() => pool({ maxQueue: -1 })).toThrow('Expected maxQueue to be a whole number');
  expect(() => transfer(1 as never, [])).toThrow('an object to transfer');
  expect(() => transfer({}, new ArrayBuffer(1) as never)).toThrow('found ArrayBuffer');
});

test('named exports have their types, and may be CommonJS', async () => {
  expectTypeOf(await calls.run('waitAndRead')).toEqualTypeOf<boolean>();
  expectTypeOf(await calls.map('repeat', [1])).toEqualTypeOf<string[]>();
  expectTypeOf(await calls.broadcast('thread', undefined, { replay: false })).toEqualTypeOf<number[]>();
  // @ts-expect-error: it takes a number
  await calls.run('half', '4');
  // @ts-expect-error: it is no function
  await expect(calls.run('notAFunction')).rejects.toThrow();
  // @ts-expect-error: it returns no number
  await expect(calls.map('repeat', [1], { into: new Float64Array(1) })).rejects.toThrow('Expected a number');
  const withIndex = single.module<{ half(item: number, index: number): number }>(CALLS);
  expect(await withIndex.map('half', [4])).toEqual([2]);
  // @ts-expect-error: only map passes a second argument
  await withIndex.run('half', 4);
  expect(await calls.map('repeat', [1, 2])).toEqual(['x', 'xx']);
  expect(await single.module(new URL('named.cjs', CALLS)).run('double', 2)).toBe(4);
});

test('timers and I/O go on in a thread that is idle or has calls without a pause', async () => {
  expect(await calls.run('waitAndRead')).toBe(true);
  const [idle, busy] = [word(), word()];
  await calls.run('setLater', idle);
  await Atomics.waitAsync(idle, 0, 0).value; // pairs with the notify in calls.ts
  await calls.run('setLater', busy);
  let hasTurned = false;
  void setImmediate().then(() => {
    hasTurned = true;
  });
  while (Atomics.load(busy, 0) === 0 || !hasTurned) await calls.run('half', 1);
});

test('buffers are moved in both directions, at once also if the call has to wait', async () => {
  const all = range(3).map((i) => Uint8Array.of(i));
  const results = all.map((bytes) => calls.run('increment', transfer(bytes, [bytes.buffer])));
  expect(all.map(({ length }) => length)).toEqual([0, 0, 0]);
  expect(await Promise.all(results)).toEqual([1, 2, 3].map((i) => Uint8Array.of(i)));
  expect(await calls.run('keptLength')).toBe(0);
  expect(await calls.map('increment', [Uint8Array.of(7)])).toEqual([Uint8Array.of(8)]);
  expect(await calls.run('keptLength')).toBe(0);
});

test('a slow call holds up no call that another thread could run', async () => {
  const [two] = start({ threads: 2 });
  await Promise.all(range(2000).map((i) => two.run('half', i))); // so that threads take many at once
  const slow = held();
  const running = two.run('held', slow.item);
  const bytes = Uint8Array.of(1);
  await Promise.all([
    ...range(500).map((i) => two.run('default', i % 50 ? i : new Set([i]))),
    two.run('increment', transfer(bytes, [bytes.buffer])),
    two.map('half', range(100)),
  ]);
  slow.release();
  expect(await running).toBe('finished');
});

test('a call does not stay behind a slow one while the other thread is never idle', async () => {
  const [two, workers] = start({ threads: 2 });
  const [slow, other] = [held(), held()];
  const running = [slow, other].map(({ item }) => two.run('held', item));
  let isDone = false;
  void Promise.all([two.run('half', 1), two.run('half', 2)]).then(() => {
    isDone = true;
  });
  const abort = new AbortController();
  const endless = workers.map(new Uint8Array(1e7), CALLS, { chunk: 1, signal: abort.signal }).catch(() => {});
  other.release();
  while (!isDone) await setImmediate();
  abort.abort();
  slow.release();
  await Promise.all([...running, endless]);
});

test('a full queue rejects further calls, and leaves their buffers', async () => {
  const [one, workers] = start({ threads: 1, maxQueue: 2 });
  const [slow, abort, bytes] = [held(), new AbortController(), Uint8Array.of(1)];
  const accepted = [one.run('held', slow.item), one.run('half', 2)];
  const aborted = one.run('half', 4, { signal: abort.signal });
  expect(workers.pending).toBe(3);
  await expect(one.run('increment', transfer(bytes, [bytes.buffer]))).rejects.toMatchObject({
    name: 'QueueFullError',
    code: 'ERR_CROSSCORE_QUEUE_FULL',
  });
  expect(bytes.length).toBe(1);
  abort.abort();
  await expect(aborted).rejects.toBe(abort.signal.reason);
  accepted.push(one.run('half', 6));
  slow.release();
  expect([await Promise.all(accepted), workers.pending]).toEqual([['finished', 1, 3], 0]);
});

test('an aborted call that runs is rejected at once, and later calls do not wait for its end', async () => {
  const [one] = start({ threads: 1, replaceAfterMs: 1 });
  const [slow, abort] = [held(), new AbortController()];
  const { signal } = abort;
  const aborted = [one.run('held', slow.item, { signal }), ...range(5).map((i) => one.run('note', i, { signal }))];
  const later = one.run('note', 'later');
  await slow.begun();
  abort.abort();
  for (const call of await Promise.allSettled(aborted)) expect(call).toHaveProperty('reason', signal.reason);
  expect(await later).toEqual(['later']);
  await expect(one.run('half', 1, { signal })).rejects.toBe(signal.reason);
});

test('a thread that ends fails only the call that it runs', async () => {
  const [one] = start({ threads: 1 });
  const all = [one.run('half', 2), one.run('exit', 3), one.run('default', new Set([1])), one.run('half', 4)];
  const failure = 'the call failed: its thread ended with exit code 3';
  expect(await Promise.all(all.map((call) => call.catch(({ message }) => message)))).toEqual([
    1,
    failure,
    new Set([1]),
    2,
  ]);
});

test('close() finishes pending calls, and a forced one rejects them', async () => {
  const [[gentle, first], [forced, second], slow] = [start({ threads: 1 }), start({ threads: 1 }), held()];
  const finished = Promise.all([
    ...range(9).map((i) => gentle.run('half', 2 * i)),
    gentle.broadcast('half', 18, { replay: false }),
  ]);
  await first.close();
  expect((await finished).flat()).toEqual(range(10));
  await expect(gentle.run('half', 1)).rejects.toThrow('call run() before close()');

  const rejected = Promise.allSettled([
    ...range(4).map(() => forced.run('held', slow.item)),
    forced.broadcast('thread', undefined, { replay: false }),
  ]);
  await slow.begun();
  await second.close({ force: true });
  for (const call of await rejected)
    expect(call).toHaveProperty('reason.message', expect.stringContaining('with force'));
  expect(second.pending).toBe(0);
});

test('a broadcast runs once on each thread, before later calls, and holds up no idle thread', async () => {
  const [two] = start({ threads: 2 });
  const slow = held();
  const running = two.run('held', slow.item);
  const broadcast = two.broadcast('note', 'all', { replay: false });
  expect(await two.run('note', 'later')).toEqual(['all', 'later']);
  slow.release();
  expect(await broadcast).toEqual([['all'], ['all']]);
  await running;
  expect(new Set(await two.broadcast('thread', undefined, { replay: false })).size).toBe(2);
  await expect(two.broadcast('fail', 'no', { replay: false })).rejects.toThrow(RangeError);
  await expect(two.broadcast('note', () => {}, { replay: false })).rejects.toHaveProperty('name', 'DataCloneError');
});

test('a broadcast does not wait for the end of an aborted call, and a new thread replays those that ask for it', async () => {
  const [one] = start({ threads: 1, replaceAfterMs: 1 });
  const [slow, abort] = [held(), new AbortController()];
  await one.broadcast('note', 'first', { replay: true });
  await one.broadcast('note', 'not again', { replay: false });
  const aborted = one.run('held', slow.item, { signal: abort.signal }).catch(() => {});
  const broadcast = one.broadcast('note', 'second', { replay: true });
  await slow.begun();
  abort.abort();
  expect(await broadcast).toEqual([['first', 'second']]);
  slow.release();
  await Promise.all([aborted, one.run('exit', 1).catch(() => {})]);
  expect(await one.run('note', 'third')).toEqual(['first', 'second', 'third']);
});

test('a thread whose replay fails runs no call', async () => {
  const [one] = start({ threads: 1 });
  await one.broadcast('noteOnce', { runs: word(), value: 'set-up' }, { replay: true });
  await one.run('exit', 1).catch(() => {});
  await expect(one.run('note', 1)).rejects.toThrow('replaying a broadcast on a new thread failed: only once');
});

test('map keeps returning a plain array for a typed one, which it copies at once', async () => {
  const items = Buffer.from([2, 4, 6]);
  const halves = calls.map('half', items, { chunk: 1 });
  items.fill(0);
  expect(await halves).toEqual([1, 2, 3]);
});

test('map fills a typed array, shared or not, also in place', async () => {
  const [two] = start({ threads: 2 });
  const kinds = [ArrayBuffer, SharedArrayBuffer];
  const halves = Float64Array.from(range(3000), (i) => i / 2);
  const floats = (Kind: (typeof kinds)[number]) => new Float64Array(new Kind(8 * 3001), 8).fill(1);
  for (const Kind of kinds) {
    const items = floats(Kind);
    items.set(range(3000));
    for (const into of [...kinds.map(floats), new Float32Array(3000), items]) {
      expect(await two.map('half', items, { into })).toBe(into);
      expect(Float64Array.from(into)).toEqual(halves);
    }
  }
  const shifted = Int32Array.of(2, 4, 6, 8, 0);
  await two.map('half', shifted.subarray(0, 4), { into: shifted.subarray(1), chunk: 1 });
  expect([...shifted]).toEqual([2, 1, 2, 3, 4]);
  expect(await single.map([1n, -2n], CALLS, { into: new BigInt64Array(2) })).toEqual(BigInt64Array.of(1n, -2n));
  expect(await single.map([], CALLS, { into: new Int8Array(0) })).toEqual(new Int8Array(0));
});

test('a result that a typed array cannot hold is an error, as is a wrong array', async () => {
  const into = new Float64Array(2);
  await expect(single.map([1, '2'], CALLS, { into })).rejects.toThrow('item 1 failed: Expected a number');
  await expect(single.map([1], CALLS, { into })).rejects.toThrow('Expected into to have 1 elements');
  await expect(single.map([1], CALLS, { into: [0] as never })).rejects.toThrow('a typed array, found Array');
});

test('a map whose items are transferred or shrunk meanwhile has its own copy', async () => {
  const changes = [
    (buffer: ArrayBuffer) => structuredClone(buffer, { transfer: [buffer] }),
    (buffer: ArrayBuffer) => buffer.resize(8),
  ];
  for (const change of changes) {
    const buffer = new ArrayBuffer(800, { maxByteLength: 800 });
    const mapped = calls.map('half', new Float64Array(buffer).fill(2), { into: new Float64Array(100), chunk: 10 });
    change(buffer);
    expect(await mapped).toEqual(new Float64Array(100).fill(1));
  }
});

test('pending calls keep the process alive, an idle pool does not, and its threads sleep', async () => {
  const { stdout } = await promisify(execFile)(process.execPath, [
    fileURLToPath(new URL('pool/idle-calls.mjs', import.meta.url)),
  ]);
  expect(stdout).toBe('printed\ntrue\n');
});
