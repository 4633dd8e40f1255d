/** What a run says once, early, or only about some of a user's rows. The trials are invented. */
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { printEvidence, printMachine, screenOf } from '../../../src/cli/lab/print.ts';
import type { Output } from '../../../src/cli/terminal/output.ts';
import { OpenCell } from '../../../src/lab/harness/cell.ts';
import { shownSummaries } from '../../../src/report/charts/shown-summaries.ts';
import { concludedFrom, plannedFor, sentences } from '../invented-experiments.ts';

const planned = await plannedFor([join(import.meta.dirname, 'missed-event.mjs'), '--threads', '2']);
const run = (shares: number[], busy: number = 1) =>
  concludedFrom(planned, (name) => ({ a: { ns: 1000 }, b: { ns: 2000, shares, busy: () => busy } })[name] ?? 1);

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

test('an ignored parameter is named before the run, and not again', () => {
  const lines: string[] = [];
  const output = { columns: 200, line: (text: string = '') => void lines.push(text) } as Output;
  const mentions = (): number => lines.filter((line) => line.includes('params.mode')).length;
  printMachine(output, planned, { seconds: 1 });
  expect(mentions()).toBe(1);
  const record = run([0.5, 0.5]);
  printEvidence(output, record, screenOf(planned.lab, record, { ...planned.request, verbose: false }));
  expect(mentions()).toBe(1);
});

test('a row gets a warning if it keeps background threads busy without awaiting them', () => {
  const warned = (backgroundCpus: number[], busy: number): unknown => {
    const cells = run([0.5, 0.5], busy).cells.map((cell) => {
      const shares = cell.subject === 'b' ? backgroundCpus : [0.2];
      return {
        ...cell,
        trials: cell.trials.map((trial, at) => ({
          ...trial,
          slices: 13,
          rivalNs: shares[at % shares.length] * trial.durationNs,
        })),
      };
    });
    return planned.lab.warnings?.(cells, 2).find(({ code }) => code === 'scenario/background-work')?.evidence.subjects;
  };
  expect([warned([0.48], 1), warned([0.31], 1), warned([0.9], 0.3)]).toEqual([['b'], undefined, undefined]);
  expect(warned([0.48, 0.14, 0.61, 0.14, 0.59, 0.48], 1)).toBeUndefined();
});

test('a row that hangs in once() is told to use on()', async () => {
  const [{ subject, scenario, params }] = planned.plan.cells;
  const cell = new OpenCell({ subject, scenario, params, cpus: [null, null], kernel: null }, 200);
  await expect(cell.trial(1).finally(() => cell.close())).rejects.toThrow(/hanging.* on\(\)/);
});
