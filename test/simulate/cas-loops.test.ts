import { expect, test } from 'vitest';
import lab from '../../labs/counters/lab.ts';
import { concluded } from '../../src/lab/conclude/concluded.ts';
import { shownSummaries } from '../../src/report/charts/shown-summaries.ts';
import { renderTable } from '../../src/report/terminal/table.ts';
import { isRankable } from '../../src/results/caveats/ranking-rule.ts';
import { readResult } from '../../src/results/format/read-result.ts';
import type { LabResult } from '../../src/results/format/schema.ts';
import { subjects } from '../labs/invented-runs.ts';
import { recordedRun } from '../results/recorded-runs.ts';

const real = recordedRun('xeon/counters');
const cells = real.cells.map((cell) => ({ ...cell, simulated: true }));
const simulatedIn = (schemaVersion: string) => readResult(JSON.stringify({ ...real, schemaVersion, cells }));
const simulated = simulatedIn('2.1');
const conclusions = (record: LabResult): string => JSON.stringify(concluded(lab, record, subjects).overview);
const CONTENDED_LOOP = /cas-(loop|backoff)\/wasm\/2/;

test('only a simulation of an old release concludes nothing about contended CAS loops', () => {
  expect(conclusions(simulatedIn('2.2'))).toMatch(CONTENDED_LOOP);
  expect(conclusions(real)).toMatch(CONTENDED_LOOP);
  expect(conclusions(simulated)).not.toMatch(CONTENDED_LOOP);
});

test('in an old simulation, a CAS loop has a time only with one thread', () => {
  const summary = shownSummaries(simulated).find(({ section }) => section.id === 'one-word')!;
  const table = renderTable(summary, { columns: 100, colour: false });
  expect(table).toMatch(/cas-loop +[\d.]+\sns +not modelled/);
  expect(table).toMatch(/fetch-add +[\d.]+\sns +[\d.]+\sns/);
});

test('the loop of a simulated stack fails, so it is ranked', () => {
  const record = recordedRun('xeon-4s.structures');
  const cell = record.cells.find(({ subject, threads }) => subject === 'treiber' && threads === 4)!;
  expect(cell.trials[0].perThread[0].failedTries).toBeGreaterThan(0);
  expect(isRankable(cell, record)).toBe(true);
});
