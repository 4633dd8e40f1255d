/** A row that names a placement is marked unless the kernel confirmed it in every visit. */

import { expect, test } from 'vitest';
import numa from '../../labs/numa/lab.ts';
import { Collection } from '../../src/compare/collect/collection.ts';
import { cellTable, trialTable } from '../../src/compare/files/run-csv.ts';
import { compareVersions } from '../../src/compare/versions/compare-versions.ts';
import { mergeRuns } from '../../src/lab/conclude/merge-runs.ts';
import { renderTable } from '../../src/report/terminal/table.ts';
import type { LabResult } from '../../src/results/format/schema.ts';
import { upgradeRun } from '../../src/results/format/upgrade-run.ts';
import { summarize } from '../../src/results/values/summary.ts';
import { whyNoScore } from '../../src/results/values/trial-score.ts';
import { outcomesIn } from './expectation.ts';
import { HARDWARE } from './expected-hardware.ts';
import { type Script, scriptedRun } from './scripted-machine.ts';

const REMOTE = 'CPU 0 with memory of node 1';
const UNKNOWN = { node: null, pages: null, touched: null, verified: false, reason: 'The kernel refused move_pages.' };

/** Remote loads take twice as long, wherever the kernel then reports the memory. */
const run = (report?: Script['report']) =>
  scriptedRun(numa, {
    thread: (usual, { setup, nth }) => ({ ...usual, ops: (setup.memory?.node === 1 ? 250_000 : 500_000) + nth }),
    ...(report && { report }),
  });
/** Changes the report on node 1's memory after the second visit only. */
const once =
  (change: object): Script['report'] =>
  (usual, { setup, nth }) =>
    setup.memory?.node === 1 && nth === 2 ? { ...usual, memory: { ...usual.memory!, ...change } } : usual;
const remoteRow = (record: LabResult) => summarize(record)[0].rows.find(({ label }) => label.startsWith(REMOTE))!;
const codes = ({ warnings }: LabResult) => warnings.map(({ code }) => code).filter((code) => /^placement/.test(code));
const outcome = (record: LabResult) => outcomesIn(record, HARDWARE.numa)['a load from remote memory takes longer'];

test('verified memory has no mark, and is compared with local memory', async () => {
  const record = await run();
  expect(remoteRow(record).label).toBe(REMOTE);
  expect(remoteRow(record).cell.placement).toMatchObject({ memRequested: 1, memNode: 1, memVerified: true });
  expect(codes(record)).toEqual([]);
  expect(outcome(record)).toBe('confirmed');
  expect(record.headline).toMatch(/^A load from remote memory takes 2\.0x/);
  expect(record.headline).not.toContain('verified');
});

test.for([
  [0, 'node 0'],
  ['several', 'several nodes'],
])('memory found on node %s in one visit is marked, and decides nothing', async ([node, found]) => {
  const record = await run(once({ node }));
  expect(renderTable(summarize(record)[0], { columns: 120, colour: false })).toContain(`${REMOTE} (memory misplaced)`);
  expect(remoteRow(record).doubts).toContainEqual({
    code: 'placement/memory-misplaced',
    text: `requested node 1, found ${found}`,
  });
  expect(codes(record)).toEqual(['placement/memory-misplaced']);
  expect(whyNoScore(remoteRow(record).cell)).toBe('Its memory was not on the requested NUMA node.');
  expect(outcome(record)).toBeUndefined();
  expect(record.headline).toMatch(/Local and remote memory could not be compared$/);
  expect(record.overview?.tables[0].rows.map(({ name }) => name)).toEqual(['local memory']);
});

test.for([
  [UNKNOWN, UNKNOWN.reason],
  [{ touched: 3 }, 'Only 3 of 4 pages were resident.'],
] as const)('memory that the kernel does not confirm is marked: %j', async ([change, reason]) => {
  const record = await run(once(change));
  expect(remoteRow(record).label).toBe(`${REMOTE} (memory unverified)`);
  expect(record.warnings.find(({ code }) => code === 'placement/memory-unverified')?.message).toContain(reason);
  expect(record.headline).toMatch(/^A load from remote memory .* placement was not verified$/);
  expect(record.overview?.tables[0].rows.at(-1)?.name).toBe('remote memory, node 1 (unverified)');
});

test('a later fault of pinning does not hide misplaced memory, and both are marked', async () => {
  const record = await run((usual, moment) =>
    moment.nth === 4 ? { ...usual, verified: false, reason: 'It ran on CPU 3.' } : once({ node: 0 })!(usual, moment),
  );
  expect(remoteRow(record).label).toBe(`${REMOTE} (pinning unverified, memory misplaced)`);
});

test('a series is marked by its worst run', async () => {
  const series = mergeRuns([await run(), await run(once({ node: 0 })), await run(once(UNKNOWN))]);
  expect(remoteRow(series).label).toBe(`${REMOTE} (memory misplaced)`);
  expect(codes(series)).toEqual(['placement/memory-misplaced', 'placement/memory-unverified']);
});

test('comparisons, collections and CSV files have the mark of any run', async () => {
  const runs = [await run(), await run(once(UNKNOWN))].map((record) => ({ path: '', sha256: '', record }));
  const sides = runs.map((one) => ({ from: '', runs: [one] }));
  expect(JSON.stringify(compareVersions(sides).tables)).toContain(`${REMOTE} (memory unverified)`);
  const collection = new Collection();
  for (const { record } of runs) collection.add(record, { path: '', file: '', student: 'anna', isLoose: true });
  const [latency] = collection.comparisons.values();
  expect([...latency.medians.values()].flatMap(({ marks }) => [...marks])).toEqual(['memory unverified']);
  for (const table of [cellTable, trialTable]) {
    const marked = [...table([{ from: '', runs }], ['a'])].filter((line) => /,memory unverified,a[,\n]/.test(line));
    expect(marked.length).toBeGreaterThan(0);
    for (const line of marked) expect(line).toMatch(new RegExp(`^${runs[1].record.runId},.*@node1`));
  }
});

test('files before lab-result 1.2 are marked too', async () => {
  const record = await run(once({ node: 0 }));
  const old = JSON.parse(JSON.stringify(record, (key, value) => (key === 'memRequested' ? undefined : value)));
  expect(remoteRow(upgradeRun(old)).label).toBe(`${REMOTE} (memory misplaced)`);
});
