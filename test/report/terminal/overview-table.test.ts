import { expect, test } from 'vitest';
import { overviewCaption, renderOverviewTable } from '../../../src/report/terminal/overview-table.ts';
import type { LabTable } from '../../../src/results/values/overview-table.ts';
import { shownFigure } from '../../../src/results/values/shown-figure.ts';

const time = (estimate: number) =>
  shownFigure({ cells: [], quantity: 'cost', unit: 'ns', estimate, low: null, high: null }, 'measured');
const column = { quantity: 'cost', better: 'lower', isSpeed: true } as const;

const latency: LabTable = {
  title: 'Latency',
  heads: [''],
  columns: [column],
  notes: [],
  bars: 'log',
  barColumn: 0,
  rows: [
    { name: 'function call', size: 1 / 4, values: ['4 ns'], cells: ['call'], figures: [time(4)] },
    { name: 'new worker', size: 1 / 2e7, values: ['20 ms'], cells: ['worker'], figures: [time(2e7)] },
  ],
};

test('the caption gives the direction and the scale only if bars are drawn', () => {
  const wide = renderOverviewTable(latency, { columns: 80, colour: false });
  expect(wide).toMatch(/function call +█ +4 ns\n +new worker +█{20} +20 ms/);
  expect(overviewCaption(latency, 80)).toMatch(/Shorter.*logarithmic/);
  expect(overviewCaption({ ...latency, bars: 'linear' }, 80)).not.toContain('logarithmic');
  expect(overviewCaption({ ...latency, columns: [{ ...column, better: 'higher' }] }, 80)).toContain('Longer');
  expect(renderOverviewTable(latency, { columns: 24, colour: false })).not.toContain('█');
  expect(overviewCaption(latency, 24)).toBe('');
});

test('long heads wrap so that the table stays whole, and each group has one heading', () => {
  const row = { size: 1, values: ['1 ns', '2 ns'], cells: [null, null], figures: [time(1), time(2)] };
  const rows = [
    { ...row, name: 'tas', group: 'unfair and spinning' },
    { ...row, name: 'ticket', group: 'FIFO' },
    { ...row, name: 'mcs', group: 'FIFO' },
  ];
  const table: LabTable = { ...latency, bars: 'none', heads: ['alone', 'long critical section'], rows };
  expect(renderOverviewTable(table, { columns: 36, colour: false }).split('\n')).toEqual([
    '                 long critical',
    'Latency   alone        section',
    'unfair and spinning',
    '  tas      1 ns           2 ns',
    'FIFO',
    '  ticket   1 ns           2 ns',
    '  mcs      1 ns           2 ns',
  ]);
});
