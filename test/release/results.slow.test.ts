import { expect, test } from 'vitest';
import { readNativeResult } from '../../src/results/format/native-result.ts';
import type { TrafficDiagram } from '../../src/results/format/schema.ts';
import { storedRun, storedRuns } from '../results/stored.ts';
import { lostConclusions, withoutOldConclusions } from './old-conclusions.ts';
import { pathOf, readRecorded, releasesWith } from './releases.ts';
import { RESULTS, testReports } from './results.ts';

/** Reading adds what a file's version did not store. It corrects the method of 0.7.0, and drops a false diagram of 0.8.0. */
function storedIn(text: string): object {
  const [isOf07, isOf08] = [text.includes('"1.6"') && text.includes('"0.7.0"'), text.includes('"0.8.0"')];
  return JSON.parse(text, (key, value) => {
    if (isOf07 && key === 'method' && value === 2) return 3;
    if (isOf08 && key === 'diagrams') return value.filter(({ cell }: TrafficDiagram) => !cell.includes('/cas-loop/'));
    return value?.schema === 'lab-result' ? withoutOldConclusions(value) : value;
  });
}

test.each(RESULTS)('$name is read with every key and value', ({ text }) => {
  const run = storedRun(text);
  expect(run).toMatchObject(storedIn(text));
  expect(lostConclusions(JSON.parse(text), run)).toEqual([]);
});

test.each(releasesWith('native.json.gz'))('the native-result of %s is read with every key and value', (release) => {
  const text = readRecorded(pathOf(release, 'native.json.gz'));
  expect(readNativeResult(text)).toEqual(JSON.parse(text));
});

test.each(releasesWith('suite.json.gz'))('the suite-result of %s is read with every key and value', (release) => {
  const text = readRecorded(pathOf(release, 'suite.json.gz'));
  const { suite, runs } = storedRuns(Buffer.from(text));
  expect(suite).toMatchObject(storedIn(text));
  const stored = JSON.parse(text).runs;
  expect(runs.flatMap((run, at) => lostConclusions(stored[at], run))).toEqual([]);
});

test('this tier renders several files of each format version', () => {
  const byVersion = Map.groupBy(RESULTS, ({ text }) => JSON.parse(text).schemaVersion);
  for (const [version, files] of byVersion)
    expect(files.filter(({ tier }) => tier === 'default').length, version).toBeGreaterThan(1);
});

testReports('default');
