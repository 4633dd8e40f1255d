/** The tables of an exercise, from its definition to the terminal and the page. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { printPass } from '../../src/cli/exercise/print.ts';
import { exerciseIn } from '../../src/course/find.ts';
import { judge } from '../../src/course/judge.ts';
import { malformed } from '../../src/course/malformed.ts';
import { coursePage } from '../../src/course/page.ts';
import { selfcheck } from '../../src/course/selfcheck.ts';
import { textWidth } from '../../src/io/text-width.ts';
import { temporaryFolder } from '../temporary-folder.ts';
import { passed } from './attempt.ts';

const FILES = {
  'README.md': '# 20.3 Double',
  'solution.ts': `export default {
      double(x: number): number {
        // #hole double x
        return 2 * x;
        // #end
      },
    };`,
  'exercise.ts': `import { caseStage, defineExercise, runStage } from 'crosscore/exercise';
    const stage = caseStage({ name: 'double', property: 'It doubles.', sizes: [2, 3],
      check: (program, { size }) => program.double(size) === 2 * size ? null : 'Wrong for ' + size + '.' });
    const row = async (name, program) => [name, (await runStage(stage, program)).sentence ?? 'passes'];
    export default defineExercise({ id: '20.3', title: 'Double', task: 'Double.', minutes: 1, writes: 'program', hints: ['Add.'], stages: [stage],
      tables: [{ title: 'Which program doubles?', head: ['program', 'verdict'],
        rows: async ({ program }) => [await row('yours', program), await row('square', { double: (x) => x * x })] }] });`,
};

function double() {
  const folder = join(temporaryFolder(), '20.3-double');
  mkdirSync(folder);
  for (const [name, text] of Object.entries(FILES)) writeFileSync(join(folder, name), text);
  return exerciseIn(folder);
}

test('a pass fills the tables, in which the same stage judges a shipped program', async () => {
  const found = await double();
  const path = join(temporaryFolder({ 'mine.ts': readFileSync(found.solution, 'utf8') }), 'mine.ts');
  expect((await judge(found, path, { effort: 'default' }, () => {})).tables?.[0].rows).toEqual([
    ['yours', 'passes'],
    ['square', 'Wrong for 3.'],
  ]);
  expect((await judge(found, path, { effort: 'quick' }, () => {})).tables).toBeUndefined();
});

test('a malformed table is an error of the author', async () => {
  const found = await double();
  const withTable = (table: object) => ({ ...found.exercise, tables: [{ title: 'T', head: ['a', 'b'], ...table }] });
  expect(malformed(withTable({}) as never, found.name)).toMatch(/^expected a function as tables\[0\]\.rows/);
  await expect(selfcheck({ ...found, exercise: withTable({ rows: () => [['a']] }) as never }, 'quick')).rejects.toThrow(
    `Expected 2 strings in each row of 'T', found ["a"].`,
  );
});

test('the page and terminals of any width show every cell', () => {
  const head = ['level', 'lost update', 'write skew', 'phantom'];
  const tables = [{ title: 'Which anomalies occur?', head, rows: [['read committed', 'yes', '<b>', 'sometimes']] }];
  expect(coursePage({ ...passed(), tables })).toMatch(/Which anomalies occur\?<\/h2>.*&lt;b&gt;/s);
  for (const columns of [30, 80]) {
    const lines: string[] = [];
    printPass({ line: (text = '') => lines.push(text), columns, colour: false }, [], { ...passed(), tables });
    for (const line of lines) expect(textWidth(line), line).toBeLessThanOrEqual(columns);
    for (const cell of [...head, ...tables[0].rows[0]]) expect(lines.join('\n')).toContain(cell);
  }
});
