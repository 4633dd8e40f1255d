import { expect, test } from 'vitest';
import { exerciseFolders, exerciseIn } from '../../src/course/find.ts';
import { starterFiles } from '../../src/course/starter.ts';

test('a template repository allows git dependencies only if crosscore is one', async () => {
  const exercises = [await exerciseIn(exerciseFolders()[0])];
  expect(starterFiles(exercises, 'git+file:///crosscore').get('.npmrc')).toBe('allow-git=root\n');
  expect(starterFiles(exercises, 'file:vendor/crosscore.tgz').has('.npmrc')).toBe(false);
});
