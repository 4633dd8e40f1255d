import { expect, test } from 'vitest';
import { setupWarnings } from '../../src/compare/shared/cases/setup-notes.ts';
import { differInMethod, METHOD } from '../../src/results/format/method.ts';
import { type LabResult, SCHEMA_VERSION } from '../../src/results/format/schema.ts';
import { upgradeRun } from '../../src/results/format/upgrade-run.ts';
import { sampleRecord } from './sample.ts';

function runOf(version: string, schemaVersion: string, method: number): LabResult {
  const record = sampleRecord();
  const stored = { ...record, schemaVersion, lab: { ...record.lab, version }, config: { ...record.config, method } };
  return upgradeRun(stored);
}

test.each([
  ['0.6.0', '1.5', true],
  ['0.7.0', '1.5', true],
  ['0.7.0', '1.6', false],
])('a run of %s in format %s has another method than one of 0.8.0: %s', (version, format, differs) => {
  const warnings = setupWarnings([[runOf(version, format, 2)], [runOf('0.8.0', SCHEMA_VERSION, 3)]], ['a', 'b']);
  expect(warnings.some((text) => text.startsWith('Measuring method'))).toBe(differs);
});

test.for([
  ['js', true],
  ['wasm', false],
] as const)('a case in %s had another method in 0.10.0: %s', ([backend, differs]) => {
  const runs = [runOf('0.10.0', '1.9', 3), runOf('0.11.0', SCHEMA_VERSION, METHOD)];
  expect(differInMethod(runs, [{ ...runs[0].cells[0], backend }])).toBe(differs);
});
