/** What a table says about its measurements, and what a run suggests beside it. */
import { expect, test } from 'vitest';
import { concluded } from '../../src/lab/conclude/concluded.ts';
import { findLab } from '../../src/lab/find.ts';
import { renderTable } from '../../src/report/terminal/table.ts';
import type { OverviewTable } from '../../src/results/format/schema.ts';
import { workloadPhrases } from '../../src/results/text/workload-text.ts';
import { entrantOf, rankColumn } from '../../src/results/values/column-ranking.ts';
import { summarize } from '../../src/results/values/summary.ts';
import { recordedRun } from '../results/recorded-runs.ts';
import { subjects } from './invented-runs.ts';
import { inventedScreen } from './invented-screens.ts';

const CHOOSING = { shape: {}, sections: ['choosing'] };

async function tablesOf(lab: string): Promise<readonly OverviewTable[]> {
  return concluded(await findLab(lab), recordedRun(lab), subjects).overview!.tables;
}

test.for([
  ['ringbuf', 0, 'The benchmark ran with 1024 slots.'],
  ['false-sharing', 0, 'The benchmark ran in a tight loop.'],
  ['rwlocks', 1, 'The benchmark ran with 90 % reads, 1 µs of work inside the lock and 1 µs of work outside the lock.'],
] as const)('table %#, of %s, states its workload in a sentence', async ([lab, at, caption]) => {
  expect((await tablesOf(lab))[at].caption).toBe(caption);
});

test('a caption has what the user has set, even for some rows only, and nothing that is swept', () => {
  const [cell] = recordedRun('barriers').cells;
  const cells = [{ workNs: 0, spins: 0 }, { workNs: 300 }].map((params) => ({ ...cell, params }) as typeof cell);
  expect(workloadPhrases(cells, ['workNs', 'spins'])).toEqual(['0 spins']);
  expect(workloadPhrases(cells, [])).toEqual([]);
});

test('only a table in which spinning threads share CPUs says that they nap', async () => {
  const tables = (await tablesOf('barriers')).filter(({ notes }) =>
    notes.some((note) => note.includes('sleeps briefly')),
  );
  expect(tables.map(({ title }) => title)).toEqual(['How to wait in a tight loop']);
});

test('the alternative is the fastest lock that is not for teaching only', () => {
  const { text } = inventedScreen('locks', CHOOSING, (name) => ({ tas: 700, ticket: 1000 })[name] ?? 2100);
  expect(text).toContain('ticket is 2.1x as fast as mutex(), but use ticket only');
});

test('an algorithm is marked for teaching exactly if its description says so', () => {
  const marked = subjects.filter(({ isForTeaching }) => isForTeaching);
  const described = subjects.filter(({ useWhen }) => useWhen.startsWith('for teaching'));
  expect(marked.filter(({ control }) => !control)).toEqual(described.filter(({ control }) => !control));
});

test('a row ties with the fastest by its estimate, however noisy it is', () => {
  const noisy = { ns: 1200, noise: (block: number) => (block % 2 === 0 ? 0.7 : 1 / 0.7) };
  const timings = { futex: 1000, mcs: 1010, ticket: 1150, ttas: noisy };
  const { record } = inventedScreen('locks', CHOOSING, (name) => timings[name as keyof typeof timings] ?? 3000);
  const rows = summarize(record)[0].rows.toSorted((a, b) => Number(a.perOpNs) - Number(b.perOpNs));
  const ranking = rankColumn(rows.map((row) => entrantOf(record, row)));
  const notBeaten = ranking.filter(({ isTie, isBeaten }) => isTie || !isBeaten);
  expect(notBeaten.map(({ row, isTie }) => [row.label, isTie])).toEqual(
    ['futex', 'mcs', 'ticket', 'ttas'].map((name) => [name, true]),
  );
});

test('the terminal’s table of a section says that its time is divided among the threads', () => {
  const [summary] = summarize(recordedRun('false-sharing'));
  expect(renderTable(summary, { columns: 200, colour: false })).toContain('elapsed time per addition');
});

test('a table with several benchmark loops is not called a tight loop', () => {
  const tight = { ...recordedRun('counters').cells[0], params: { thinkNs: 0 } };
  expect(workloadPhrases([tight, tight], [])).toEqual(['tight loop']);
  expect(workloadPhrases([tight, { ...tight, scenario: 'other' }], [])).toEqual([]);
});
