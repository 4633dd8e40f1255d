/** What a run says once, early, or only about some of a user's rows. The trials are invented. */
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { expectedDuration } from '../../../src/cli/lab/expected-duration.ts';
import { printEvidence, printMachine, printResult, screenOf } from '../../../src/cli/lab/print.ts';
import type { Saved } from '../../../src/cli/lab/save.ts';
import type { Output } from '../../../src/cli/terminal/output.ts';
import { Progress } from '../../../src/cli/terminal/progress.ts';
import { concluded } from '../../../src/lab/conclude/concluded.ts';
import { OpenCell } from '../../../src/lab/harness/cell.ts';
import { shownSummaries } from '../../../src/report/charts/shown-summaries.ts';
import { concludedFrom, plannedFor, sentences } from '../invented-experiments.ts';

const planned = await plannedFor([join(import.meta.dirname, 'missed-event.mjs'), '--threads', '2']);
const swept = await plannedFor([join(import.meta.dirname, 'missed-event.mjs'), '--threads', '2,3,4']);
const outputTo = (lines: string[]) => ({ columns: 200, line: (text: string = '') => void lines.push(text) }) as Output;
const run = (shares: number[]) =>
  concludedFrom(planned, (name) => ({ a: { ns: 1000 }, b: { ns: 2000, shares } })[name] ?? 1);

test('functions share a table and a finding only if they keep step in every row', () => {
  const counts = [run([0.5, 0.501]), run([0.5, 0.6])].map((record) =>
    [record.overview!.tables, sentences(record), shownSummaries(record)].map(({ length }) => length),
  );
  expect(counts).toEqual([
    [1, 1, 1],
    [2, 2, 2],
  ]);
  expect(run([0.5, 0.5]).overview?.tables[0].rows.map(({ values }) => values[0])).toEqual(['500 k/s', '250 k/s']);
});

test('an interrupted run prints the usual screen and one more line', () => {
  const [whole, interrupted] = [true, false].map((complete) => {
    const lines: string[] = [];
    const record = { ...run([0.5, 0.5]), complete };
    printEvidence(outputTo(lines), record, screenOf(planned.lab, record, { ...planned.request, verbose: false }));
    return lines;
  });
  expect(interrupted).toEqual([...whole, expect.stringContaining('Interrupted')]);
});

test('an interrupted run without a recommendation has each interval in its comparison', () => {
  const noisy = { ns: 1000, noise: (block: number) => (block % 2 ? 1.4 : 1 / 1.4) };
  const measured = concludedFrom(planned, (name) => ({ a: 1000, b: noisy })[name] ?? 1);
  const record = concluded(planned.lab, { ...measured, complete: false }, []);
  const lines: string[] = [];
  printResult(outputTo(lines), record, screenOf(planned.lab, record, { ...planned.request, verbose: false }), {});
  const undecided = expect.stringMatching(/may be faster or slower than b \([\d.]+x to [\d.]+x/);
  expect([record.headline, record.overview.choice]).toEqual([undecided, undefined]);
  expect(lines.filter((line) => /95 % CI|x to /.test(line))).toEqual([sentences(record)[0]]);
});

test('an ignored parameter is named before the run, and not again', () => {
  const lines: string[] = [];
  const output = outputTo(lines);
  const mentions = (): number => lines.filter((line) => line.includes('params.mode')).length;
  printMachine(output, planned, { seconds: 1 });
  expect(mentions()).toBe(1);
  const record = run([0.5, 0.5]);
  printEvidence(output, record, screenOf(planned.lab, record, { ...planned.request, verbose: false }));
  expect(mentions()).toBe(1);
});

test.for([
  { failed: ['a'], verbose: false },
  { failed: ['a'], verbose: true },
  { failed: ['a', 'b'], verbose: false },
])('each failure is printed once: %j', ({ failed, verbose }) => {
  const measured = concludedFrom(swept, () => 1000);
  const cells = measured.cells.map((cell) =>
    failed.includes(cell.subject) ? { ...cell, trials: [], error: cell.threads === 2 ? 'EFIRST' : 'ELATER' } : cell,
  );
  const record = concluded(swept.lab, { ...measured, cells }, []);
  const lines: string[] = [];
  printResult(outputTo(lines), record, screenOf(swept.lab, record, { ...swept.request, verbose }), {} as Saved);
  expect(
    lines
      .join()
      .match(/EFIRST|ELATER/g)
      ?.sort(),
  ).toEqual(['EFIRST', 'ELATER']);
});

test('no time is announced before every case has warmed up', async () => {
  const lines: string[] = [];
  const progress = new Progress({ write: (text: string) => lines.push(text) } as never);
  onTestFinished(() => progress.end());
  printMachine(outputTo(lines), swept, await expectedDuration(swept, progress));
  progress.bar(swept.plan.cells.length - 1, 'first block', 0.2);
  progress.bar(swept.plan.cells.length, 'second block', 0.4);
  expect(lines.filter((line) => /\d (?:s|min)\b/.test(line))).toEqual([expect.stringContaining('40 %')]);
});

test('a row that hangs in once() is told to use on()', async () => {
  const [{ subject, scenario, params }] = planned.plan.cells;
  const cell = new OpenCell({ subject, scenario, params, cpus: [null, null], kernel: null }, 200);
  await expect(cell.trial(1).finally(() => cell.close())).rejects.toThrow(/hanging.* on\(\)/);
});

test('a failure quotes the braces of an error message', () => {
  const measured = run([0.5, 0.5]);
  const error = 'expected {} but got {a}';
  const cells = measured.cells.map((cell) => (cell.subject === 'a' ? { ...cell, error } : cell));
  expect(concluded(planned.lab, { ...measured, cells }, []).headline).toContain(error);
});
