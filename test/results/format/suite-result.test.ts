import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { collect } from '../../../src/compare/collect/collect.ts';
import { readSides } from '../../../src/compare/shared/runs/read-sides.ts';
import { readResult, readResults } from '../../../src/results/format/read-result.ts';
import { suiteJsonSchema } from '../../../src/results/format/suite-result.ts';
import { temporaryFolder } from '../../temporary-folder.ts';
import { sampleRecord } from '../sample.ts';
import { suiteOf } from '../sample-suite.ts';

const one = sampleRecord();
const other = { ...one, runId: 'other', lab: { ...one.lab, name: 'locks' } };
const suite = suiteOf([one, other], [{ lab: 'numa', reason: 'interrupted' }]);
const text = JSON.stringify(suite);

test("a suite's runs read as they do from files of their own, also compressed and from a later 1.x", () => {
  const runs = [one, other].map((run) => readResult(JSON.stringify(run)));
  expect(readResults(text).runs).toEqual(runs);
  expect(readResults(JSON.stringify(one))).toEqual({ runs: [runs[0]], suite: null });
  const later = { ...suite, schemaVersion: '1.7', added: 1 };
  expect(readResults(gzipSync(JSON.stringify(later))).suite).toEqual({ ...later, runs });
});

test('a suite of 1.x may hold runs of 2.x, and the file of a single lab has its own versions', () => {
  const run = { ...one, schemaVersion: '2.3' };
  for (const file of [run, { ...suite, runs: [run] }])
    expect(readResults(JSON.stringify(file)).runs).toMatchObject([{ schemaVersion: '2.3' }]);
  expect(() => readResults(JSON.stringify({ ...one, schemaVersion: '3.0' }))).toThrow('1.x or 2.x, found "3.0"');
});

const crowded = { ...other, cells: [{ ...other.cells[0], trials: Array(1001).fill(other.cells[0].trials[0]) }] };

test.each([
  [{ schemaVersion: '2.0' }, 'Expected schemaVersion 1.x, found "2.0"'],
  [{ runs: [one, { ...other, schemaVersion: '3.0' }] }, 'but runs[1].schemaVersion: '],
  [{ schema: 'other' }, '"schema": "lab-result" or "suite-result", found "other"'],
  [{ runs: [] }, 'but runs: Too small'],
  [{ runs: [one, null] }, 'but runs[1]: Invalid input'],
  [{ runs: [one, { ...other, runId: 7 }] }, 'but runs[1].runId: Invalid input'],
  [{ runs: [one, { ...other, cells: [] }] }, 'but runs[1].sections[0]: there is no cell'],
  [{ runs: [one, other, one] }, `but runs[2]: lab ${one.lab.name} occurs twice`],
  [{ runs: [one, crowded] }, 'found 1001 in runs[1].cells[0]'],
])('a wrong suite is rejected with the place of the fault: %#', (change, message) => {
  expect(() => readResults(JSON.stringify({ ...suite, ...change }))).toThrow(message);
});

test('the JSON Schema describes the runs', () => {
  expect(suiteJsonSchema()).toMatchObject({
    title: 'suite-result 1.0',
    properties: { runs: { items: { properties: { schema: { const: 'lab-result' } } } } },
  });
});

test('compare and collect read every run of a suite, named or in a folder', async () => {
  const folder = temporaryFolder({ 'suite.json': text });
  for (const path of [folder, join(folder, 'suite.json')]) {
    const { sides } = await readSides([['typed', path]]);
    expect(sides.map(({ runs }) => runs.map(({ record }) => record.runId))).toEqual([[one.runId, 'other']]);
    const { collection } = await collect([path], new AbortController().signal, () => {});
    expect([...collection.runs.keys()]).toEqual([one.runId, 'other']);
  }
});
