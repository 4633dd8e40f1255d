import { join } from 'node:path';
import { expect, test } from 'vitest';
import { check } from '../../src/check/js/index.ts';
import { SETTINGS } from '../../src/lab/plan/settings.ts';
import { readEvidence } from '../../src/machine/threads/evidence.ts';
import { temporaryFolder } from '../temporary-folder.ts';
import { measureRows } from './scenarios/measure-rows.ts';

function save(text: string) {
  return join(temporaryFolder({ 'mine.ts': text }), 'mine.ts');
}

test('a function that throws ends only its row', async () => {
  const file = save(`import { barrier } from 'crosscore';
    export const steps = { setup: ({ threads }: { threads: number }) => barrier(threads), threads: [(step) => step.wait()] };
    export const broken = { setup: () => 0, threads: [() => 1, () => 2, () => { throw new Error('bad state'); }] };`);
  const { broken, steps } = await measureRows(file, '--threads', '3', '--section', 'calls');
  expect(broken.error).toMatch(/Thread 2 .*bad state \(mine\.ts:3\)/);
  expect([steps.error, steps.trials.length]).toEqual([null, 1]);
});

test.for([
  ['many consumers', '([a]) => a.push(1), ([a]) => a.pop()'],
  ['many producers', '([a]) => a.pop(), ([a]) => a.push(1)'],
  ['async consumers', '([a]) => a.pushAsync(1), ([a]) => a.popAsync()'],
  ['a pipeline', '([a]) => a.push(1), ([a, b]) => b.push(a.pop()), ([, b]) => b.pop()'],
  ['a server and its clients', '([a, b]) => b.push(a.pop()), ([a, b]) => (a.push(1), b.pop())'],
])('eight threads that wait for each other all end: %s', async ([, functions]) => {
  const file = save(`import { ring } from 'crosscore';
    const queue = () => ring({ capacity: 2, producers: 8, consumers: 8 });
    export const row = { setup: () => [queue(), queue()], threads: [${functions}] };`);
  const { row } = await measureRows(file, '--threads', '8', '--section', 'calls');
  expect([row.error, row.trials.length]).toEqual([null, 1]);
});

test('long calls get fewer slices, and each is counted once', async () => {
  const file = save(`const setup = () => new Int32Array(new SharedArrayBuffer(4));
    export const slow = { setup, threads: [(word) => Atomics.wait(word, 0, 0, 10)] }, other = slow;`);
  const [{ slices, ops, durationNs }] = (await measureRows(file, '--threads', '1', '--section', 'calls')).slow.trials;
  expect(slices).toBeLessThan(13);
  expect(ops).toBeGreaterThan(0);
  expect(ops).toBeLessThanOrEqual(durationNs / 9e6);
});

test('the threads of the garbage collector are no disturbance to a function that allocates', async ({ skip }) => {
  skip(readEvidence().runDelayNs === null, 'this system does not count run-queue delay');
  const file = save(`const kept = new Array(200_000);
    let calls = 0;
    export const row = { setup: () => 0, threads: [() => (kept[calls++ % kept.length] = [{ calls }])] };`);
  const [{ threads, durationNs }] = (await measureRows(file, '--threads', '2', '--section', 'calls')).row.trials;
  for (const { loss: { lostNs = Number.NaN, rivalNs = 0 } = {}, times } of threads) {
    expect(rivalNs).toBeGreaterThan(0);
    const offCpuNs = Math.max(durationNs, (1e6 * SETTINGS.quick.trialMs) / 2) - Number(times.cpuNs);
    const explainedNs = Math.min(Number(times.runDelayNs), rivalNs);
    expect(lostNs).toBeLessThanOrEqual(Math.max(0, offCpuNs - explainedNs));
  }
});

const counter = (add: string) =>
  save(`export default { kind: 'counter', create: () => new Int32Array(new SharedArrayBuffer(4)),
    open: (word) => ({ add: (amount) => ${add}, read: () => Atomics.load(word, 0) }) };`);

test.for([
  ['Atomics.add(word, 0, amount)', true],
  ['Atomics.add(word, 0, 2)', false],
] as const)('the lab verifies a counter with %s', async ([add, isRight]) => {
  const { mine } = await measureRows('counters', counter(add), '--section', 'uncontended');
  expect([mine.error, mine.violations.size === 0]).toEqual([null, isRight]);
});

test('the model checker finds a lost addition', async () => {
  await check(counter('Atomics.add(word, 0, amount)'));
  await expect(check(counter('Atomics.store(word, 0, Atomics.load(word, 0) + amount)'))).rejects.toThrow(
    /read\(\) returns 1/,
  );
});

test.for([
  [
    'rwlocks',
    'rwlock',
    'readLock: () => lock.readGuard(), writeLock: () => lock.writeGuard(), readUnlock: now, writeUnlock: now',
  ],
  [
    'rwlocks',
    'rwlock',
    'readLock: () => lock.readGuardAsync(), writeLock: () => lock.writeGuardAsync(), readUnlock: now, writeUnlock: now',
  ],
  ['locks', 'lock', 'lock: () => lock.writeGuardAsync(), unlock: (guard) => void setImmediate(now, guard)'],
])('%s measures a %s with %s', async ([lab, kind, methods]) => {
  const file = save(`import { open, rwlock } from 'crosscore';
    const now = (guard) => guard.release();
    export default { kind: '${kind}', create: () => rwlock(), open(shared) { const lock = open(shared); return { ${methods} }; } };`);
  const runs = await measureRows(lab, file, '--param', 'threads=2', '--subjects', 'mine');
  expect(Object.values(runs).map(({ error, violations, trials }) => [error, violations.size, trials.length])).toEqual(
    Array(2).fill([null, 0, 1]),
  );
});

test.for(['', 'async '])('a writer whom %sreaders never let in waits for the whole trial', async (modifier) => {
  // The readers ask again at once, so the writer sees them pause only after the trial.
  const file =
    save(`export default { kind: 'rwlock', create: () => new Int32Array(new SharedArrayBuffer(12)), open: (words) => ({
    ${modifier}readLock() { for (let n; (n = Atomics.load(words, 0)) < 0 || Atomics.compareExchange(words, 0, n, n + 1) !== n; ); Atomics.add(words, 1, 1); },
    readUnlock() { Atomics.sub(words, 0, 1); },
    ${modifier}writeLock() {
      for (let reads = -1; reads !== (reads = Atomics.load(words, 1)); ) Atomics.wait(words, 2, 0, 200);
      while (Atomics.compareExchange(words, 0, 0, -1) !== 0);
    },
    writeUnlock() { Atomics.store(words, 0, 0); },
  }) };`);
  const { mine, ...others } = await measureRows('rwlocks', file, '--section', 'costs');
  expect([mine, ...Object.values(others)].map(({ error, violations }) => [error, violations.size])).toEqual(
    Array(2).fill([null, 0]),
  );
  expect(
    mine.cell.scenario.spec.figures?.(mine.trials[0].threads, mine.cell.params, mine.cell.subject.spec),
  ).toMatchObject({
    waitCutShort: 1,
  });
});

test('a setup whose parameter is no option keeps working, as do keys of the scenario’s own', async () => {
  const file = save(`import { ring } from 'crosscore';
    export const sized = { setup: (bytes = 8) => new Int32Array(new SharedArrayBuffer(bytes)), threads: [(words) => Atomics.load(words, 1)] };
    export const factory = { setup: ring, threads: [(queue) => queue.capacity], items: [1], params: { mode: 'fast' } };`);
  const { sized, factory } = await measureRows(file, '--threads', '1');
  expect([sized.error, factory.error]).toEqual([null, null]);
});

test('a wrong port and a wrong count each fail their row', async () => {
  const file = save(`export const port = { setup: () => new MessageChannel(), threads: [({ port2 }) => port2.ref()] };
    export const count = { setup: () => 0, threads: [() => {}], items: (result) => result };`);
  const { port, count } = await measureRows(file);
  expect(port.error).toMatch(/'port2' belongs to thread 1/);
  expect(count.error).toMatch(/items\(\).*found undefined/);
});

test('the model checker passes the number of functions and the first value of each parameter', async () => {
  const file = save(`export default { params: { step: [3, 5] }, items: () => 1,
    setup: ({ step, threads }) => ({ amount: step * threads, word: new Int32Array(new SharedArrayBuffer(4)) }),
    threads: Array(2).fill(({ word, amount }) => Atomics.add(word, 0, amount)),
    after({ word }) { throw new Error('sum ' + word[0]); } };`);
  await expect(check(file)).rejects.toThrow('sum 12');
});
