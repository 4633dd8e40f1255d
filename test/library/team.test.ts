import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeEach, expect, test } from 'vitest';
import { team } from '../../src/library/index.ts';
import { createRandom } from '../../src/stats/random.ts';
import * as loops from './team/loops.ts';

const LOOPS = new URL('./team/loops.ts', import.meta.url);
const SEED = Date.now() % 1_000_000;
const cells = new Int32Array(new SharedArrayBuffer(4 * 3000));
const threads = await team<typeof loops>(LOOPS, { threads: 3 });
beforeEach(() => threads.setData({ cells: cells.fill(0) }));
afterAll(() => threads.close());

test(`each index runs once, in every form of loop, seed ${SEED}`, async () => {
  const random = createRandom(SEED);
  const expected = new Int32Array(cells.length);
  for (let round = 0; round < 500; round++) {
    const schedule = random.below(2) ? 'static' : 'dynamic';
    const range = {
      from: random.below(5),
      to: random.below(round % 2 ? 12 : 3000),
      grain: 1 + random.below(9),
      schedule,
    } as const;
    const scale = 1 + (round >> 3);
    if (round % 8 === 0) threads.setData({ cells, scale });
    if (random.below(4)) threads.for('add', range, round);
    else await threads.forAsync('add', range, round);
    loops.add(range.from, range.to, { cells: expected, scale }, round);
    expect(
      cells.every((value, at) => value === expected[at]),
      JSON.stringify(range),
    ).toBe(true);
  }
});

test('a sum has the same bits for any number of threads, either schedule, and without blocking', async () => {
  await using alone = await team<typeof loops>(LOOPS, { threads: 1 });
  for (const to of [0, 1, 63, 1000, 200_001]) {
    const sum = alone.sum('harmonic', to);
    expect(sum).toBeCloseTo(loops.harmonic(0, to), 10);
    expect(threads.sum('harmonic', to)).toBe(sum);
    expect(threads.sum('harmonic', { to, schedule: 'static' })).toBe(sum);
    expect(await Promise.all([alone, threads, threads].map((one) => one.sumAsync('harmonic', to)))).toEqual([
      sum,
      sum,
      sum,
    ]);
  }
});

test('a reduction combines in the order of the ranges', async () => {
  const append = (digits: number, digit: number) => 10 * digits + digit;
  expect(threads.reduce('first', { from: 1, to: 8, grain: 2 }, append, 9)).toBe(91357);
  expect(await threads.reduceAsync('first', 0, Math.max, -Infinity)).toBe(-Infinity);
  expect(threads.reduce('first', { to: 2 ** 31 - 1, grain: 1 }, Math.max, 0)).toBe(2 ** 31 - 2 ** 19);
});

test.each([
  [2 ** 16, 64],
  [2 ** 20, 128],
  [2 ** 30, 1024],
])('a reduction over %i indices has %i ranges, because short ones read memory slowly', (to, ranges) => {
  expect(threads.reduce('first', to, (count) => count + 1, 0)).toBe(ranges);
});

test('by default a slow share is stolen from, and a static schedule keeps each share on its thread', () => {
  threads.for('uneven', 12, 3);
  const owners = Array.from({ length: 20 }, () => {
    threads.for('sign', { to: 3000, schedule: 'static' });
    return cells.join();
  });
  expect([new Set(owners).size, new Set(cells).size]).toEqual([1, 3]);
});

test('with a grain of 1, threads take single indices also after light loops', () => {
  for (let loop = 0; loop < 100; loop++) threads.for('noteLength', { to: cells.length, grain: 1 });
  expect(new Set(cells)).toEqual(new Set([1]));
});

test.each([0, 1])('an error of thread %i arrives with its stack once no range runs, and the team goes on', (thread) => {
  expect(() => threads.for('failAt', { to: 2, schedule: 'static' }, thread)).toThrow(
    expect.objectContaining({
      name: 'RangeError',
      code: 'HOT',
      stack: expect.stringMatching(/failAt .*loops\.ts:\d+/),
    }),
  );
  expect(cells[1]).toBe(1);
  expect(threads.sum('first', 4)).toBe(6);
});

test('an async loop leaves the event loop free, and an abort starts no further range', async () => {
  const controller = new AbortController();
  const loop = threads.forAsync('gated', { to: 1000, signal: controller.signal });
  const next = threads.sumAsync('first', 4);
  await Atomics.waitAsync(cells, 1, 0).value;
  expect(() => threads.for('add', 1)).toThrow('Await it first');
  controller.abort('enough');
  Atomics.store(cells, 0, 1);
  Atomics.notify(cells, 0);
  await expect(loop).rejects.toBe('enough');
  expect(cells[1]).toBeLessThanOrEqual(3);
  expect(await next).toBe(6);
});

test('an abort rejects a queued loop with its own data at once, and one on the data of the team in its turn', async () => {
  const controller = new AbortController();
  const { signal } = controller;
  const settled: unknown[] = [];
  const running = threads.forAsync('gated', 1).then(() => settled.push('running'));
  const inTurn = threads.forAsync('add', { to: 9, signal }, 1).catch(() => settled.push('in turn'));
  threads.setData({ cells, scale: 5 });
  const request = () => threads.forAsync('add', { to: 9, data: { cells }, signal }, 1).catch((reason) => reason);
  const requests = Array.from({ length: 20 }, request);
  const next = threads.sumAsync('total', 1);
  requests.push(request(), request());
  controller.abort('enough');
  expect(new Set(await Promise.all([...requests, request()]))).toEqual(new Set(['enough']));
  expect(settled).toEqual([]);

  Atomics.store(cells, 0, 1);
  Atomics.notify(cells, 0);
  expect(await next).toBe(5);
  expect(threads.sum('total', { from: 2, to: 9 })).toBe(0);
  await Promise.all([running, inTurn]);
  expect(settled).toEqual(['running', 'in turn']);
});

test.each(['sumAsync', 'collectAsync'] as const)(
  'an abort ends a static share of %s between two blocks',
  async (call) => {
    const controller = new AbortController();
    const loop = threads[call as 'sumAsync']('gatedSum', {
      to: 900,
      grain: 1,
      schedule: 'static',
      signal: controller.signal,
    });
    while (Atomics.load(cells, 1) < 3) await sleep(1);
    controller.abort('enough');
    Atomics.store(cells, 0, 1);
    Atomics.notify(cells, 0);
    await expect(loop).rejects.toBe('enough');
    expect(cells[1]).toBe(3);
    expect(threads.collect('first', 2)).toEqual([0, 1]);
  },
);

test('collect returns a clone for each block, in order, for either schedule and without blocking', async () => {
  const expected = [2, 6, 10].map((from) => new Map(Object.entries({ from, to: Math.min(from + 4, 11) })));
  const range = { from: 2, to: 11, grain: 4 };
  expect(threads.collect('bounds', range)).toEqual(expected);
  expect(threads.collect('bounds', { ...range, schedule: 'static' })).toEqual(expected);
  expect(await threads.collectAsync('bounds', range)).toEqual(expected);
  expect(threads.collect('bounds', 0)).toEqual([]);
  expect(threads.collect('add', 2)).toStrictEqual([undefined, undefined]);
  expect(threads.collect('first', 2 ** 30)).toHaveLength(64);
});

test.each([0, 29])('a result of block %i that cannot be cloned fails collect, and leaves nothing behind', (block) => {
  expect(() => threads.collect('uncloneableAt', { to: 30, schedule: 'static' }, block)).toThrow(
    'The result of uncloneableAt() cannot be cloned',
  );
  expect(threads.collect('first', 1)).toEqual([0]);
});

test('each loop runs with its own data, or else with what was set before its call', async () => {
  cells.fill(1);
  const own = { cells, scale: 7 };
  const sums = [threads.sumAsync('total', 10)];
  threads.setData({ cells, scale: 2 });
  const stopped = new AbortController();
  const aborted = threads.sumAsync('total', { to: 10, signal: stopped.signal }).catch((reason) => reason);
  stopped.abort(-1);
  sums.push(aborted, threads.sumAsync('total', { to: 10, data: own }), threads.sumAsync('total', 10));
  own.scale = 8;
  threads.setData({ cells, scale: 3 });
  expect(await Promise.all(sums)).toEqual([10, -1, 70, 20]);
  expect([threads.sum('total', { to: 10, data: own }), threads.sum('total', 10)]).toEqual([80, 30]);
  expect(() => threads.for('promised', { to: 10, data: own })).toThrow('not synchronous');
  expect(threads.sum('total', { from: 10, to: 20 })).toBe(30);
});

test('misuse is rejected, where possible by the types too', () => {
  expect(() => threads.setData({ cells: new Int32Array(1) })).toThrow(
    'data.cells (Int32Array) is not in shared memory',
  );
  // @ts-expect-error
  expect(() => threads.setData([new Map([[0, new ArrayBuffer(1)]])])).toThrow('not in shared memory');
  // @ts-expect-error
  expect(() => threads.for('add', { to: 1, data: { cells: new Uint8Array(1) } })).toThrow('not in shared memory');
  expect(() => threads.for('assign', 1)).toThrow('has written to data,');
  // @ts-expect-error
  expect(() => threads.for('later', 1)).toThrow('not synchronous');
  expect(() => threads.for('promised', 1)).toThrow('not synchronous');
  // @ts-expect-error
  expect(() => threads.sum('add', 1)).toThrow('to return a number');
  // @ts-expect-error
  expect(() => threads.for('absent', 1)).toThrow("found 'absent'");
  // @ts-expect-error
  expect(() => threads.for('add', 1, {})).toThrow('numbers');
  // @ts-expect-error
  expect(() => threads.for('add', { to: 1, signal: null })).toThrow('found signal');
  expect(() => threads.for('add', 1.5)).toThrow(RangeError);
  loops.hooks.inCaller = () => threads.for('add', 1);
  expect(() => threads.for('callHook', { to: 1, schedule: 'static' })).toThrow('cannot be nested');
});
