/** Which row challenges a baseline, and whether it wins, with an example on both sides of each boundary. */
import { expect, test } from 'vitest';
import { contestOf } from '../../src/results/values/baseline-contest.ts';
import { correctedRatio, directionBeyond, isClearGain, isOpenGain } from '../../src/results/values/contest.ts';
import { isOpenDifference, outcomeBeyond } from '../../src/results/values/outcome.ts';
import { exactRun, type Times } from '../lab/exact-rows.ts';

const SPEEDUP = { cells: [], quantity: 'speed', unit: 'x' };

test.for([
  [1.051, 2, 'gain'],
  [1.05, 2, 'unclear'],
  [0.5, 1 / 1.05, 'unclear'],
  [0.5, 1 / 1.051, 'loss'],
  [null, null, 'unclear'],
] as const)('an interval from %f to %f, with a margin of 1.05: %s', ([low, high, direction]) => {
  expect(directionBeyond({ low, high }, 1.05)).toBe(direction);
});

test.for([
  [[1.06, 1.1, 1.2], 0.05, 'clear'],
  [[1.04, 1.06, 1.26], 0.05, 'open'],
  [[1.04, 1.06, 1.2], 0.05, 'ruled out'],
  [[0.9, 1.04, 1.24], 0.05, 'ruled out'],
  [[0.9, 1.04, 1.26], 0.05, 'open'],
  [[1.5, 1.5, 1.5], 0.6, 'ruled out'],
  [[1.5, 1.5, 1.7], 0.6, 'open'],
  [[null, 0.5, null], 0.05, 'open'],
] as const)('a gain of %j, with a noise floor of %f, is %s', ([[low, estimate, high], ratio, outcome]) => {
  const run = exactRun({ tas: 100, mcs: 100 }).record;
  const record = { ...run, noiseFloor: { ratio, betweenRuns: ratio, from: 'calibrate', at: run.startedAt } };
  const gain = { ...SPEEDUP, cells: record.cells.map(({ id }) => id), low, estimate, high };
  expect([isClearGain(record, gain), isOpenGain(record, gain)]).toEqual([outcome === 'clear', outcome === 'open']);
});

/** The baseline is `tas`, with 100 ns. */
function contest(times: Times, preferred = '') {
  const { record, rows } = exactRun({ tas: 100, ...times });
  const { tas, ...others } = rows;
  const { challenger, gain } = contestOf(record, tas, Object.values(others), (row) => row === rows[preferred])!;
  expect(gain.cells).toEqual([challenger.cell.id, tas.cell.id]);
  return [challenger.cell.subject, isClearGain(record, gain)];
}

test.for([
  ['a lead beyond the noise floor', { mcs: 94.5 }, ['mcs', true]],
  ['a lead within it', { mcs: 96 }, ['mcs', false]],
  ['slower rows only', { mcs: 104, clh: 127 }, ['mcs', false]],
  ['a row within the floor of the fastest', { mcs: 50, clh: 52 }, ['mcs', true]],
  ['a noisy lead', { mcs: [80, 1.2] }, ['mcs', false]],
  ['a noisy lead, and a smaller one that is clear', { mcs: [50, 2], clh: 90 }, ['clh', true]],
  ['a lead that is clear as the best of two', { mcs: [80, 1.14], clh: 85 }, ['mcs', true]],
  ['the same lead as the best of four', { mcs: [80, 1.14], clh: 85, ttas: 300, ticket: 300 }, ['clh', true]],
] as const)('the challenger, and whether its gain is clear, with %s', ([, times, expected]) => {
  expect(contest(times)).toEqual(expected);
});

test.for([
  ['ties', { mcs: 50, clh: 52 }, 'clh'],
  ['is clearly slower', { mcs: 50, clh: 53 }, 'mcs'],
  ['is noisy and 1.24x behind', { mcs: 50, clh: [62, 1.3] }, 'clh'],
  ['is noisy and 1.26x behind', { mcs: 50, clh: [63, 1.3] }, 'mcs'],
  ['ties, but does not beat the baseline', { mcs: 94, clh: 97 }, 'mcs'],
] as const)('the challenger, if the preferred row %s', ([, times, challenger]) => {
  expect(contest(times, 'clh')[0]).toBe(challenger);
});

test('the best of five has the interval of a level of 99 %', () => {
  const { record, rows } = exactRun({ tas: 100, mcs: [50, 1.2] });
  const highs = [1, 5].map((comparisons) => correctedRatio(record, rows.mcs, rows.tas, comparisons)?.high);
  expect(highs).toEqual([expect.closeTo(2.4), expect.closeTo(2 * 1.2 ** (4.032 / 2.571))]);
});

test.for([
  [1.24, false],
  [1.26, true],
  [1 / 1.24, false],
  [1 / 1.26, true],
] as const)('an undecided ratio of %f is news only beyond a tie: %s', ([estimate, isOpen]) => {
  const ratio = { ...SPEEDUP, estimate, low: 0.5, high: 2 };
  expect(isOpenDifference(outcomeBeyond(ratio, [], 1.05))).toBe(isOpen);
});
