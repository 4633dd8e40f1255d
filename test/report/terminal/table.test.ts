import { expect, test } from 'vitest';
import { textWidth } from '../../../src/io/text-width.ts';
import { renderTable } from '../../../src/report/terminal/table.ts';
import type { Cell, LabResult } from '../../../src/results/format/schema.ts';
import { summarize } from '../../../src/results/values/summary.ts';
import { sampleRecord } from '../../results/sample.ts';

const record = sampleRecord();
const summaries = summarize(record);
const [single, batches] = summaries;
const table = (summary: (typeof summaries)[number], columns = 80) => renderTable(summary, { columns, colour: false });
/** Without the breaks of long lines. */
const unwrapped = (text: string) => text.replaceAll(/\n */g, ' ');

test.for([80, 50, 40])('every table fits %i columns', (columns) => {
  for (const summary of summaries)
    for (const line of table(summary, columns).split('\n')) expect(textWidth(line)).toBeLessThanOrEqual(columns);
});

test('a line has the cost, the speedup and the throughput in both backends, best first', () => {
  const lines = table(single, 90).split('\n');
  expect(lines[0]).toMatch(/^\S.* JavaScript +WebAssembly$/);
  expect(lines[1]).toMatch(/^ {2}\S+( +[\d.]+ ns +[\d.]+x\?? +[\d.]+ M\/s){2}$/);
  const costs = lines.flatMap((line) => line.match(/^ {2}\S+ +([\d.]+) ns/)?.[1] ?? []).map(Number);
  expect(costs.length).toBeGreaterThan(5);
  expect(costs).toEqual([...costs].sort((a, b) => a - b));
  expect(unwrapped(table(single, 90))).toMatch(
    /time per item\. A ratio is the speedup over \S+ in JavaScript, and \? marks an inconclusive one/,
  );
});

test('a sweep has a column for each value of its parameter', () => {
  const lines = table(batches).split('\n');
  const at = lines.findIndex((line) => line.includes(' batch 1 '));
  expect(lines[at]).toMatch(/ batch 1 +\d+.* \d+$/);
  expect(lines[at + 1]).toMatch(/^ {2}\S+, js( +[\d.]+ ns)+$/);
});

test('a broken cell shows its reason instead of a score', () => {
  const text = table(single, 90);
  expect(text).toMatch(/mpmc-scq .* broken/);
  expect(text).toContain('mpmc-scq: Trial 4: consumer 1 took item 88,214 twice');
  expect(text).toMatch(/mutex-ring .*no result/);
});

test.for([80, 60, 40])('no name is cut in %i columns, and the backends of a sweep stay apart', (columns) => {
  const [first] = batches.rows;
  const backends = (['js', 'wasm'] as const).map((backend) => ({ ...first, cell: { ...first.cell, backend } }));
  const xs = [1, 2, 4, 8, 16, 32, 64, 128];
  const rows = backends.flatMap((row) => xs.map((x) => ({ ...row, label: 'per-thread (4 shards)', x })));
  const text = table({ ...batches, rows }, columns);
  for (const name of ['js', 'wasm']) expect(text).toMatch(new RegExp(`^  per-thread \\(4 shards\\), ${name}\\b`, 'm'));
});

test('a wide sweep continues in a second table', () => {
  const xs = [1, 2, 4, 8, 16, 32, 64, 128];
  const rows = xs.map((x) => ({ ...batches.rows[0], x }));
  const text = unwrapped(table({ ...batches, rows }, 50));
  expect(text).toMatch(/ batch 1 +2 +4 +8 .* 16 +32 +64 +128 /);
  expect(text).not.toContain('Not shown');
});

test('a narrow table loses the throughput, then the speedups, and says so', () => {
  expect(table(single, 90)).not.toContain('Not shown');
  expect(unwrapped(table(single, 60))).toContain('Not shown at this width: throughput.');
  const narrow = unwrapped(table(single, 36));
  expect(narrow).toContain('Not shown at this width: speedups, throughput');
  expect(narrow).not.toContain('is the speedup');
});

test('a table of one row has no speedups', () => {
  const rows = single.rows.filter(({ label }) => label === single.baseline?.label);
  expect(table({ ...single, rows }, 120)).toMatch(/ ns .* M\/s/);
  expect(table({ ...single, rows }, 120)).not.toMatch(/\dx|speedup/);
});

test('colour is added only when asked for', () => {
  expect(table(single)).not.toContain('\u001b[');
  expect(renderTable(single, { columns: 80, colour: true })).toContain('\u001b[1m');
});

test('labels cannot steer the terminal, and wide characters count twice', () => {
  const [first, ...cells] = record.cells;
  const hostile: LabResult = { ...record, cells: [{ ...first, label: '\u001b[2J環状緩衝器リング\u202e' }, ...cells] };
  const text = table(summarize(hostile)[0]);
  expect(text).not.toContain('\u001b');
  expect(text).not.toContain('\u202e');
  for (const line of text.split('\n')) expect(textWidth(line)).toBeLessThanOrEqual(80);
});

test('a trial without an operation explains the missing speedups', () => {
  const stall = (cell: Cell) => ({ ...cell, trials: cell.trials.with(0, { ...cell.trials[0], ops: 0 }) });
  const other = single.rows.find(({ ratio }) => ratio !== null)!;
  const textWith = ({ cell: { id } }: { cell: Cell }) =>
    unwrapped(
      table(summarize({ ...record, cells: record.cells.map((cell) => (cell.id === id ? stall(cell) : cell)) })[0]),
    );
  expect(textWith(other)).toContain(`No speedup for ${other.label}: 1 of ${other.n} trials finished no operation.`);
  expect(textWith(single.baseline!)).toContain(`No speedup over ${single.baseline!.label}: 1 of`);
  expect(textWith(single.baseline!)).not.toContain('an inconclusive one');
  expect(table(single)).not.toContain('No speedup');
});
