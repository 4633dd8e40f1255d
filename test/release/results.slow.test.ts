import { expect, test } from 'vitest';
import { readNativeResult } from '../../src/results/format/native-result.ts';
import { readResult, readResults } from '../../src/results/format/read-result.ts';
import { pathOf, readRecorded, releasesWith } from './releases.ts';
import { RESULTS, testReports } from './results.ts';

test.each(RESULTS)('$name is read with every key and value', ({ text }) => {
  expect(readResult(text)).toEqual(JSON.parse(text));
});

test.each(releasesWith('native.json.gz'))('the native-result of %s is read with every key and value', (release) => {
  const text = readRecorded(pathOf(release, 'native.json.gz'));
  expect(readNativeResult(text)).toEqual(JSON.parse(text));
});

test.each(releasesWith('suite.json.gz'))('the suite-result of %s is read with every key and value', (release) => {
  const text = readRecorded(pathOf(release, 'suite.json.gz'));
  expect(readResults(Buffer.from(text)).suite).toEqual(JSON.parse(text));
});

test('this tier renders several files of each format version', () => {
  const byVersion = Map.groupBy(RESULTS, ({ text }) => JSON.parse(text).schemaVersion);
  for (const [version, files] of byVersion)
    expect(files.filter(({ tier }) => tier === 'default').length, version).toBeGreaterThan(1);
});

testReports('default');
