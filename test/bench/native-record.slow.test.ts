import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { nativeTable } from '../../bench/programs/native/table.ts';
import { renderNative } from '../../scripts/sync/native-section.ts';
import { writeWhole } from '../../src/io/write.ts';
import { PROJECT } from '../../src/kernel/registry.ts';
import { readNativeResult } from '../../src/results/format/native-result.ts';
import { readResultFile } from '../../src/results/format/result-file.ts';
import { npm } from '../on-this-system.ts';
import { temporaryFolder } from '../temporary-folder.ts';
import { sampleNative } from './native-sample.ts';

const text = JSON.stringify(sampleNative());

test('a saved record reads back equal, with keys that a later 1.x added', () => {
  const path = join(temporaryFolder({}), 'native.json');
  const record = { ...sampleNative(), schemaVersion: '1.3', mood: 'calm' };
  writeWhole(path, JSON.stringify(record));
  expect(readNativeResult(readResultFile(path))).toEqual(record);
});

test('a file of version 1.0, whose rows have no notes, still opens and renders', () => {
  const old = JSON.stringify({ ...sampleNative(), schemaVersion: '1.0' }, (key, value) =>
    key === 'notes' ? undefined : value,
  );
  const record = readNativeResult(old);
  expect(record).toEqual(JSON.parse(old));
  expect(nativeTable(record.phases)).toContain('spsc-cached');
  expect(renderNative({ path: 'native.json', record })).toContain('| good peer | 10.3 |\n');
});

test.each([
  ['cut off', text.slice(0, 2000), /^Expected JSON, found JSON that is cut off at line/],
  ['without a time', text.replace(/"ns":[\d.]+/, '"ns":null'), /^Expected a valid result file, but phases\[0\]\.rows/],
  ['from a lab', '{"schema":"lab-result"}', /found "lab-result"; give a file that npm run bench:native wrote\.$/],
  ['of version 2', text.replace('"1.1"', '"2.0"'), /^Expected schemaVersion 1\.x, found "2\.0"; .*\.$/],
])('a file %s gives one sentence', (_case, content, sentence) => {
  expect(() => readNativeResult(content)).toThrow(sentence);
});

test('npm run report says that it is no result of a lab', () => {
  const folder = temporaryFolder({ 'native.json': text });
  const { status, stderr } = spawnSync(...npm('run', '--silent', 'report', '--', join(folder, 'native.json')), {
    cwd: PROJECT,
    encoding: 'utf8',
  });
  expect(stderr).toMatch(/^\S+native\.json: Expected .*, found "native-result"; give a file that a lab wrote\.\n$/);
  expect(status).toBe(2);
});

test('the table cuts no name and no number at 80 columns', () => {
  const [phase] = readNativeResult(text).phases;
  const [row] = phase.rows;
  const cost = { ...row.subjects[0].costs.js!, ns: 1234, ratio: { estimate: 120, low: 100, high: 140 } };
  const subjects = [{ ...row.subjects[0], name: 'ring(spsc-fastforward)', costs: { js: cost, wasm: cost } }];
  const printed = nativeTable([{ ...phase, rows: [{ ...row, subjects }] }]);
  expect(printed).not.toContain('…');
  for (const line of printed.split('\n')) expect(line.length).toBeLessThanOrEqual(80);
});
