/** The labs on fences, batching, pinning and waiting answer their questions, and tables compare like with like. */
import { describe, expect, test } from 'vitest';
import { Findings } from '../../src/lab/conclude/findings.ts';
import { napNote } from '../../src/lab/conclude/overview-scheduling.ts';
import { sectionCaption } from '../../src/report/page/measurements.ts';
import { scoreboardOf } from '../../src/report/scoreboard/scoreboard.ts';
import type { LabResult } from '../../src/results/format/schema.ts';
import { screenFindings } from '../../src/results/text/finding-text.ts';
import { summarize } from '../../src/results/values/summary.ts';
import { recordedRun } from '../results/recorded-runs.ts';
import { subjects } from './invented-runs.ts';
import { inventedScreen } from './invented-screens.ts';
import { concludedAgain } from './outcomes.ts';

describe.for(['quick', 'default'] as const)('a %s run', (effort) => {
  test('prices a fence by an atomic and a plain add on a shared line', () => {
    const machine = { shape: {}, sections: ['states'], choice: { effort } };
    const sharedNs: Record<string, number> = { add: 80, 'plain-increment': 10 };
    const { record } = inventedScreen('line-state', machine, (name, { params }) =>
      params.state === 1 ? (sharedNs[name] ?? 2) : 4,
    );
    const fence = screenFindings(record.overview).find(({ sentence }) => sentence.includes('fence'));
    expect(fence?.figure.estimate).toBeCloseTo(8, 1);
  });

  test('asks for ten times as much work as each synchronization costs', () => {
    const stepNs: Record<string, number> = { 'spsc-cached': 100, 'spsc-bytes': 60, ticket: 200, central: 400 };
    const machine = { shape: {}, choice: { effort } };
    const { record } = inventedScreen('batching', machine, (name, { params }) => 20 + stepNs[name] / params.batch);
    const { tables } = record.overview;
    expect(tables[1].rows.map(({ values }) => values)).toEqual([
      ['1.0 µs', '50'],
      ['600 ns', '30'],
      ['2.0 µs', '100'],
      ['4.0 µs', '200'],
    ]);
    expect(record.headline).toContain('4.0 µs');
    expect(screenFindings(record.overview).filter(({ sentence }) => sentence.includes('256'))).toHaveLength(1);
    expect(tables[0].notes.join()).toMatch(/barrier.*one thread/);
  });
});

describe('the table of both distances', () => {
  /** The host moves the CPUs together during the first block, except for the cases of `unmoved`. */
  function tablesOf(lab: string, sections: string[], unmoved?: string) {
    const moved = (run: LabResult): LabResult => ({
      ...run,
      // Older formats discard the trials next to a move.
      mixesDistances: false,
      cells: run.cells.map((cell) => ({
        ...cell,
        trials: cell.trials.map((trial) => {
          const isNear = trial.block === 0 && cell.subject !== unmoved;
          return { ...trial, slices: 13, controlNs: isNear ? 60 : 450, ops: trial.ops * (isNear ? 4 : 1) };
        }),
      })),
    });
    const machine = { shape: {}, sections, choice: { effort: 'quick' as const } };
    const { tables, otherDistance } = inventedScreen(lab, machine, () => 1000, moved).record.overview!;
    return { first: tables[0].notes.join(' '), both: otherDistance!.table!.notes.join(' ') };
  }

  test.for([undefined, 'central'])('keeps the note on the barrier’s divisor (unmoved: %s)', (unmoved) => {
    expect(tablesOf('batching', ['publishes', 'barriers'], unmoved).both).toMatch(/barrier.*one thread.*when far/);
  });
});

test.for([
  ['x64', /In corr and mp, the compiler/],
  ['arm64', /In corr, the compiler.* In mp, the CPU or the compiler/],
] as const)('on %s, each reordering has a cause that the processor allows', ([architecture, causes]) => {
  const run = recordedRun('litmus');
  const machine = { ...run.machine, profile: run.machine.profile.replace('x64', architecture) };
  const note = concludedAgain({ ...run, machine }).overview!.tables[0].notes.join(' ');
  expect(note).toMatch(causes);
  expect(note).toMatch(/In r and sb, .*store buffer/);
  expect(note).not.toContain('coww');
});

test('a table with both backends gives the spin before a nap for each', () => {
  const withPauses = (record: LabResult): LabResult => ({ ...record, pauseNs: { js: 30, wasm: 100 } });
  const { record } = inventedScreen('pinning', { shape: {}, sections: ['round-trip', 'lock'] }, () => 1000, withPauses);
  const found = new Findings(record, subjects);
  const rows = [...found.rows('round-trip', 'js'), ...found.rows('lock', 'wasm')];
  const entries = rows.map((row) => ({ row, than: undefined, part: {}, figure: undefined }));
  expect(napNote(found, entries)).toContain('90 µs in JavaScript and 300 µs in WebAssembly');
});

test('a table names the naps that a spinner took although it had a CPU', () => {
  const [shortWait, longWaits] = concludedAgain(recordedRun('waiting')).overview!.tables;
  expect(shortWait.notes.join()).not.toContain('sleeps briefly');
  expect(longWaits.notes.join()).toContain('sleeps briefly');
});

test.for([
  ['one CPU', { shape: { coresPerL3: 1 } }, true],
  ['two CPUs', { shape: {} }, false],
] as const)('with %s, the rings’ table and finding say whether the threads share one', ([, machine, isShared]) => {
  const { record } = inventedScreen('ringbuf', { ...machine, sections: ['one-at-a-time'] }, () => 600);
  const { tables } = record.overview;
  const caching = screenFindings(record.overview).find(({ sentence }) => sentence.includes('caching'))!;
  expect(tables[0].notes.join().includes('share one CPU')).toBe(isShared);
  expect(caching.sentence.includes('share one CPU')).toBe(isShared);
});

test('only a table that mixes objects with raw algorithms says which rows run WebAssembly', () => {
  const record = concludedAgain(recordedRun('structures'));
  const [mixed, raw] = record.overview!.tables;
  expect(mixed.notes.join()).toMatch(/ring\(mpmc-vyukov\).* WebAssembly/);
  expect(raw.notes.join()).not.toContain('WebAssembly');
  const ofPage = summarize(record).map((summary) => sectionCaption(record, summary));
  expect(ofPage.join()).toMatch(/ring\(mpmc-vyukov\).* atomic operations in WebAssembly/);
  const board = scoreboardOf(record, summarize(record))!;
  expect(board.tables.flatMap(({ notes }) => notes).join()).toMatch(
    /ring\(mpmc-vyukov\).* atomic operations in WebAssembly/,
  );
});

test('the screen does not compare protocols across continents, where the leader’s city decides', () => {
  const { overview, cells } = concludedAgain(recordedRun('replication'));
  const shown = overview!.tables.flatMap(({ rows }) => rows.flatMap((row) => row.cells));
  const distant = cells.filter(({ id, params }) => shown.includes(id) && params.continents === 3);
  expect(distant.map(({ subject }) => subject)).toEqual(['raft']);
});

test('the table of shared values says what hazard is', () => {
  const { tables } = inventedScreen('rwlocks', { shape: {}, sections: ['shares'] }, () => 100);
  expect(tables[0].rows.find(({ name }) => name === 'hazard')?.detail).toContain('pointers');
});
