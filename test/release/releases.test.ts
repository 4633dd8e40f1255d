import { expect, test } from 'vitest';
import { pathOf, RELEASES, readRecorded, releasesChanging, releasesWith } from './releases.ts';

test('each version of a file is tested exactly once', () => {
  const textOf = (release: string) => readRecorded(pathOf(release, 'mine.ts.txt'));
  const versions = new Set(releasesWith('mine.ts.txt').map(textOf));
  expect(releasesChanging('mine.ts.txt').map(textOf)).toEqual([...versions]);
});

test('a folder is skipped only if all its files are the same', () => {
  expect(releasesChanging('own-exercise')).not.toContain('0.8.0');
  expect(releasesChanging('programs')).toEqual(RELEASES);
});
