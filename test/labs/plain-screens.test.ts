/** The rules of a default screen: few facts in whole sentences, while `--verbose` and the report keep the rest. */

import { describe, expect, test } from 'vitest';
import { readRun } from '../../src/cli/lab/gallery.ts';
import { printResult, screenOf } from '../../src/cli/lab/print.ts';
import { sectionList } from '../../src/cli/lab/section-names.ts';
import type { Output } from '../../src/cli/terminal/output.ts';
import { concluded } from '../../src/lab/conclude/concluded.ts';
import { findLabs } from '../../src/lab/find.ts';
import { renderOverviewTable } from '../../src/report/terminal/overview-table.ts';
import { screenTables } from '../../src/report/terminal/screen-tables.ts';
import type { LabResult } from '../../src/results/format/schema.ts';
import { textWithInterval } from '../../src/results/text/interval-scope.ts';
import { captionWithNotes, shownTables } from '../../src/results/values/overview-table.ts';
import { atOneDistance } from '../../src/results/values/trials-at-distance.ts';
import { concludedFrom, plannedFor } from '../lab/invented-experiments.ts';
import { recordedRun } from '../results/recorded-runs.ts';
import { registry, subjects } from './invented-runs.ts';
import { inventedScreen, MACHINES } from './invented-screens.ts';

const labs = await findLabs();
const OPTIONS = { columns: 80, colour: false };
/** It includes the notices. A table of workloads comes on top. */
const MAX_LINES = 44;

function screenFor(record: LabResult, verbose = false) {
  const screen = screenOf(labs.get(record.lab.name)!, record, { verbose, registry });
  const lines: string[] = [];
  const line = (text = '') => void lines.push(...text.split('\n'));
  printResult({ ...OPTIONS, isTerminal: true, line } as unknown as Output, record, screen, {});
  return { tables: screen.tables, lines, text: lines.join(' ').replaceAll(/\s+/g, ' ') };
}

function recorded(name: string): LabResult {
  const run = atOneDistance(recordedRun(name));
  return concluded(labs.get(run.lab.name)!, run, subjects);
}

const WITH_WORKLOADS = ['locks', 'barriers', 'counters', 'speedup'];
const everyWorkload = (name: string) =>
  inventedScreen(name, MACHINES['two CPUs'], (subject) => 100 * subject.length).record;
const RUNS = [
  ...[...labs.keys()].map((name) => [`the recorded ${name}`, () => recorded(name)] as const),
  ...WITH_WORKLOADS.map((name) => [`${name} with every workload`, () => everyWorkload(name)] as const),
];

describe.for(RUNS)('%s', ([, recordOf]) => {
  test('fits its lines, with at most three below each table, of which one explains the marks', () => {
    const { tables, lines } = screenFor(recordOf());
    const bodies = screenTables(tables).map(({ table }) => renderOverviewTable(table, OPTIONS).split('\n').length);
    const blocks = lines.join('\n').split('\n\n');
    for (const [at, body] of bodies.entries()) expect(blocks[at].split('\n').length - body).toBeLessThanOrEqual(3);
    expect(lines.length).toBeLessThanOrEqual(MAX_LINES + (tables[0].shaded ? bodies[0] : 0));
  });

  test('has heads of at most two lines, and defines each short one below its table', () => {
    for (const { table, notes } of screenTables(screenFor(recordOf()).tables)) {
      const lines = renderOverviewTable({ ...table, title: '' }, OPTIONS).split('\n');
      const first = table.rows[0].group ?? table.rows[0].name.split(' ')[0];
      expect(lines.findIndex((line) => line.trimStart().startsWith(first))).toBeLessThanOrEqual(2);
      if (table.shaded && table.heads.includes('moderate load')) expect(notes.join()).toMatch(/200 ns .* 1 µs/);
    }
  });

  test('names the backend of each table, and has no jargon of the layout', () => {
    const { tables, text } = screenFor(recordOf());
    for (const { table } of screenTables(tables))
      expect([table.title, ...table.heads].join()).toMatch(/JavaScript|WebAssembly/);
    expect(text).not.toMatch(/headline|\bfinding|(?:fastest|closest|its|no) row|Refuted|\bnaps?\b|episode|÷|\*/i);
    for (const { title } of tables) expect(text).not.toContain(`“${title}”`);
  });

  test('leaves nothing out of --verbose', () => {
    const record = recordOf();
    const { text } = screenFor(record, true);
    const { choice } = record.overview!;
    const facts = [...shownTables(record).map(captionWithNotes), choice?.sentence, choice?.alternative?.sentence];
    for (const fact of facts) expect(text).toContain(fact ?? '');
  });

  test('has titles that --section accepts', () => {
    const record = recordOf();
    const lab = labs.get(record.lab.name)!;
    for (const { title, onScreen } of record.overview!.tables)
      expect(sectionList(lab, onScreen!.title)).toEqual(sectionList(lab, title));
  });
});

test('only --verbose has the simulated columns of a measured table', async () => {
  const { record } = await readRun('reports/gallery/epyc-kvm-2c/replication.json');
  const head = 'after a crash';
  expect([false, true].map((verbose) => screenFor(record, verbose).text.includes(head))).toEqual([false, true]);
});

test.for([
  [120, false],
  [130, true],
] as const)('beside a mutex() of %i ns, the recommendation mentions a lock of 100 ns: %s', ([mutexNs, isMentioned]) => {
  const machine = { shape: {}, sections: ['choosing'] };
  const { record, text } = inventedScreen(
    'locks',
    machine,
    (name) => ({ ticket: 100, 'mutex()': mutexNs })[name] ?? 500,
  );
  expect(record.overview?.choice?.alternative?.sentence).toContain('ticket');
  expect(text.split('In your own program')[1].includes('ticket')).toBe(isMentioned);
});

test('counter({ threads }) stays off the screen, even if it measures faster than counter()', () => {
  const nsOf = (name: string) => ({ 'counter(threads)': 1, 'counter()': 2 })[name] ?? 50;
  const { record, text } = inventedScreen('counters', MACHINES['two CPUs'], nsOf);
  expect(text).not.toContain('counter({ threads })');
  expect(screenFor(record, true).text).toMatch(/counter\((?:\{ threads \}|threads)\)/);
});

test.for([
  [undefined, ['a is 2.0x as fast as b.', 'A caveat.'], 'a is 2.0x as fast as b (95 % CI 1.5x–2.5x). A caveat.'],
  [undefined, ['Batch; a is 2.0x as fast.'], 'Batch; a is 2.0x as fast (95 % CI 1.5x–2.5x).'],
  [
    'the largest ratio',
    ['a is 2.0x as fast; b ties.'],
    'a is 2.0x as fast; b ties. For the largest ratio, the 95 % CI is 1.5x–2.5x.',
  ],
  [undefined, ['a is 2.0x as fast.', 'b is 9.0x.'], 'a is 2.0x as fast (95 % CI 1.5x–2.5x). b is 9.0x.'],
] as const)('an interval follows the sentence with its ratio: %s, %s', ([label, [sentence, ...remarks], expected]) => {
  const record = recorded('latency');
  const cells = record.cells.slice(0, 2).map(({ id }) => id);
  const figure = { cells, quantity: 'speed', unit: 'x', estimate: 2, low: 1.5, high: 2.5, ...(label && { label }) };
  expect(textWithInterval({ sentence, remarks, figure, table: 0 }, record)).toBe(expected);
});

test('a sweep of a parameter names its threads, and the column with the bars', async () => {
  const planned = await plannedFor(['barriers', '--param', 'workNs=0,500', '--threads', '2']);
  const [table] = shownTables(concludedFrom(planned, (name) => 1000 * name.length));
  expect(table.onScreen?.title).toContain('2 threads');
  const notesAt = (columns: number) => screenTables([table], columns)[0].notes.join();
  expect(notesAt(120)).toMatch(/The bars show the values with .*500 ns/);
  expect(screenTables([{ ...table, bars: 'log' }], 30)[0].notes.join()).not.toContain('bars');
  expect(notesAt(30)).not.toContain('bars');
});
