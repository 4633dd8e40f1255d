import { expect, test } from 'vitest';
import { mergeRuns } from '../../src/lab/conclude/merge-runs.ts';
import { shownSummaries } from '../../src/report/charts/shown-summaries.ts';
import { renderPage } from '../../src/report/page/page.ts';
import { headlineCases, scoreboardOf, scoresIn } from '../../src/report/scoreboard/scoreboard.ts';
import { scoresOf } from '../../src/report/scoreboard/scores.ts';
import type { LabResult } from '../../src/results/format/schema.ts';
import { workloadsOf } from '../../src/results/values/workloads.ts';
import { inventedScreen, type Timing } from '../labs/invented-screens.ts';
import { recordedRun } from '../results/recorded-runs.ts';

const TWO_CPUS = { shape: { coresPerL3: 2 } };
/** The sections of the lock lab that sweep many workloads. */
const SWEEPS = { sections: ['map', 'choosing', 'contended', 'threads'], addsThorough: true };
const NOISE = [0.3, 0.4, 1, 1, 2.5, 3.3];

/** Returns the table of all workloads, which a run gets if its lab declares none. */
function boardOf(record: LabResult) {
  const overview = record.overview && { ...record.overview, tables: [] };
  return scoreboardOf({ ...record, overview }, shownSummaries(record))!;
}

const runOf = (lab: string, timing: Timing) => inventedScreen(lab, TWO_CPUS, timing).record;
const rowsOf = (record: LabResult) => boardOf(record).tables.flatMap(({ rows }) => rows);

function standings(record: LabResult, section: string) {
  const { scores } = rowsOf(record).find(({ fastest }) => fastest.section.id === section)!;
  return Object.fromEntries(scores.map(({ strategy, standing, text }) => [strategy, `${standing} ${text}`]));
}

const { record: locks } = inventedScreen('locks', { ...TWO_CPUS, ...SWEEPS }, (subject, { params }) => {
  if (subject === 'mutex()') return params.insideNs === 100 && params.outsideNs === 1000 ? 700 : 100;
  if (subject === 'mcs') return { ns: 150, noise: (block) => NOISE[block] };
  return { exchange: 1, adaptive: 100, 'mcs-park': 101, ticket: 900 }[subject] ?? 200;
});

test('a cell has its time, with a mark if that is uncertain', () => {
  expect(standings(locks, 'contended')).toMatchObject({
    adaptive: 'best 100 ns',
    'mcs-park': 'best 100 ns',
    mcs: 'slower ~150 ns†',
    futex: 'slower 200 ns',
    ticket: 'slower 900 ns',
  });
});

test('in two runs, a value is clearly slower if both put it far behind the fastest', () => {
  expect(standings(mergeRuns([locks, locks]), 'contended')).toMatchObject({
    mcs: expect.stringMatching(/†$/),
    ticket: 'slower 900 ns',
  });
});

test('every case but the controls occurs once, beside cases of the same work', () => {
  const ids = scoresIn(boardOf(locks).tables).map(({ row }) => row.cell.id);
  expect(ids.sort()).toEqual(locks.cells.flatMap(({ id, subject }) => (subject === 'exchange' ? [] : id)).sort());
  for (const { scores } of rowsOf(locks)) {
    const cells = scores.map(({ row }) => row.cell);
    const works = cells.map(({ backend, threads, params }) => [backend, threads, params.insideNs, params.outsideNs]);
    expect(new Set(works.map(String)).size).toBe(1);
  }
});

test('the worst case of the recommended object is among the workloads that it ran', () => {
  expect(boardOf(locks).worst).toMatchObject({
    row: { name: '100 ns inside, 1 µs outside' },
    score: { strategy: 'mutex()', ratio: expect.closeTo(7) },
    workloads: locks.cells.filter(({ subject }) => subject === 'mutex()').length,
  });
});

test('a broken case does not win', () => {
  const checks = { invariantsHeld: false, details: ['Two threads held the lock.'] };
  const cells = locks.cells.map((cell) => (cell.subject === 'adaptive' ? { ...cell, checks } : cell));
  expect(standings({ ...locks, cells }, 'contended')).toMatchObject({
    adaptive: 'invalid failed',
    'mcs-park': 'best 100 ns',
  });
});

test('a protocol with a weaker guarantee does not win', () => {
  const record = recordedRun('replication');
  const scores = workloadsOf(record, shownSummaries(record)).flatMap((workload) => scoresOf(record, workload));
  const weak = scores.filter(({ strategy }) => ['dynamo', 'zab'].includes(strategy));
  expect(weak.some(({ ratio }) => ratio < 1)).toBe(true);
  expect(scores.filter(({ standing }) => standing === 'unranked')).toEqual(weak);
});

test('a tunable makes another strategy, not another workload', () => {
  const record = runOf('barriers', (_, { params }) => (params.spins === 0 ? 3000 : 100));
  expect(rowsOf(record)[0].scores.at(-1)).toMatchObject({ strategy: 'parking (0 spins)', text: '3.0 µs' });
});

test.each(['ringbuf', 'pinning', 'false-sharing'])('%s has no scoreboard', (lab) => {
  expect(boardOf(runOf(lab, () => 100))).toBeNull();
});

test('with 192 CPUs, sweeps are thinned, names are unique, and the headline stays', () => {
  const machine = {
    ...SWEEPS,
    sections: [
      ...SWEEPS.sections,
      'section-length',
      'scaling',
      'uncontended',
      'crowded',
      'handover',
      'lock-count',
      'long-holds',
      'protected-data',
      'think-time',
      'choosing-oversubscribed',
    ],
    shape: { packages: 4, coresPerL3: 24, threadsPerCore: 2 },
  };
  const { record } = inventedScreen('locks', machine, (subject) => (subject === 'ticket' ? 900 : 100));
  const names = rowsOf(record).map(({ name, fastest }) => `${fastest.cell.backend} ${name}`);
  expect(boardOf(record).tables[0].notes.join()).toMatch(/sections below show \d+ more workloads/);
  expect(names.length).toBeLessThanOrEqual(28);
  expect(new Set(names).size).toBe(names.length);
  expect(headlineCases(record).map((id) => boardOf(record).cases.has(id))).toEqual([true, true]);
});

test('the page shows it, outlines the headline, and has the target of every link', async () => {
  const page = await renderPage(locks, { fileName: 'run.json', sha256: '' });
  const [first] = /<figure class="board".*?<\/figure>/s.exec(page)!;
  expect(first.match(/<td class="[^"]*cited"/g)).toHaveLength(2);
  const targets = [...first.matchAll(/href="#(.*?)"/g)].map(([, id]) => id);
  expect(targets.filter((id) => !page.includes(` id="${id}"`))).toEqual([]);
});
