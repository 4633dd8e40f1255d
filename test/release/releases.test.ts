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
  const textOf = (release: string) => readRecorded(pathOf(release, 'questions.json'));
  const versions = new Set(releasesWith('questions.json').map(textOf));
  expect(releasesChanging('questions.json').map(textOf)).toEqual([...versions]);
});

test.each(RELEASES)('%s stores no file again, and finds its unchanged ones', (release) => {
  expect(duplicateFiles(release), 'Run `npx node test/release/deduplicate.ts`.').toEqual({});
  expect(Object.keys(unchangedFiles(release)).filter((name) => !existsSync(pathOf(release, name)))).toEqual([]);
});

test('a folder lists its own files and those that an earlier release stores', () => {
  const files = filesOf('0.15.0', 'learner');
  expect(files).toContain(pathOf('0.2.0', 'learner/0.1-pass-it-on.ts.txt'));
  expect(files).toContain(pathOf('0.15.0', 'learner/predictions.ndjson.txt'));
});
