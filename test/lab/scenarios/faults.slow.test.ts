/** A row that cannot be measured truthfully fails, and the form that its message recommends does not. */
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { temporaryFolder } from '../../temporary-folder.ts';
import { planRows } from './measure-rows.ts';

const HEAD = `import assert from 'node:assert/strict';
  import crypto from 'node:crypto';
  import fs from 'node:fs';
  import { Worker } from 'node:worker_threads';
  import { mutex } from 'crosscore';
  const row = (run, setup = () => 0, more = {}) => ({ setup, threads: [run], ...more });
  const shared = () => new Int32Array(new SharedArrayBuffer(4));
  const build = () => ({ then: (_, reject) => reject(new Error('no such table')) });
  function* numbers() { yield 1; }
  async function* later() { yield 1; }
  class Point { x = 1; get norm() { return 1; } }
  class Plain { x = 1; move() {} toString() {} get length() {} }
  class Totals { static words = shared(); }
  class Counts extends Map { get(key) { return super.get(key) ?? 0; } }
  const add = (array) => Atomics.add(array, 0, 1);
  const words = shared(), own = new Int32Array(1), bare = Object.create(null), iterator = (function* () { for (;;) yield; })();
  const lock = mutex(), timers = new Map(), batch = [];
  let state, calls = 0;
  const counted = { after: (count, results) => assert.equal(count[0], results.length) };`;

/** Returns the fault of each row's cases with `shown` threads. */
async function faultsOf(rows: readonly string[], threads: string, shown = 2): Promise<(string | undefined)[]> {
  const text = HEAD + rows.map((row, at) => `export const row${at} = row(${row});`).join('\n');
  const { plan } = await planRows(join(temporaryFolder({ 'rows.js': text }), 'rows.js'), '--threads', threads);
  const faults = [];
  for (const at of rows.keys()) {
    const cells = plan.cells.filter(({ subject }) => subject.spec.name === `row${at}`);
    const cases = cells.map(({ params }) => params);
    const { oneThread, severalThreads } = await cells[0].subject.faultIn!(cases, new AbortController().signal);
    faults.push((shown === 1 ? oneThread : severalThreads)?.text);
  }
  return faults;
}

const KINDS: [string, RegExp, string[], string[]][] = [
  ['a rejected thenable', /no such table.*\[build\(\)\]/, ['() => build()'], ['() => [build()]']],
  [
    'an iterator',
    /nothing consumes/,
    ['numbers', 'async () => later()', '() => [1].values().map(String)'],
    [
      '() => [...numbers()]',
      '() => Array.fromAsync(later())',
      'numbers, undefined, { items: (all) => [...all].length }',
      '() => (iterator.next(), iterator)',
    ],
  ],
  [
    'work that is only started',
    /pile up/,
    [
      '() => void setTimeout(() => {}, 60_000)',
      "async () => void fs.promises.stat('.')",
      '() => crypto.randomBytes(8, () => {})',
      "() => void Promise.resolve().then(() => fs.promises.stat('.'))",
      '() => process.nextTick(setImmediate, () => {})',
      '() => setImmediate(() => {})',
    ],
    [
      '() => new Promise((resolve) => crypto.randomBytes(8, resolve))',
      '() => clearTimeout(setTimeout(() => {}, 60_000))',
      '() => crypto.randomBytes(8)',
      '() => new ReadableStream()',
      '() => void new ReadableStream()',
      '() => Response.json({}).status',
      'async () => process.nextTick(() => {})',
      '() => [1].map(async () => { await null; })',
      '() => { clearTimeout(timers.get(++calls % 2000)); timers.set(calls % 2000, setTimeout(() => {}, 60_000)); }',
      '() => timers.set(++calls % 2000, timers.get(calls % 2000) ?? setTimeout(() => {}, 60_000)).size',
      "() => batch.push(fs.promises.stat('.')) === 500 && Promise.all(batch.splice(0))",
    ],
  ],
  [
    'memory that is not shared',
    /Create shared memory in setup/,
    [
      '() => words[0]++',
      '() => add(Totals.words)',
      '() => lock.run(() => 1)',
      '(count) => Atomics.add(count, 0, 1), () => new Int32Array(1)',
    ],
    [
      '(count) => Atomics.add(count, 0, 1), shared',
      '(bytes) => add(own) + bytes[0], () => new Uint8Array(8)',
      '() => Atomics.add((state ??= shared()), 0, 1), () => new Uint8Array(8)',
      "() => { state ??= new Worker('', { eval: true, workerData: words }); return words[0]++; }",
    ],
  ],
  [
    'a copy that differs',
    /variable of the module/,
    [
      '(data) => data.size, () => ({ get size() { return 1; } })',
      '(point) => point.norm, () => Object.freeze(new Point())',
      '(point) => point.move(), () => new Plain()',
      '(points) => String(points[1]), () => [new Plain(), new Plain()]',
      '(points) => points.length + points[0].x, () => [new Plain()]',
      '(counts) => counts.get(1), () => new Counts()',
      "(error) => error.code, () => Object.assign(new Error(), { code: 'E' })",
      "(data) => data[Symbol.for('id')], () => ({ [Symbol.for('id')]: 1 })",
    ],
    [
      '() => Object.keys(bare)',
      'Object.keys, () => new Map([[1, [Object.create(null)]]])',
      '(point) => point.x /* instanceof Plain */, () => ({ ...new Plain() })',
      '(error) => error.message, () => new Error()',
      '(own) => own.run(() => 1), () => mutex()',
    ],
  ],
  [
    'a violated check',
    /own check fails.*explore/,
    ['(count) => count[0]++, shared, counted'],
    [
      '(count) => Atomics.add(count, 0, 1), shared, counted',
      '(count) => Atomics.add(count, 0, 1), shared, { after: (count) => assert.equal(count[0], 1) }',
      '(flag) => (flag[0] = 1), shared, { after: (flag) => assert.equal(flag[0], 1) }',
    ],
  ],
  [
    'a hook around each call',
    /does not call its beforeEach/,
    ['(list) => list.sort(), () => [2, 1], { beforeEach() {} }'],
    ['(list) => list.slice().sort(), () => [2, 1], { teardown() {} }'],
  ],
];

test.for(KINDS)('%s', { timeout: 120_000 }, async ([, message, wrong, right]) => {
  expect(await faultsOf([...wrong, ...right], '1,2')).toEqual([
    ...wrong.map(() => expect.stringMatching(message)),
    ...right.map(() => undefined),
  ]);
});

test.for(['1', '1,2'])('a single thread needs no shared memory, and has no race (--threads %s)', async (threads) => {
  const correct = ['() => words[0]++', '(count) => count[0]++, shared, counted', 'add, () => new Int32Array(1)'];
  const wrong = ['(count) => (count[0] += 2), shared, counted', 'numbers'];
  expect(await faultsOf([...correct, ...wrong], threads, 1)).toEqual([
    ...correct.map(() => undefined),
    expect.stringMatching(/own check fails/),
    expect.stringMatching(/nothing consumes/),
  ]);
});

test('the public form of a violated check has no message', async () => {
  const text = "export default { setup() {}, threads: [() => 1], after() { throw new RangeError('hunter2'); } };";
  const { plan } = await planRows(join(temporaryFolder({ 'rows.js': text }), 'rows.js'), '--threads', '1');
  const [{ subject, params }] = plan.cells;
  const { oneThread } = await subject.faultIn!([params], new AbortController().signal);
  expect(oneThread?.text).toContain('hunter2');
  expect(oneThread?.publicText).toMatch(/rows\.js:1\)? throws RangeError\. /);
});
