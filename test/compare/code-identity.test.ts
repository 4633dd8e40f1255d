import { expect, test } from 'vitest';
import { codeOf, withUnusualCode } from '../../src/compare/collect/unusual-code.ts';
import type { Occurrence } from '../../src/compare/shared/cases/cases.ts';
import { differInCode, differInScenario } from '../../src/compare/shared/cases/other-code.ts';
import type { Cell } from '../../src/results/format/schema.ts';
import { upgradeRun } from '../../src/results/format/upgrade-run.ts';
import { sampleRecord } from '../results/sample.ts';

const sample = sampleRecord();

function run(fields: Partial<Cell>): Occurrence {
  return { cell: { ...sample.cells[0], backend: 'wasm', ...fields }, record: sample };
}

const usedCode = { subject: 'ring', scenario: 'loop', kernel: 'bytes' };

test.each<[string, Partial<Cell>, boolean, boolean]>([
  ['other imports', { subjectCodeHash: 'x', scenarioCodeHash: 'x', usedCode }, false, false],
  ['other sources of the same kernel', { usedCode: { ...usedCode, subject: 'x', scenario: 'x' } }, false, false],
  ['another kernel', { usedCode: { ...usedCode, kernel: 'x' } }, true, false],
  ['another loop', { usedCode: { ...usedCode, scenario: 'x', kernel: 'x' } }, true, true],
  [
    'no kernel, as in a simulation',
    { subjectCodeHash: 'x', usedCode: { subject: 'ring', scenario: 'loop' } },
    false,
    false,
  ],
  ['only the older hashes, which are equal', {}, false, false],
  ['only the older hashes, which differ', { subjectCodeHash: 'x' }, true, false],
  ['no hashes', { subjectCodeHash: undefined, scenarioCodeHash: undefined }, false, false],
])('a run is compared with one that has %s', (_, fields, isOtherCode, isOtherLoop) => {
  const runs = [run({ usedCode }), run(fields)];
  expect([differInCode(runs), differInScenario(runs)]).toEqual([isOtherCode, isOtherLoop]);

  const codes = [runs[0], ...runs].map(({ cell, record }) => codeOf([cell], record));
  const unusual = withUnusualCode(new Map(codes.entries()), (code) => new Set(code === null ? [] : [code]));
  expect(unusual).toEqual(isOtherCode ? [2] : []);
});

test.each([
  ['the reference machine', 1.68, 2, 'other bytes', false],
  ['a machine with a shorter pause', 1.23, 2, 'other bytes', true],
  ['a machine with a longer pause', 2.1, 2, 'other bytes', true],
  ['one thread, which never waits', 1.23, 1, 'other bytes', false],
  ['a kernel that never pauses', 1.23, 2, 'bytes', false],
])('a baseline with an uncalibrated pause: %s', (_, aluNs, threads, kernel, isMarked) => {
  const [baseline, later] = [run({ usedCode, threads }), run({ usedCode: { ...usedCode, kernel }, threads })];
  const controls = [{ name: 'alu, before', value: aluNs, unit: 'ns' }];
  const runs = [
    { ...baseline, record: upgradeRun({ ...baseline.record, controls }) },
    { ...later, record: { ...later.record, controls, pauseNs: { wasm: 116 } } },
  ];
  expect([differInCode(runs), differInScenario(runs)]).toEqual([isMarked, isMarked]);
});
