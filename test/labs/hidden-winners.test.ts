import { expect, test } from 'vitest';
import { inventedScreen } from './invented-screens.ts';

/** Returns the names in the tables of a section in which one algorithm takes `ns`, and all others 100 ns. */
function namesWith(lab: string, section: string, subject: string, ns: number): string[] {
  const machine = { shape: { coresPerL3: 2 }, sections: [section] };
  const { record } = inventedScreen(lab, machine, (name) => (name === subject ? ns : 100));
  expect(record.cells.map((cell) => cell.subject)).toContain(subject);
  return record.overview!.tables.flatMap(({ rows }) => rows.map(({ name }) => name));
}

test.each([
  ['locks', 'contended', 'adaptive'],
  ['counters', 'one-word', 'combining'],
  ['delegation', 'crowded', 'inside-mcs'],
  ['speedup', 'unit-length', 'range-stealing'],
])('%s, %s: %s joins the table only if it is clearly faster than all rows', (lab, section, subject) => {
  const usual = namesWith(lab, section, subject, 99);
  expect(usual).not.toContain(subject);
  expect(namesWith(lab, section, subject, 50)).toEqual([...usual, subject]);
});

test('neither a control nor the baseline of a table of speedups is added', () => {
  expect(namesWith('counters', 'adding', 'register', 10)).not.toContain('register');
  expect(namesWith('speedup', 'loops', 'plain-loop', 10)).toEqual(['team()', 'pool()']);
});
