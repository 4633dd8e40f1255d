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
