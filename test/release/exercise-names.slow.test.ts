import { basename } from 'node:path';
import { expect, test } from 'vitest';
import { folderOf } from '../../src/cli/exercise/choose.ts';
import { exerciseFolders } from '../../src/course/find.ts';
import { filesOf, releasesWith } from './releases.ts';

/** Of three characters or more. An id is no part: 5.2 does not name 15.2. */
function partsOf(name: string): string[] {
  const parts = [...name].flatMap((_, from) =>
    [...name.slice(from + 2)].map((_, more) => name.slice(from, from + 3 + more)),
  );
  return parts.filter((part) => !/^\d+\.\d+$/.test(part));
}

test.each(releasesWith('learner'))('every abbreviation that named an exercise in %s still names it', (release) => {
  const files = filesOf(release, 'learner').map((path) => basename(path, '.ts.txt'));
  const names = files.filter((name) => /^\d/.test(name));
  const folders = exerciseFolders();
  const abbreviations = names.flatMap((name) =>
    partsOf(name)
      .filter((part) => names.every((other) => other === name || !other.includes(part)))
      .map((part) => [part, name]),
  );
  expect(abbreviations.length).toBeGreaterThan(100);
  expect(abbreviations.map(([part]) => [part, basename(folderOf(part, folders))])).toEqual(abbreviations);
});
