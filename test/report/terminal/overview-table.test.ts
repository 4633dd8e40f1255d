import { expect, test } from 'vitest';
import { overviewCaption, renderOverviewTable } from '../../../src/report/terminal/overview-table.ts';
import type { OverviewTable } from '../../../src/results/values/overview-table.ts';

const latency: OverviewTable = {
  title: 'Latency',
  heads: [''],
  notes: [],
  bars: 'log',
  barColumn: 0,
  rows: [
    { name: 'function call', size: 1 / 4, values: ['4 ns'], cells: ['call'] },
    { name: 'new worker', size: 1 / 2e7, values: ['20 ms'], cells: ['worker'] },
  ],
};

test('the caption gives the direction and the scale only if bars are drawn', () => {
  const wide = renderOverviewTable(latency, { columns: 80, colour: false });
  expect(wide).toMatch(/function call +█ +4 ns\n +new worker +█{20} +20 ms/);
  expect(overviewCaption(latency, 80)).toMatch(/Shorter.*logarithmic/);
  expect(overviewCaption({ ...latency, bars: 'linear' }, 80)).not.toContain('logarithmic');
  expect(overviewCaption({ ...latency, barQuantity: 'speed' }, 80)).toContain('Longer');
  expect(renderOverviewTable(latency, { columns: 24, colour: false })).not.toContain('█');
  expect(overviewCaption(latency, 24)).toBe('');
});
