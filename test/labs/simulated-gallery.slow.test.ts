/** The published simulations are physically possible, and say what limits them. */

import { join } from 'node:path';
import { expect, test } from 'vitest';
import locks from '../../labs/locks/lab.ts';
import { DOUBLING } from '../../labs/suite.ts';
import { simulatedPaths } from '../../src/cli/lab/gallery.ts';
import { FLAGS, readRunRequest } from '../../src/cli/lab/request.ts';
import { readArguments } from '../../src/cli/terminal/arguments.ts';
import { judge } from '../../src/course/predict/judge.ts';
import { discover, PROJECT } from '../../src/kernel/registry.ts';
import { Findings } from '../../src/lab/conclude/findings.ts';
import { reconcluded } from '../../src/lab/conclude/reconclude.ts';
import { planRun } from '../../src/lab/plan/plan.ts';
import { named } from '../../src/lab/subject-predicates.ts';
import { buildViews } from '../../src/report/page/build-views.ts';
import { headlineCurves } from '../../src/report/page/headline-table.ts';
import { renderMethod } from '../../src/report/page/method.ts';
import { loadView } from '../../src/report/page/view-folder.ts';
import { findDoubts } from '../../src/results/caveats/doubts.ts';
import { MODEL_ERROR_SENTENCE, simulationNotice } from '../../src/results/caveats/model-error.ts';
import { TOO_LONG_TO_SIMULATE } from '../../src/results/caveats/not-measured.ts';
import { readResults } from '../../src/results/format/read-result.ts';
import { readResultFile } from '../../src/results/format/result-file.ts';
import type { LabResult } from '../../src/results/format/schema.ts';
import { timeText } from '../../src/results/text/caption.ts';
import { sectionAnswers } from '../../src/results/text/finding-text.ts';
import { placementSentence, smtCaveat } from '../../src/results/text/placement-span.ts';
import { summarize } from '../../src/results/values/summary.ts';
import { labsAtOneDistance } from '../../src/results/values/trials-at-distance.ts';
import { recordedRun } from '../results/recorded-runs.ts';
import { subjects } from './invented-runs.ts';

const runsIn = (path: string) => labsAtOneDistance(readResults(readResultFile(join(PROJECT, path))).runs);
const runOf = (machine: string, file: string, name = file) => recordedRun(`${machine}.${file}`, name);
const takeaways = (record: LabResult) =>
  record.sections.flatMap((section) => sectionAnswers(record, section)).join(' ');

async function viewOf(record: LabResult, name: string) {
  const summary = summarize(record).find(({ section }) => section.views.includes(name))!;
  return (await loadView(name)).build(record, summary.section, summary);
}

test.each(simulatedPaths())('in %s, no thread runs or stalls for longer than its trial', (path) => {
  for (const { id, trials, threads, pairs, lines = [] } of runsIn(path).flatMap(({ cells }) => cells)) {
    const [durationNs, ops] = (['durationNs', 'ops'] as const).map((key) =>
      trials.reduce((sum, one) => sum + one[key], 0),
    );
    const stalledNs = ops * lines.reduce((sum, { ns }) => sum + ns, 0);
    for (const trial of trials)
      expect(Math.max(...trial.perThread.map(({ cpuNs }) => cpuNs!)) / trial.durationNs, id).toBeLessThan(1.01);
    expect(stalledNs / (threads * durationNs), id).toBeLessThan(1.01);
    if (pairs) expect(lines, id).toEqual([]);
  }
});

test.each(simulatedPaths())('in %s, no view names a backend or draws a timeline', async (path) => {
  for (const record of runsIn(path))
    for (const summary of summarize(record))
      for (const { id, result } of await buildViews(record, summary))
        expect(JSON.stringify(result), id).not.toMatch(/WebAssembly|since the first trial/);
});

test('a serial time of one clock read gives no Amdahl ceiling', async () => {
  const { chart } = await viewOf(runOf('xeon-2s', 'suite', 'speedup'), 'scaling');
  expect(chart?.data.datasets.at(-1)?.label).toBe('ideal');
});

test('cases that short trials distort are marked', () => {
  const codes = (record: LabResult) => record.cells.flatMap((cell) => findDoubts(cell, record).map(({ code }) => code));
  const speedup = runOf('xeon-2s', 'suite', 'speedup');
  expect(codes(speedup)).toContain('simulation/overlap');
  expect(codes(runOf('xeon-4s', 'counters'))).toEqual(['simulation/few-operations']);
  expect(codes(runOf('xeon-4s', 'suite', 'locks'))).toEqual([]);
  expect(simulationNotice([speedup])).toMatch(/across sockets.*Short trials can distort \d+ of.*median trial/);
  expect(simulationNotice([runOf('desktop', 'suite', 'locks')])).toBe(MODEL_ERROR_SENTENCE);
});

test('one or two acquisitions per thread say nothing about fairness', async () => {
  const record = runOf('laptop', 'suite', 'locks');
  const crowded = { ...record, sections: record.sections.filter(({ id }) => id === 'crowded') };
  expect((await viewOf(crowded, 'fairness')).sentence).toContain('leaves out ticket: the trials were too short');
  expect((await viewOf(runOf('xeon-2s', 'suite', 'locks'), 'fairness')).sentence).toContain('short-term fairness');
});

test('a simulated lock curve shows how often the lock changes hands, and its slide states the model’s error', async () => {
  const record = await reconcluded(runsIn('reports/gallery/laptop.simulated/locks.json.gz')[0]);
  const [{ heads, rows }] = record.overview.tables;
  const shareOf = (lock: string) => rows.find(({ name }) => name === lock)?.figures[heads.indexOf('changes hands')];
  expect(shareOf('adaptive')?.estimate).toBeLessThan(0.1);
  expect(shareOf('mcs')?.estimate).toBeGreaterThan(0.9);
  expect(headlineCurves(record)?.origin).toContain(MODEL_ERROR_SENTENCE);
});

test('a simulated speedup beyond the number of cores is explained', async () => {
  const { overview } = await reconcluded(runsIn('reports/gallery/laptop.simulated/speedup.json.gz')[0]);
  expect(overview.tables.find(({ title }) => title.startsWith('Equal units'))?.notes.join()).toContain('SMT siblings');
});

test('simulated handoffs come with their error', async () => {
  const { sentence } = await viewOf(runOf('xeon-2s', 'suite', 'locks'), 'handoffs');
  expect(sentence).toContain('Simulated handoffs typically differ');
});

test('a sweep that reaches another socket says so, also of its fit', async () => {
  const placementOf = (record: LabResult) =>
    placementSentence(
      summarize(record)[0].rows.map(({ cell }) => cell),
      record,
    );
  const stacks = runOf('xeon-4s', 'structures');
  expect(placementOf(stacks)).toBe('Placement: 2, 4 and 8 threads use 1 socket; 16 threads use 2 sockets.');
  expect((await viewOf(stacks, 'scaling')).sentence).toMatch(
    /by up to [\d.]+ %. These cases use from 1 socket to 2 sockets/,
  );
  expect(placementOf(runOf('desktop', 'suite', 'counters'))).toMatch(/32 threads use 16 cores \(SMT\) and 2 L3 caches/);
  expect(placementOf(runOf('xeon-4s', 'numa'))).toBe('');
  const barriers = runOf('xeon-4s', 'barriers');
  expect(smtCaveat(barriers.cells, barriers)).toContain('SMT slows neither');
  expect(smtCaveat(stacks.cells, stacks)).toBe('');
});

test('no fitted share exceeds 100 %', async () => {
  const { sentence, table } = await viewOf(runOf('xeon-4s', 'locks'), 'scaling');
  expect(`${sentence} ${table?.rows}`).not.toMatch(/(?<![.\d])\d{3}\s%/);
});

test('a fit that misses the measurements is left out', async () => {
  const { table } = await viewOf(runOf('xeon-4s', 'structures'), 'scaling');
  expect(table?.rows.find(([name]) => name === 'stack-futex')?.at(-1)).toBe('–');
});

test('the read/write ratio reports starvation, and only where a thread starves', () => {
  const record = runOf('xeon-4s', 'rwlocks');
  expect(takeaways(record)).toMatch(
    /starvation in 2 cases. With left-right \(50.% reads\).* 94(\.0)?.% of the threads/,
  );
  expect(takeaways(recordedRun('rwlocks'))).not.toContain('starvation');
});

test('a time per operation of many threads is not presented as a latency', () => {
  const record = runOf('xeon-4s', 'rwlocks');
  expect(renderMethod(record).text).toContain('divided by the operations of all threads together');
  expect(timeText(record.cells)).toMatch(/^elapsed time per/);
  expect(timeText(record.cells.filter(({ threads }) => threads === 1))).toMatch(/^time per/);
  const singleReader = runOf('xeon-4s', 'counters').cells.filter(({ metric }) => metric.ops === 'reads');
  expect(singleReader).not.toEqual([]);
  expect(timeText(singleReader)).toMatch(/^time per/);
  expect(timeText(runOf('xeon-4s', 'barriers').cells)).toMatch(/^time per/);
  expect(timeText(runOf('xeon-2s', 'suite', 'latency').cells)).toMatch(/^time per/);
});

test('sections say what makes their comparison unequal or void', () => {
  expect(takeaways(runOf('xeon-4s', 'rwlocks'))).toMatch(/left-right in simulation began at most 1 write/);
  expect(takeaways(runOf('xeon-2s', 'suite', 'numa'))).toContain('does not model memory bandwidth');
});

test('a case that takes too long to simulate is not blamed on --quick', () => {
  const record = runOf('laptop', 'suite', 'locks');
  const { id: what } = record.cells.find(({ subject, threads }) => subject === 'ticket' && threads === 64)!;
  const abandoned = {
    ...record,
    cells: record.cells.filter(({ id }) => id !== what),
    sections: record.sections.map((section) => ({ ...section, cells: section.cells.filter((id) => id !== what) })),
    notMeasured: [{ what, reason: TOO_LONG_TO_SIMULATE }],
  };
  const crowded = { rows: { section: 'crowded', subjects: named('ticket') }, than: { threads: 'same-cpus' } } as const;
  expect(judge(new Findings(abandoned, subjects), crowded, 'slower').needs).toContain('takes too long to simulate');
});

test('a quick simulation plans the cases of the suite, and offers a queue lock for many threads', async () => {
  const suite = runsIn('reports/gallery/xeon-2s.simulated/suite.json.gz');
  const { command, cells } = suite.find(({ lab }) => lab.name === 'locks')!;
  const request = await readRunRequest(locks, readArguments(command.split(' ').slice(4), FLAGS));
  const plan = planRun(locks, await discover(), request.host.topology, { ...request.choice, doubling: DOUBLING.locks });
  expect(plan.cells.map(({ id }) => id).sort()).toEqual(cells.map(({ id }) => id).sort());
  expect(plan.cells.map(({ id }) => id).join()).toContain('/mcs/wasm/88/');
});
