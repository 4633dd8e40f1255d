import { expect, test } from 'vitest';
import { CELL_HEADER, cellLine, csvLine } from '../../src/results/format/csv.ts';
import { sampleRecord } from './sample.ts';

test('numbers stay numbers, and what is missing is empty', () => {
  expect(csvLine([-1.5, 1e21, 0.1 + 0.2, true, null, undefined, Number.NaN, Number.POSITIVE_INFINITY])).toBe(
    '-1.5,1e+21,0.30000000000000004,true,,,,\n',
  );
});

test('a text that begins like a formula stays text', () => {
  for (const text of ['=cmd()', '+1', '-2', '@SUM(A1)', '＝1', 'a=1'])
    expect(csvLine([text])).toBe(text === 'a=1' ? 'a=1\n' : `'${text}\n`);
  expect(csvLine([' =1', '\t=1'])).toBe(`' =1,"'\t'=1"\n`);
});

test('no part of a text begins a formula where a spreadsheet splits at semicolons or tabs', () => {
  expect(csvLine(['pc;=1+1;', 'a; @b', 'a\t+1', 'a\n-1', 'a;"=1"', 'a;b=1'])).toBe(
    `"pc;'=1+1;","a;' @b","a\t'+1","a\n'-1","a;'""=1""","a;b=1"\n`,
  );
});

test('separators, quotes, line ends and spaces at an end are quoted', () => {
  expect(csvLine(['a,b', 'a"b', 'a\r\nb', ' a', 'é 機'])).toBe('"a,b","a""b","a\r\nb"," a",é 機\n');
});

test('a line of a cell has a value for each column, and the baseline has the ratio 1', () => {
  const record = sampleRecord();
  const [section] = record.sections;
  const cells = record.cells.filter(({ id }) => id === section.cells[1] || id === section.baseline);
  const lines = cells.map((cell) => {
    const ratio = { estimate: 1.5, low: 1.4, high: null };
    const row = { cell, n: 10, median: 2.5, low: null, high: null, ratio, failure: null };
    return cellLine(row, { section }, record).trimEnd().split(',');
  });
  const columns = CELL_HEADER.trimEnd().split(',');
  const rows = lines.map((values) => {
    expect(values).toHaveLength(columns.length);
    return Object.fromEntries(columns.map((name, at) => [name, values[at]]));
  });
  expect(rows.map(({ cell, baseline, ratio }) => [cell === baseline, ratio])).toEqual([
    [true, '1'],
    [false, '1.5'],
  ]);
  expect(rows[1]).toMatchObject({ lab: 'ringbuf', threads: '2', params: 'capacitySlots=1024', median: '2.5', low: '' });
});
