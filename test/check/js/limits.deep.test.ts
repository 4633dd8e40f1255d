/** Bugs beyond the limits of the first search are found, and a pass names each limit that has cut it. */
import { expect, test } from 'vitest';
import { check } from '../../../src/check/js/index.ts';
import { npmRun, PROJECT } from '../../release/checkout.ts';
import { moduleFile } from './modules.ts';

const OPTIONS = { timeoutMs: 600_000 };

function scenario(...threads: string[]): string {
  return moduleFile(`import assert from 'node:assert/strict'; import fs from 'node:fs'; import os from 'node:os';
const { add, load, store, sub, wait } = Atomics;
export default {
  params: { threads: [${threads.length}] },
  setup: () => new Int32Array(new SharedArrayBuffer(16384)),
  threads: [${threads.map((body) => `async (w) => { ${body} }`).join(',\n')}],
};`);
}

const writer = (slots: number): string =>
  `for (let n = 1; !load(w, 1); n++) { store(w, 2 + (n % ${slots}), n); store(w, 0, n); }`;
const COUNTS = 'while (!load(w, 1)) add(w, 0, 1);';
const STOPS = 'add(w, 2, 1); store(w, 1, 1);';

test.each([
  ['a lap of 256 slots', writer(256), `const n = load(w, 0); assert.equal(load(w, 2 + (n % 256)), n); ${STOPS}`],
  [
    'a lap after a second preemption',
    writer(256),
    `const n = load(w, 0); if (n === 2) assert.equal(load(w, 2 + n), n); ${STOPS}`,
  ],
  [
    'a retry loop that gives up',
    'for (let i = 0; !load(w, 1); i++) { add(w, 0, 1); sub(w, 0, 1); assert.ok(i < 150); }',
    STOPS,
  ],
])('long time slices find %s', async (_, first, second) => {
  await expect(check(scenario(first, second), OPTIONS)).rejects.toMatchObject({ verdict: 'failed' });
});

test.each([
  ['some interleavings in which a thread runs beyond its time slice', COUNTS, STOPS],
  ['a loop that repeats its writes', 'while (!load(w, 1)) { add(w, 0, 1); sub(w, 0, 1); }', STOPS],
  ['part of Node.js', `${COUNTS} if (load(w, 0) > 2000) fs.writeFileSync('log', '');`, `load(w, 0); ${STOPS}`],
  ['the limit on timeouts', `${COUNTS} for (let n = load(w, 0) - 2000; n > 0; n--) wait(w, 3, 0, 200);`, STOPS],
  ['30 immediates', 'let due; setTimeout(() => (due = true), 1); while (!due) await new Promise(setImmediate);'],
  ['24 ready tasks', 'for (let i = 0; i < 25; i++) Atomics.waitAsync(w, 0, 0); Atomics.notify(w, 0);'],
  ['on time after the first 200', 'for (let i = 0; i < 205; i++) wait(w, 0, 0, 1);'],
  [
    'is delayed for more than',
    'for (let i = 0; i < 20; i++) add(w, 0, 1);',
    'for (let i = 0; i < 20; i++) { wait(w, 3, 0, 1); add(w, 0, 1); }',
  ],
  ['numbers of CPUs', 'os.availableParallelism();'],
  ['garbage collection', 'new WeakRef({}).deref();'],
  ['time that passes', 'Date.now();'],
])('a pass names its limit: %s', async (limit, ...threads) => {
  const [{ untried, preemptions }] = await check(scenario(...threads), OPTIONS);
  expect(untried).toContainEqual(expect.stringContaining(limit));
  expect(preemptions).toBeGreaterThanOrEqual(2);
});

test('a search that has shortened a loop does not claim all interleavings', () => {
  const file = scenario('for (let i = 0; i < 5; i++) load(w, 0);', 'store(w, 0, 1);');
  expect(npmRun(PROJECT, ['explore', file])).toContain('any number of preemptions');
});

test('an exhaustive search names no time slice', async () => {
  const file = scenario('for (let i = 0; i < 50; i++) add(w, 0, 1);', 'load(w, 0);');
  expect(await check(file, OPTIONS)).toMatchObject([{ preemptions: Number.POSITIVE_INFINITY, untried: [] }]);
});

test('--budget deepens the search, and timeoutMs does not', async () => {
  const file = scenario(
    'for (let i = 0; i < 20; i++) add(w, 0, 1);',
    "assert.notEqual([load(w, 0), load(w, 0), load(w, 0), load(w, 0)].join(), '3,7,11,15');",
  );
  expect(await check(file, OPTIONS)).toHaveLength(1);
  const output = npmRun(PROJECT, ['explore', file, '--seed', '1', '--budget', '600'], { exitCode: 4 });
  expect(output).toContain('3,7,11,15');
});

test('a search that its budget ends while it deepens has passed', () => {
  const output = npmRun(PROJECT, ['explore', scenario(COUNTS, STOPS), '--budget', '5']).replace(/\s+/g, ' ');
  expect(output).toMatch(/up to \d+ preemptions.*Not tried: .*time slice/);
});
