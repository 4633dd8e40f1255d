import { expect, test } from 'vitest';
import { printChallenge } from '../../../src/cli/exercise/faster-print.ts';
import { EXIT } from '../../../src/cli/terminal/failure.ts';
import { CURRENT, FIRST, shareOfTarget } from '../../../src/course/challenge/lab.ts';
import type { Challenge } from '../../../src/course/exercise.ts';
import type { Cell, LabResult } from '../../../src/results/format/schema.ts';
import { createRandom } from '../../../src/stats/random.ts';
import { type CellPlan, sampleCell, sampleRecord, withPlans } from '../../results/sample.ts';

const TARGET = 'spsc-cached';

/** The speeds are shares of the target's. */
function runWith(first: number, current: number, plan: Partial<CellPlan> = {}, change: Partial<Cell> = {}): LabResult {
  const random = createRandom(1);
  const cell = (subject: string, share: number, more: Partial<CellPlan> = {}): Cell =>
    sampleCell({ scenario: 'throughput', backend: 'wasm', subject, value: 1e7 * share, ...more }, random);
  const cells = [cell(TARGET, 1), cell(FIRST, first), { ...cell(CURRENT, current, plan), ...change }];
  const sample = sampleRecord();
  const section = { ...sample.sections[0], id: 'challenge', cells: cells.map(({ id }) => id), baseline: cells[0].id };
  return withPlans({ ...sample, cells, sections: [section] });
}

const CHALLENGE = { lab: 'ringbuf', section: 'one-at-a-time', target: TARGET };

function printed(record: LabResult, challenge: Challenge = CHALLENGE): { code: number; text: string } {
  const lines: string[] = [];
  const output = { line: (text = '') => void lines.push(text), columns: 500, colour: false };
  return { code: printChallenge(output, record, '1.1', challenge), text: lines.join('\n') };
}

function exitCodeOf(record: LabResult): number {
  return printed(record).code;
}

test.for([
  { first: 0.2, current: 1, code: EXIT.done },
  { first: 0.2, current: 0.75, code: EXIT.done },
  { first: 0.2, current: 0.67, code: EXIT.inconclusive },
  { first: 0.2, current: 0.6, code: EXIT.regression },
  { first: 2, current: 0.2, code: EXIT.regression },
])('an answer at $current of the target, after one at $first, exits with $code', ({ first, current, code }) => {
  const record = runWith(first, current);
  expect(shareOfTarget(record, TARGET)?.estimate).toBeCloseTo(current, 1);
  expect(exitCodeOf(record)).toBe(code);
});

test.for([
  { first: 0.2, current: 1, isGainless: false },
  { first: 0.64, current: 1, isGainless: false },
  { first: 0.69, current: 0.69, isGainless: false },
  { first: 0.69, current: 0.75, isGainless: true },
  { first: 1, current: 1, isGainless: true },
  { first: 1, current: 0.2, isGainless: true },
])(
  'a first answer at $first, and then $current, leaves nothing to gain: $isGainless',
  ({ first, current, isGainless }) => {
    const { text } = printed(runWith(first, current));
    expect(text.includes('nothing to gain')).toBe(isGainless);
    expect(text.includes('1.1 --faster --machine xeon-2s')).toBe(isGainless);
    expect(text.includes('Target met')).toBe(!isGainless && current === 1);
  },
);

test('the error of the model does not raise the target of a simulated challenge', () => {
  const simulated = (record: LabResult): LabResult => ({
    ...record,
    cells: record.cells.map((cell) => ({ ...cell, simulated: true })),
  });
  expect([0.75, 0.6].map((current) => exitCodeOf(simulated(runWith(0.2, current))))).toEqual([
    EXIT.done,
    EXIT.regression,
  ]);
  expect(printed(simulated(runWith(1, 1))).text).not.toContain('--machine');
});

test('a good estimate does not decide with scattered trials, too few trials or a busy machine', () => {
  const quiet = runWith(0.2, 1);
  const records = [
    runWith(0.2, 0.8, { shape: (trial) => (trial % 2 === 0 ? 2 : 0.5) }),
    runWith(0.2, 1, { trials: 2 }),
    { ...quiet, environment: { ...quiet.environment, otherLoadPct: 60 } },
  ];
  expect(records.map(exitCodeOf)).toEqual(records.map(() => EXIT.inconclusive));
});

test('an answer that breaks an invariant of the benchmark fails', () => {
  const checks = { invariantsHeld: false, details: ['An item was lost.'] };
  expect(exitCodeOf(runWith(0.2, 3, {}, { checks }))).toBe(EXIT.incorrect);
});
