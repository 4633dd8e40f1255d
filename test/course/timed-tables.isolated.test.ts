import { expect, test, vi } from 'vitest';
import { printPass } from '../../src/cli/exercise/print.ts';
import { coursePage } from '../../src/course/page.ts';
import { fillTable } from '../../src/course/tables.ts';
import { sampleOtherLoad } from '../../src/machine/environment/other-load.ts';
import { passed } from './attempt.ts';

vi.mock('../../src/machine/environment/other-load.ts', () => ({ sampleOtherLoad: vi.fn() }));

test.for([
  [{ isTimed: true }, 0.9, true],
  [{ isTimed: true }, 0.02, false],
  [{}, 0.9, false],
] as const)('a table with %j under a load of %d warns: %s', async ([timing, load, warns]) => {
  vi.mocked(sampleOtherLoad).mockResolvedValue(load);
  const table = { title: 'How long?', head: ['program', 'ms'], rows: () => [['yours', '3']], ...timing };
  const attempt = { ...passed(), tables: [await fillTable(table, { path: 'mine.ts', program: {} })] };
  const lines: string[] = [];
  printPass({ line: (text = '') => lines.push(text), columns: 80, colour: false }, [], attempt);
  for (const shown of [lines.join(), coursePage(attempt)]) expect(shown.includes('Other programs used')).toBe(warns);
});
