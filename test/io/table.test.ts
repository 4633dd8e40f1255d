import { expect, test } from 'vitest';
import { table, tableWidth } from '../../src/io/table.ts';

const ROWS = [
  ['subject', 'ns'],
  ['界界', '12.5'],
  ['spsc-cached', '7'],
];

test('names are left-aligned and figures right-aligned, also beside wide characters', () => {
  expect(table(ROWS, { indent: 1 })).toEqual([' subject        ns', ' 界界         12.5', ' spsc-cached     7']);
  expect(tableWidth(ROWS)).toBe(17);
});

test('a table that is too wide loses the end of its widest column', () => {
  expect(table(ROWS, { columns: 12 })).toEqual(['subje…    ns', '界界    12.5', 'spsc-…     7']);
});

test('prose wraps in its column, or below the row where that is too narrow', () => {
  const rows = [['ringbuf', 'How fast can two threads talk?']];
  expect(table(rows, { columns: 26, wrapLast: true })).toEqual(['ringbuf  How fast can two', '         threads talk?']);
  expect(table(rows, { columns: 20, wrapLast: true })).toEqual(['ringbuf', '  How fast can two', '  threads talk?']);
});

test('rows may be short or absent, and control characters are replaced', () => {
  expect(table([['a'], ['\x1b', 'b']])).toEqual(['a', '\ufffd  b']);
  expect(table([])).toEqual([]);
});

test('text is cut before figures, and no cut leaves a part of a number', () => {
  const row = ['spsc-fastforward', '0.899x (0.826–1.64)', '12,345'];
  expect(table([row], { columns: 42 })).toEqual(['spsc-fastfor…  0.899x (0.826–1.64)  12,345']);
  for (let columns = 7; columns < 42; columns++) {
    const [line] = table([row], { columns });
    expect(line.length).toBeLessThanOrEqual(columns);
    expect(['0.899', '0.826', '1.64', '12,345']).toEqual(expect.arrayContaining(line.match(/[\d.,]+/g) ?? []));
  }
});
