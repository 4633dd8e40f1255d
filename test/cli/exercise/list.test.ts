import { expect, test } from 'vitest';
import { folderAfter, folderOf } from '../../../src/cli/exercise/choose.ts';
import { listExercises } from '../../../src/cli/exercise/list.ts';
import { CORE_PATH } from '../../../src/course/core-path.ts';
import { exerciseFolders, findExercises } from '../../../src/course/find.ts';

const all = await findExercises();

function listAfter(passed: readonly string[]): string {
  const lines: string[] = [];
  const output = { line: (text = '') => lines.push(text), columns: 80, colour: false };
  const progressOf = ({ exercise }: (typeof all)[number]) => ({ hasPassed: passed.includes(exercise.id), rungs: 0 });
  listExercises(output as never, all, { progressOf, fileOf: () => null } as never);
  return lines.join('\n');
}

test('the list marks the core path, and suggests it before the optional exercises', () => {
  expect([...listAfter([]).matchAll(/^([\d.]+) +\* /gm)].map(([, id]) => id)).toEqual(CORE_PATH);
  expect(listAfter([])).toMatch(/^Next: .* 0\.1 --start$/m);
  expect(listAfter(['0.1', '6.1', '0.2', '5.1', '1.1'])).toMatch(/^Next: .* 5\.4 --start$/m);
  expect(listAfter(CORE_PATH)).toMatch(/^Next: .* 1\.2 --start$/m);
});

test.each([
  ['5.2', '6.2'],
  ['13.3', '1.2'],
  ['1.2', '4.2'],
])('the page of %s links to %s as the next exercise', (id, next) => {
  const folders = exerciseFolders();
  expect(folderAfter(folderOf(id, folders), folders)).toBe(folderOf(next, folders));
});
