import { expect, test } from 'vitest';
import { documents } from './documents.ts';

test.each(documents())('no table of $path repeats its head', ({ text }) => {
  expect(repeatedHeads(text)).toEqual([]);
});

test('a head is found before and after the rule, but equal rows and the heads of two tables are not', () => {
  const [head, rule, row] = ['| a | b |\n', '|---|---|\n', '| 1 | 2 |\n'];
  expect(repeatedHeads(head + head + rule + row)).toEqual(['| a | b |']);
  expect(repeatedHeads(head + rule + row + head + row)).toEqual(['| a | b |']);
  expect(repeatedHeads(`${head}${rule}${row}${row}\n${head}${rule}${row}`)).toEqual([]);
});

function repeatedHeads(text: string): string[] {
  const tables = text.match(/^\|.*(?:\n\|.*)*/gm) ?? [];
  return tables.map((table) => table.split('\n')).flatMap(([head, ...rows]) => (rows.includes(head) ? head : []));
}
