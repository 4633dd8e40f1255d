/** Known answers for the ranking of rows, on both sides of each boundary. The run's own noise floor is 5 %. */
import { expect, test } from 'vitest';
import { entrantOf, type RankingOptions, rankColumn } from '../../src/results/values/column-ranking.ts';
import { exactRun, type Times } from '../lab/exact-rows.ts';

function ranking(times: Times, options?: RankingOptions) {
  const { record, rows } = exactRun(times);
  const entrants = Object.keys(times).map((name) => entrantOf(record, rows[name]));
  return rankColumn(entrants, options).map(({ row, slowdown, isTie, isBeaten }) => ({
    name: row.cell.subject,
    slowdown,
    isTie,
    isBeaten,
  }));
}

/** Returns the rank of a row beside one that takes 100 ns. */
function rankOf(time: Times[string], options?: RankingOptions) {
  const [fastest, other] = ranking({ mcs: time, tas: 100 }, options);
  expect(fastest).toEqual({ name: 'tas', slowdown: 1, isTie: true, isBeaten: false });
  return [other.slowdown, other.isTie, other.isBeaten];
}

test('the rows come fastest first, each with its time divided by the shortest', () => {
  expect(ranking({ clh: 40, tas: 10, mcs: 20 })).toEqual([
    { name: 'tas', slowdown: 1, isTie: true, isBeaten: false },
    { name: 'mcs', slowdown: 2, isTie: false, isBeaten: true },
    { name: 'clh', slowdown: 4, isTie: false, isBeaten: true },
  ]);
});

test.for([
  [104, [1, true, false]],
  [106, [1.1, true, true]],
  [124, [1.2, true, true]],
  [126, [1.3, false, true]],
  [
    [200, 1.85],
    [2, false, true],
  ],
  [
    [200, 1.95],
    [2, false, false],
  ],
] as const)('by default, %j ns against 100 has the slowdown, tie and defeat %j', ([time, expected]) => {
  expect(rankOf(time)).toEqual(expected);
});

test('a row with 1.25 times the printed time of the fastest is a tie', () => {
  expect(ranking({ tas: 39.6, mcs: 50 })[1]).toMatchObject({ slowdown: 1.25, isTie: true });
});

test('any faster row can beat a row, not only the fastest', () => {
  expect(ranking({ tas: [100, 4], mcs: 150, clh: 300 }).map(({ isBeaten }) => isBeaten)).toEqual([false, false, true]);
});

test.for([
  [0.5, 148, [1.5, true, false]],
  [0.5, 152, [1.5, false, true]],
  [0.1, 108, [1.1, true, false]],
  [0.1, 112, [1.1, true, true]],
  // A lower floor changes neither the run's own floor nor the limit of a tie.
  [0.01, 104, [1, true, false]],
  [0.01, 124, [1.2, true, true]],
] as const)('with a floor of %f, %i ns against 100 has the slowdown, tie and defeat %j', ([floor, ns, expected]) => {
  expect(rankOf(ns, { floor })).toEqual(expected);
});

// With six trials, five comparisons widen an interval by the power t(99 %) / t(95 %) = 4.032 / 2.571.
test.for([
  [1, 1.85, true],
  [2, 1.85, false],
  [5, 1.49, true],
  [5, 1.53, false],
] as const)('with %i comparisons, twice the time with an arm of %f is beaten: %s', ([comparisons, arm, isBeaten]) => {
  expect(rankOf([200, arm], { comparisons })).toEqual([2, false, isBeaten]);
});

test('rows of different runs are ordered by time, but neither beats the other', () => {
  const entrants = [20, 10].map((ns) => {
    const { record, rows } = exactRun({ tas: ns });
    return entrantOf(record, rows.tas);
  });
  expect(rankColumn(entrants)).toMatchObject([
    { slowdown: 1, isTie: true, isBeaten: false },
    { slowdown: 2, isTie: false, isBeaten: false },
  ]);
});
