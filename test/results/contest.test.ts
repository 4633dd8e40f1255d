/** Who wins, ties or stays undecided against a baseline, with an example on both sides of each boundary. */
import { expect, test } from 'vitest';
import { undecidedOf } from '../../src/results/text/undecided.ts';
import { contestOf } from '../../src/results/values/baseline-contest.ts';
import { correctedRatio, directionBeyond, outcomeOfGain } from '../../src/results/values/contest.ts';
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
  [[1.06, 1.1, 1.2], 1.05, 'challenger'],
  [[1.04, 1.06, 1.2], 1.05, 'open'],
  [[0.9, 1.04, 1.24], 1.05, 'baseline'],
  [[0.9, 1.04, 1.26], 1.05, 'open'],
  [[1.5, 1.5, 1.5], 1.6, 'baseline'],
  [[null, 0.5, null], 1.05, 'open'],
] as const)('a gain of %j, where %f is required: %s', ([[low, estimate, high], above, outcome]) => {
  expect(outcomeOfGain({ ...SPEEDUP, low, estimate, high, required: { above } })).toBe(outcome);
});

/** The baseline is `tas`, with 100 ns. */
function contest(times: Times, preferred = '') {
  const { record, rows } = exactRun({ tas: 100, ...times });
  const { tas, ...others } = rows;
  const { winner, ties, inconclusive } = contestOf(
    record,
    tas,
    Object.values(others),
    (row) => row === rows[preferred],
  )!;
  return [winner, ties, inconclusive].map((own) =>
    [own ?? []]
      .flat()
      .map(({ cell }) => cell.subject)
      .join(),
  );
}

test.for([
  ['a lead beyond the noise floor', { mcs: 94.5 }, ['mcs', '', '']],
  ['a lead within it', { mcs: 96 }, ['tas', 'mcs', '']],
  ['a challenger just behind', { mcs: 104 }, ['tas', 'mcs', '']],
  ['a challenger 1.2x behind', { mcs: 120 }, ['tas', 'mcs', '']],
  ['a challenger 1.3x behind', { mcs: 130 }, ['tas', '', '']],
  ['a row within the floor of the winner', { mcs: 50, clh: 52 }, ['mcs', 'clh', '']],
  ['a row 1.24x behind', { mcs: 50, clh: 62 }, ['mcs', 'clh', '']],
  ['a row 1.26x behind', { mcs: 50, clh: 63 }, ['mcs', '', '']],
  ['a noisy row 1.24x behind', { mcs: 50, clh: [62, 1.3] }, ['mcs', 'clh', '']],
  ['a noisy row 1.26x behind', { mcs: 50, clh: [63, 1.3] }, ['mcs', '', 'clh']],
  ['ties of a row slightly ahead of the baseline', { mcs: 96, clh: 124 }, ['tas', 'mcs,clh', '']],
  ['ties of a baseline that is slightly ahead', { mcs: 102, clh: 127 }, ['tas', 'mcs', '']],
  ['a noisy lead', { mcs: [80, 1.2] }, ['', '', '']],
  ['a lead that is clear alone', { mcs: [80, 1.18] }, ['mcs', '', '']],
  ['the same lead as the best of three', { mcs: [80, 1.18], clh: 300, ttas: 300 }, ['', '', '']],
] as const)('the winner, the ties and the undecided rows with %s', ([, times, expected]) => {
  expect(contest(times)).toEqual(expected);
});

test.for([
  ['ties', { mcs: 50, clh: 52 }, 'clh'],
  ['is clearly slower', { mcs: 50, clh: 53 }, 'mcs'],
  ['ties, but does not beat the baseline', { mcs: 94, clh: 97 }, 'mcs'],
] as const)('the winner, if the preferred row %s', ([, times, winner]) => {
  expect(contest(times, 'clh')[0]).toBe(winner);
});

test('the best of five has the interval of a level of 99 %', () => {
  const { record, rows } = exactRun({ tas: 100, mcs: [50, 1.2] });
  const highs = [1, 5].map((comparisons) => correctedRatio(record, rows.mcs, rows.tas, comparisons)?.high);
  expect(highs).toEqual([expect.closeTo(2.4), expect.closeTo(2 * 1.2 ** (4.032 / 2.571))]);
});

test.for([
  [1.24, undefined],
  [1.26, false],
  [1 / 1.24, undefined],
  [1 / 1.26, true],
] as const)('an undecided ratio of %f is stated only beyond a tie, inverted: %s', ([estimate, isInverted]) => {
  const ratio = { ...SPEEDUP, estimate, low: 0.5, high: 2 };
  expect(undecidedOf(ratio, new Map())?.isInverted).toBe(isInverted);
});
