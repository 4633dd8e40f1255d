import { existsSync } from 'node:fs';
import { expect, test } from 'vitest';
import {
  duplicateFiles,
  filesOf,
  pathOf,
  RELEASES,
  readRecorded,
  releasesChanging,
  releasesWith,
  unchangedFiles,
} from './releases.ts';

test('each version of a file is tested exactly once', () => {
  const textOf = (release: string) => readRecorded(pathOf(release, 'mine.ts.txt'));
  const versions = new Set(releasesWith('mine.ts.txt').map(textOf));
  expect(releasesChanging('mine.ts.txt').map(textOf)).toEqual([...versions]);
});

test('a folder is skipped only if all its files are the same', () => {
  expect(releasesChanging('own-exercise')).not.toContain('0.8.0');
  expect(releasesChanging('programs')).toEqual(RELEASES);
});

test.each(RELEASES)('%s stores no file again, and finds its unchanged ones', (release) => {
  expect(duplicateFiles(release), 'Run `npx node test/release/deduplicate.ts`.').toEqual({});
  expect(Object.keys(unchangedFiles(release)).filter((name) => !existsSync(pathOf(release, name)))).toEqual([]);
});

test('a folder lists its own files and those that an earlier release stores', () => {
  const files = filesOf('0.6.0', 'checked');
  expect(files).toContain(pathOf('0.5.0', 'checked/_futex.mjs.txt'));
  expect(files).toHaveLength(10);
});
