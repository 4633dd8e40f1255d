/** The published simulations are physically possible, and say what limits them. */
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { simulatedPaths } from '../../src/cli/lab/gallery.ts';
import { PROJECT } from '../../src/kernel/registry.ts';
import { loadView } from '../../src/report/page/view-folder.ts';
import { findDoubts } from '../../src/results/doubts.ts';
import { readResults } from '../../src/results/format/read-result.ts';
import { readResultFile } from '../../src/results/format/result-file.ts';
import type { LabResult } from '../../src/results/format/schema.ts';
import { MODEL_ERROR_SENTENCE, simulationNotice } from '../../src/results/model-error.ts';
import { summarize } from '../../src/results/summary.ts';
import { takeawaysOf } from '../../src/results/words.ts';

const runsIn = (path: string) => readResults(readResultFile(join(PROJECT, path))).runs;
const runOf = (machine: string, file: string, name = file) =>
  runsIn(`reports/gallery/${machine}.simulated/${file}.json.gz`).find(({ lab }) => lab.name === name)!;
const takeaways = (record: LabResult) => record.sections.flatMap((section) => takeawaysOf(record, section)).join(' ');

async function viewOf(record: LabResult, name: string) {
  const summary = summarize(record).find(({ section }) => section.views.includes(name))!;
  return (await loadView(name)).build(record, summary.section, summary);
}

test.each(simulatedPaths())('in %s, no thread runs or stalls for longer than its trial', (path) => {
  for (const { id, trials, threads, pairs, lines = [] } of runsIn(path).flatMap(({ cells }) => cells)) {
    const { durationNs, ops, perThread } = trials.at(-1)!;
    const stalledNs = ops * lines.reduce((sum, { ns }) => sum + ns, 0);
    expect(Math.max(...perThread.map(({ cpuNs }) => cpuNs!)) / durationNs, id).toBeLessThan(1.01);
    expect(stalledNs / (threads * durationNs), id).toBeLessThan(1.01);
    if (pairs) expect(lines, id).toEqual([]);
  }
});

test('cases that short trials distort are marked, and have no fairness index', async () => {
  const record = runOf('xeon-2s', 'suite', 'locks');
  const cell = record.cells.find(({ subject, threads }) => subject === 'tas' && threads === 88)!;
  expect(findDoubts(cell, record)).toMatchObject([{ code: 'simulation/overlap' }]);
  expect(simulationNotice([record])).toMatch(/sockets are barely validated. Short trials can distort \d+ of/);
  expect(simulationNotice([runOf('desktop', 'suite', 'locks')])).toBe(MODEL_ERROR_SENTENCE);
  const { sentence, table } = await viewOf(record, 'fairness');
  expect(sentence).toMatch(/^The cases shown are fair.*too short to show fairness/);
  expect(table?.rows.map(([name]) => name)).toEqual(['ticket']);
});

test('no fitted share exceeds 100 %', async () => {
  const { sentence, table } = await viewOf(runOf('xeon-4s', 'locks'), 'scaling');
  expect(`${sentence} ${table?.rows}`).not.toMatch(/(?<![.\d])\d{3}\s%/);
});

test('sections say what makes their comparison unequal or void', () => {
  expect(takeaways(runOf('xeon-4s', 'rwlocks'))).toMatch(/a write completed only every .* with left-right/);
  expect(takeaways(runOf('xeon-4s', 'barriers'))).toContain('include the benchmark’s own check');
  expect(takeaways(runOf('xeon-2s', 'suite', 'numa'))).toContain('does not model memory bandwidth');
});

test('a case that takes too long to simulate is not blamed on --quick', () => {
  const { claims } = runOf('laptop', 'suite', 'locks');
  expect(claims.find(({ id }) => id === 'spinning-queues-collapse')?.needs).toContain('takes too long to simulate');
});
