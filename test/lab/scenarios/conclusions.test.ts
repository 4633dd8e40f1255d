/** What a run says about a user's scenarios, from invented trials. */

import { join } from 'node:path';
import { expect, test } from 'vitest';
import { withFunctionCases } from '../../../src/compare/shared/runs/function-cases.ts';
import { compareVersions } from '../../../src/compare/versions/compare-versions.ts';
import { Warmup } from '../../../src/lab/measure/warm-up.ts';
import { warmupPlan } from '../../../src/lab/plan/warm-up-plan.ts';
import { shownSummaries } from '../../../src/report/charts/shown-summaries.ts';
import type { LabResult } from '../../../src/results/format/schema.ts';
import { screenFindings } from '../../../src/results/text/finding-text.ts';
import { withFigures } from '../../labs/invented-runs.ts';
import { temporaryFolder } from '../../temporary-folder.ts';
import { concludedFrom, plannedFor } from '../invented-experiments.ts';

const save = (text: string) => join(temporaryFolder({ 'rows.js': text }), 'rows.js');
const warned = ({ warnings }: LabResult, code: string) =>
  warnings.filter((warning) => warning.code === `scenario/${code}`).map(({ evidence }) => evidence);
const findings = ({ overview, cells }: LabResult) =>
  screenFindings(overview).map(({ figure }) => [
    ...figure.cells.map((id) => cells.find((cell) => cell.id === id)?.subject),
    Number(figure.estimate.toPrecision(2)),
  ]);

test('each function has its own rate on the screen, on the page and in comparisons', async () => {
  const file = save(`const setup = () => 0, write = () => 1, read = () => 2;
    export const a = { setup, threads: [write, read] }, b = { ...a };`);
  const planned = await plannedFor([file, '--threads', '3']);
  /** The calls per microsecond of each thread. */
  const run = (rates: Record<string, number[]>) =>
    concludedFrom(planned, (name) => (name in rates ? { ns: 1000, shares: rates[name] } : 1));
  const compared = (...records: LabResult[]) => {
    const sides = records.map((record, at) => ({
      from: `side ${at}`,
      runs: [{ path: '', sha256: '', record: { ...record, runId: `run ${at}` } }],
    }));
    return compareVersions(withFunctionCases(sides));
  };

  const before = run({ a: [2, 4, 4], b: [6, 2, 2] });
  expect(findings(before)).toEqual([
    ['a', 'b', 2],
    ['b', 'a', 3],
  ]);
  expect(before.overview?.tables).toHaveLength(2);
  const rates = shownSummaries(before).map(({ rows }) => rows.map(({ median }) => Math.round(Number(median) / 1e6)));
  expect(rates).toEqual([
    [8, 4],
    [2, 6],
  ]);

  const older = { ...before, cells: before.cells.map(({ functions: _, ...cell }) => cell) };
  for (const baseline of [before, older]) {
    const { tables, means } = compared(baseline, run({ a: [0.2, 4, 4], b: [6, 2, 2] }));
    const ratios = tables.map(({ rows }) => rows.map(({ against }) => Number(against[0].ratio.estimate.toFixed(2))));
    expect([ratios, means.cases]).toEqual([
      [
        [1, 1],
        [0.1, 1],
      ],
      4,
    ]);
  }

  const byMethod = (method: number) => ({ ...before, config: { ...before.config, method } });
  const isDoubted = (method: number) =>
    compared(byMethod(method), byMethod(4)).tables[0].rows[0].against[0].hasOtherScenario;
  expect([isDoubted(3), isDoubted(4)]).toEqual([true, undefined]);

  expect(warned(run({ a: [0.001, 4, 2], b: [1, 4, 0.1] }), 'starvation')).toMatchObject([
    { subject: 'b', functionIndex: 1 },
  ]);
  expect(warned(run({ a: [1e-8, 4, 4], b: [1, 4, 4] }), 'starvation')).toMatchObject([
    { subject: 'a', functionIndex: 0, minCalls: 1 },
  ]);
});

test('rows are compared at equal values, and dead code is compared with nothing', async () => {
  const file = save(`export const a = { params: { bytes: [1], share: [0.5] }, setup: () => 0, threads: [() => 1] };
    export const b = { ...a, params: undefined }, idle = a;`);
  const planned = await plannedFor([file, '--param', 'bytes=256,4KiB', '--threads', '1']);
  const run = (times: (bytes: number) => Record<string, number>) =>
    concludedFrom(planned, (name, { params }) => times(params.bytes)[name] ?? 1);

  const record = run((bytes) => ({ a: bytes, b: 3 * bytes }));
  expect(record.cells.filter(({ subject }) => subject === 'b').map(({ params }) => params)).toEqual([
    { bytes: 256, share: 0.5, threads: 1 },
    { bytes: 4096, share: 0.5, threads: 1 },
  ]);
  expect(findings(record)[0]).toEqual(['a', 'b', 3]);
  expect(record.overview?.tables[0].rows.at(-1)).toMatchObject({ name: 'idle', size: 0 });
  expect(new Set(findings(run((bytes) => ({ a: bytes }))).flatMap((finding) => finding.slice(0, -1)))).toEqual(
    new Set(['a']),
  );
  const batches = (length: number) => {
    const batched = withFigures(record, ({ subject }) => ({ resultLengths: subject === 'b' ? length : 1 }));
    return { ...batched, warnings: [...(planned.lab.warnings?.(batched.cells) ?? [])] };
  };
  expect([1, 64].map((length) => warned(batches(length), 'unequal-batches'))).toEqual([[], [{ subject: 'b' }]]);
  // A steady speed does not end the pilot of slow calls, which V8 has yet to optimize.
  const pilotTrials = (ms: number, calls: number, coldMs?: number) => {
    const pilot = new Warmup({ ...warmupPlan(planned.settings, planned.plan.cells[0]), pilotMs: 0 }, coldMs);
    let trials = 0;
    for (; !pilot.isOver; trials++) pilot.add(ms, 1, calls);
    return trials;
  };
  expect([pilotTrials(5, 1e6), pilotTrials(5, 1000), pilotTrials(50, 1e6)]).toEqual([22, 100, 16]);
  expect([pilotTrials(5, 1000, 50), pilotTrials(5, 1000, 150)]).toEqual([22, 100]);
  // Work that grows with a parameter has not been removed.
  expect(
    warned(
      run((bytes) => ({ a: 50, b: 50, idle: bytes / 256 })),
      'empty-function',
    ),
  ).toEqual([]);
});
