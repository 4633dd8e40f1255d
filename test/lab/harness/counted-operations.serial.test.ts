/** On real threads, a trial's operations are those that took place: an item or an episode counts once. */
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { discover } from '../../../src/kernel/registry.ts';
import { OpenCell } from '../../../src/lab/harness/cell.ts';
import { measured } from '../../../src/lab/measure/measured.ts';
import { TIMEOUT_MS } from '../../timeout.ts';
import arrivals from './fixtures/arrivals.ts';

const registry = await discover();

test.for([
  { name: 'spsc-cached', scenarioName: 'throughput', threads: 2 },
  { name: 'parking', scenarioName: 'episodes', threads: 2 },
  { name: 'fetch-add', scenarioName: 'add', threads: 1 },
  { name: 'futex', scenarioName: 'contended', threads: 1 },
])('$name in the scenario $scenarioName', async ({ name, scenarioName, threads }) => {
  const subject = registry.subjects.find(({ spec }) => spec.name === name)!;
  const scenario = registry.scenarios.find(
    ({ spec }) => spec.kind === subject.spec.kind && spec.name === scenarioName,
  )!;
  const defaults = Object.entries(scenario.spec.params).map(([key, param]) => [key, param.default]);
  const params = { ...Object.fromEntries(defaults), threads };
  const cell = new OpenCell({ subject, scenario, params, cpus: Array(threads).fill(null), kernel: null }, TIMEOUT_MS);
  onTestFinished(async () => void (await cell.close()));

  // On a busy machine, a trial may end before a thread has done anything.
  for (let trialsWithOps = 0; trialsWithOps < 2; ) {
    const beforeNs = process.hrtime.bigint();
    const trial = measured(await cell.trial(5), 0, 0);
    expect(scenario.spec.violations(trial.threads, params, subject.spec)).toEqual([]);
    expect(trial.ops).toBe(trial.threads[0].items);
    expect(trial.startNs).toBeGreaterThanOrEqual(beforeNs);
    expect(trial.startNs + BigInt(trial.durationNs)).toBeLessThanOrEqual(process.hrtime.bigint());
    if (trial.ops > 0) trialsWithOps++;
  }
});

function openThreeThreads(): OpenCell {
  const [subject] = registry.ofKind('lock');
  const scenario = { path: join(import.meta.dirname, 'fixtures/arrivals.ts'), spec: arrivals };
  const cell = new OpenCell(
    { subject, scenario, params: { threads: 3 }, cpus: [null, null, null], kernel: null },
    TIMEOUT_MS,
  );
  onTestFinished(async () => void (await cell.close()));
  return cell;
}

test('threads are told the speed of the previous trial, which sets their sampling interval', async () => {
  const cell = openThreeThreads();
  const previous = await cell.trial(1);
  const longestNs = Math.max(1, ...previous.map(({ times }) => Number(times.endNs - times.startNs)));
  const [{ sum: opsPerMs }] = await cell.trial(1);
  expect(opsPerMs).toBe(Math.round((1e6 * measured(previous, 0, 0).ops) / longestNs));
});

test('no thread begins before all are at the start line, and each trial counts from 0', async () => {
  const cell = openThreeThreads();
  for (let trial = 0; trial < 3; trial++) {
    const threads = await cell.trial(1);
    expect(threads.map(({ ops }) => ops)).toEqual([3, 3, 3]);
    expect(threads.map(({ items }) => items).sort()).toEqual([0, 1, 2]);
  }
});
