import { expect, test } from 'vitest';
import { withTraffic } from '../../src/cli/lab/traffic.ts';
import { discover } from '../../src/kernel/registry.ts';
import { mergeRuns } from '../../src/lab/conclude/merge-runs.ts';
import { reconcluded } from '../../src/lab/conclude/reconclude.ts';
import { findLab } from '../../src/lab/find.ts';
import { planAgain } from '../../src/lab/plan/stored-request.ts';
import { renderTraffic } from '../../src/report/traffic/block.ts';
import { readResult } from '../../src/results/format/read-result.ts';
import type { LabResult } from '../../src/results/format/schema.ts';
import { chooseCases } from '../../src/simulate/traffic/choose-cases.ts';
import { recordedRun } from '../results/recorded-runs.ts';

const { traffic: _, ...measured } = recordedRun('xeon/counters');
const lab = await findLab('counters');
const registry = await discover();
const plan = planAgain(lab, registry, measured);
const { signal } = new AbortController();
const record = await withTraffic<LabResult>(measured, { plan }, signal);

test('one word is drawn with fetch-add, beside the shards', () => {
  expect(record.traffic?.diagrams.map(({ name }) => name)).toEqual(['fetch-add', 'striped', 'per-thread']);
  const block = renderTraffic(record);
  expect(block).toHaveProperty(
    'text',
    expect.stringMatching(/aria-label="fetch-add: 8 additions .* transfers of count/),
  );
  expect(JSON.stringify([block, record.traffic]).length).toBeLessThan(100_000);
});

test('the counts survive the result file, a series and new conclusions', async () => {
  const stored = readResult(JSON.stringify(record));
  const { traffic } = await reconcluded(mergeRuns([stored, stored]));
  expect(traffic).toEqual(JSON.parse(JSON.stringify(record.traffic)));
});

test('a CAS loop of the user is drawn like any other counter', () => {
  const request = { ...measured.request!, choice: { ...measured.request!.choice, mine: ['cas-backoff', 'locked'] } };
  const { drawn } = chooseCases({ ...lab.traffic!, diagrams: [] }, plan, { ...measured, request });
  expect(drawn.map(({ name }) => name)).toEqual(['cas-backoff', 'locked']);
});

test('a result without counts has no diagrams', () => {
  expect(renderTraffic(measured)).toBe(false);
});

test('an interrupt during the simulation leaves the result as measured', async () => {
  const stop = new AbortController();
  const pending = withTraffic<LabResult>(measured, { plan }, stop.signal);
  setImmediate(() => stop.abort());
  expect(await pending).toEqual(measured);
});

test('an algorithm that cannot be simulated is listed once, and the others are counted', async () => {
  const broken = planAgain(lab, registry, measured);
  for (const cell of broken.cells.filter(({ subject }) => subject.spec.name === 'striped'))
    Object.assign(cell, { subject: { ...cell.subject, path: `${cell.subject.path}.deleted` } });
  const partial = await withTraffic<LabResult>(measured, { plan: broken }, signal);
  expect(partial.cells).toBe(measured.cells);
  expect(partial.notMeasured.slice(measured.notMeasured.length)).toMatchObject([
    { what: 'Cache-line transfers of striped' },
  ]);
  expect(JSON.stringify(partial.notMeasured)).not.toContain('.deleted');
  expect(partial.traffic?.diagrams.map(({ name }) => name)).toEqual(['fetch-add', 'per-thread']);
});
