import { expect, test } from 'vitest';
import { renderOverviewTable } from '../../../src/report/terminal/overview-table.ts';
import type { OverviewTable } from '../../../src/results/values/overview-table.ts';

const latency: OverviewTable = {
  title: 'Latency',
  heads: [''],
  bars: 'log',
  rows: [
    { name: 'function call', size: 4, values: ['4 ns'] },
    { name: 'new worker', size: 2e7, values: ['20 ms'] },
  ],
};

test('the title names a logarithmic scale only if such bars are drawn', () => {
  const wide = renderOverviewTable(latency, { columns: 80, colour: false });
  expect(wide).toContain('Latency (logarithmic bars)');
  expect(wide).toContain('█');
  expect(renderOverviewTable(latency, { columns: 26, colour: false })).not.toMatch(/logarithmic|█/);
  expect(renderOverviewTable({ ...latency, bars: 'linear' }, { columns: 80, colour: false })).not.toContain('bars');
});
