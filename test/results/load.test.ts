import { expect, test } from 'vitest';
import ringbuf from '../../labs/ringbuf/lab.ts';
import { steadyLoad } from '../../labs/ringbuf/load.ts';
import { Findings } from '../../src/lab/conclude/findings.ts';
import { withSectionFindings } from '../../src/lab/conclude/section-findings.ts';
import { renderLoadTable } from '../../src/report/terminal/load-table.ts';
import load from '../../src/report/views/load.ts';
import { loadPoints } from '../../src/results/values/load.ts';
import { summarize } from '../../src/results/values/summary.ts';
import { subjects } from '../labs/invented-runs.ts';
import { recordedRun } from './recorded-runs.ts';

test('two stalled trials of six move neither the p50 nor the p99, which the finding states', () => {
  const record = recordedRun('ringbuf');
  const cell = record.cells.find(({ id }) => id.endsWith('/ring()/js/2/cores/itemsPerSecond=10000'))!;
  const medians = [1000, 1000, 1000, 1000, 30_000, 30_000];
  const trials = medians.map((value, block) => ({ ...cell.trials[0], block, value, p99Ns: 1.2 * value }));
  const cells = record.cells.map((one) => (one === cell ? { ...cell, trials } : one));
  const points = summarize({ ...record, cells }).flatMap(loadPoints);
  expect(points.find(({ row }) => row.cell.id === cell.id)).toMatchObject({ p50Ns: 1000, p99Ns: 1200 });

  const found = new Findings({ ...record, cells }, subjects);
  const [{ sentence }] = withSectionFindings(found, { ...ringbuf, sections: [steadyLoad] }, []);
  expect(sentence.split(';')[0]).toMatch(/ 1\.0 µs.* 1\.2 µs.* \d+(\.\d)? %/);
});

test('each column has its statistic of the trials, in the terminal and on the page', () => {
  const run = recordedRun('ringbuf');
  const cell = run.cells.find(({ id }) => id.endsWith('/ring()/js/2/cores/itemsPerSecond=10000'))!;
  const [first] = cell.trials;
  const perThread = first.perThread.map((thread) => ({ ...thread, cpuNs: first.durationNs / 4 }));
  const trials = [300, 100, 200, 450, 150].map((value, block) => ({
    ...first,
    block,
    value,
    p99Ns: 2 * value,
    perThread,
  }));
  const record = { ...run, cells: run.cells.map((other) => (other === cell ? { ...cell, trials } : other)) };
  const whole = summarize(record).find(({ section }) => section.cells.includes(cell.id))!;
  const summary = { ...whole, rows: whole.rows.filter((row) => row.cell.id === cell.id) };

  const text = renderLoadTable(summary, { columns: 120, colour: false });
  expect(text).toMatch(/p50 +p99 +worst p99 +CPU use\n.* 200 ns[ *]+400 ns +900 ns +25 %/);
  const [, , p50, , p99, range, cpu] = load.build(record, summary.section, summary).table!.rows[0];
  expect([p50, p99, range, cpu]).toEqual(['200 ns', expect.stringContaining('400 ns'), '200 ns to 900 ns', '25 %']);
});

test.each([60, 80])('a table of %i columns cuts no name', (columns) => {
  const summary = summarize(recordedRun('ringbuf')).find((one) => loadPoints(one).length > 0)!;
  const label = 'spsc-batched (spins, withholds items, no flush, 1024 slots)';
  const text = renderLoadTable({ ...summary, rows: [{ ...summary.rows[0], label }] }, { columns, colour: false });
  for (const word of label.split(' ')) expect(text).toContain(word);
  expect(Math.max(...text.split('\n').map(({ length }) => length))).toBeLessThanOrEqual(columns);
});
