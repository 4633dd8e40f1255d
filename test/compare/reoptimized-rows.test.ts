import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { Occurrence } from '../../src/compare/cases.ts';
import { differInCode, differInScenario } from '../../src/compare/other-code.ts';
import { PROJECT } from '../../src/io/paths.mjs';
import { codeHash } from '../../src/lab/measure/code-hash.ts';
import { sampleRecord } from '../results/sample.ts';

const RELEASED = '24c25cf21040b5e2';
const TODAY = codeHash(join(PROJECT, 'bench/adapters/repeat.ts'));
const record = sampleRecord();

function run(scenario: string, { subject = 'a', callNs = 10_000, reoptimized = 0 } = {}): Occurrence {
  const [cell] = record.cells;
  const trials = cell.trials.map((trial) => ({
    ...trial,
    figures: { reoptimized },
    perThread: trial.perThread.map((thread) => ({ ...thread, ops: trial.durationNs / callNs })),
  }));
  return { record, cell: { ...cell, subjectHash: subject, usedCode: { subject, scenario }, trials } };
}

test.for<[string, boolean, Occurrence, Occurrence]>([
  ['a row that is now optimized again', false, run(RELEASED), run(TODAY, { reoptimized: 1 })],
  ['a row that stays optimized', true, run(RELEASED), run(TODAY)],
  ['an edited row with long calls', false, run(RELEASED), run(TODAY, { subject: 'b' })],
  ['an edited row with short calls', true, run(RELEASED, { callNs: 50 }), run(TODAY, { subject: 'b' })],
  ['an edit between two earlier runs', true, run(RELEASED), run(RELEASED, { subject: 'b' })],
  ['an edit between two new runs', true, run(TODAY, { reoptimized: 1 }), run(TODAY, { subject: 'b' })],
  ['any other loop', false, run(RELEASED), run('other')],
])('the baseline is valid for %s: %s', ([, isValid, before, after]) => {
  expect([differInScenario([before, after]), differInScenario([after, before])]).toEqual([!isValid, !isValid]);
});

test('optimizing again is no difference between machines', () => {
  const differs = [0, 1].map((reoptimized) => differInCode([run(RELEASED), run(TODAY, { reoptimized })]));
  expect(differs).toEqual([false, true]);
});
