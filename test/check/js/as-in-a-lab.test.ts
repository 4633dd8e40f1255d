/** `check` runs a scenario as a lab does. */
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { check } from '../../../src/check/js/index.ts';
import { temporaryFolder } from '../../temporary-folder.ts';

const HEAD = `import assert from 'node:assert/strict';
  const setup = () => new Int32Array(new SharedArrayBuffer(4)), add = (count) => Atomics.add(count, 0, 1);`;

const checked = (text: string) => check(join(temporaryFolder({ 'rows.mjs': HEAD + text }), 'rows.mjs'));

test.for([
  ['a single function races with itself', '{ setup, threads: [(count) => count[0]++] }', 'failed', /race/],
  [
    'a later value of a parameter is wrong',
    '{ params: { step: [1, 2] }, setup: ({ step }) => step, threads: [(step) => assert.equal(step, 1)] }',
    'failed',
    /step=2/,
  ],
  [
    'a console.assert fails',
    "{ setup, threads: [(count) => { try { console.assert(add(count) === 0, 'not %s', 'first'); } catch {} }] }",
    'failed',
    /console\.assert\(\): not first/,
  ],
  [
    'the assert of another console fails',
    '{ setup, threads: [(count) => new console.Console(process.stdout).assert(add(count) === 0)] }',
    'failed',
    /console\.assert/,
  ],
  [
    'each thread has its own memory',
    '((own) => ({ setup() {}, threads: [() => own[0]++] }))(setup())',
    'inconclusive',
    /share no memory/,
  ],
  ['a generator never runs', '{ setup, threads: [function* (count) { count[0]++; }] }', 'inconclusive', /generator/],
  [
    'after() expects one thread',
    '{ setup, threads: [add], after: (count) => assert.equal(count[0], 1) }',
    'inconclusive',
    /results\.length/,
  ],
] as const)('no pass if %s', async ([, scenario, verdict, message]) => {
  await expect(checked(`export default ${scenario};`)).rejects.toMatchObject({
    verdict,
    message: expect.stringMatching(message),
  });
});

test('each thread count and each grouped scenario is a program, and a Buffer stays one', async () => {
  const passed = await checked(`const after = (count, results) => assert.equal(count[0], results.length);
    export const counts = { params: { threads: [1, 3] }, setup, threads: [add], after };
    export const group = { text: { setup: () => Buffer.from('a'), threads: [(bytes) => assert.equal(String(bytes), 'a')] } };`);
  expect(passed.map(({ program }) => program)).toEqual(['counts threads=1', 'counts threads=3', 'group.text']);
});

const CELL = 'new Int32Array(new SharedArrayBuffer(4))';

test.for([
  [
    'an instance with shared memory',
    `new (class Stock { cell = ${CELL}; get left() { return this.cell[0]; } })()`,
    /setup\(\) is an instance of Stock.*Return its shared memory in a plain object/,
  ],
  [
    'an instance deep in the data',
    `({ cell: ${CELL}, rules: new Map([[1, [new (class Limit {})()]]]) })`,
    /setup\(\)\.rules\[…\]\[0\] is an instance of Limit.*variable of the module/,
  ],
  ['a subclass of a shared view', 'new (class Cells extends Int32Array {})(new SharedArrayBuffer(4))', /of Cells/],
  ['a getter', `({ cell: ${CELL}, get left() { return this.cell[0]; } })`, /setup\(\)\.left is a getter/],
] as const)('a scenario is rejected if its data has %s', async ([, data, message]) => {
  const scenario = `export default { setup: () => ${data}, threads: [(data) => { if (data.left) data.cell[0]--; }] };`;
  await expect(checked(scenario)).rejects.toThrow(message);
});

test('data whose classes survive the copy is checked', async () => {
  const passed = await checked(`import { MessageChannel } from 'node:worker_threads';
    import { mutex } from 'crosscore';
    const shared = () => new SharedArrayBuffer(8);
    export default {
      setup: () => ({
        count: setup(),
        views: [shared(), new DataView(shared()), new BigInt64Array(shared()), Buffer.from(shared()), new Uint8Array(2)],
        others: [new Date(0), /a/, new RangeError('a'), new Set([new Map()]), Object.create(null), new ArrayBuffer(1)],
        channel: new MessageChannel(),
        lock: mutex(),
      }),
      threads: [({ count }) => add(count)],
    };`);
  expect(passed).toHaveLength(1);
});
