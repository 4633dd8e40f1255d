/** The gate's outcomes for known changes. gate-findings.test.ts has every kind of finding. */

import { expect, test } from 'vitest';
import type { Side } from '../../src/compare/shared/runs/read-sides.ts';
import { compareVersions } from '../../src/compare/versions/compare-versions.ts';
import { gateOf } from '../../src/compare/versions/gate.ts';
import type { Cell } from '../../src/results/format/schema.ts';
import { runOn, sideOf } from './series.ts';

interface Change {
  /** The time of `mcs` in each run. Every case of the baseline takes 100 ns. */
  readonly mcsNs?: readonly number[];
  readonly counts?: readonly number[];
  readonly mcs?: Partial<Cell>;
}

const always = (ns: number): number[] => Array(5).fill(ns);

function sideWith({ mcsNs = always(100), counts = [2, 4], mcs }: Change): Side {
  const runs = mcsNs.map((ns, nth) => {
    const run = runOn({ cpus: 4, sweep: counts, costNs: (subject) => (subject === 'mcs' ? ns : 100) + nth / 10 });
    return { ...run, cells: run.cells.map((cell) => (cell.subject === 'mcs' ? { ...cell, ...mcs } : cell)) };
  });
  return sideOf(runs);
}

const baseline = sideWith({});

function outcomesOf(change: Change, reference: string | null = null): string[] {
  const sides = [baseline, sideWith(change)];
  const comparison = compareVersions(sides, { reference });
  return [false, true].map((isStrict) => gateOf(sides, comparison, [], { isStrict }).outcome);
}

test.for<[what: string, change: Change, usual: string, strict: string]>([
  ['no change', {}, 'passed', 'passed'],
  ['a faster case', { mcsNs: always(50) }, 'passed', 'passed'],
  ['a slower case', { mcsNs: always(200) }, 'slower', 'slower'],
  ['a missing case', { counts: [4] }, 'undecided', 'undecided'],
  ['a slower case beside a missing one', { counts: [4], mcsNs: always(200) }, 'slower', 'slower'],
  ['a case that is very slow in two runs', { mcsNs: [100, 1000, 100, 1000, 100] }, 'undecided', 'undecided'],
  ['a single run', { mcsNs: [100] }, 'undecided', 'undecided'],
  ['a wrong result', { mcs: { checks: { invariantsHeld: false, details: ['It lost one.'] } } }, 'failed', 'failed'],
])('%s, without and with --strict', ([, change, ...outcomes]) => {
  expect(outcomesOf(change)).toEqual(outcomes);
});

test('a file that could not be read makes the gate inconclusive, since it may have held a whole lab', () => {
  const sides = [baseline, sideWith({})];
  const comparison = compareVersions(sides);
  expect(gateOf(sides, comparison, ['before/locks.json: Expected JSON.']).outcome).toBe('undecided');
});

test('with --reference, a case fails if it falls behind the reference, and passes if it gains on it', () => {
  const [behind, ahead] = ['mcs', 'ticket'].map((reference) => outcomesOf({ mcsNs: always(50) }, reference)[0]);
  expect([behind, ahead]).toEqual(['slower', 'passed']);
});

test.for([
  { threshold: 0.1, outcome: 'slower' },
  { threshold: 0.5, outcome: 'passed' },
])('30 % more time on the third side, with a threshold of $threshold: $outcome', ({ threshold, outcome }) => {
  const sides = [baseline, sideWith({}), sideWith({ mcsNs: always(130) })];
  const comparison = compareVersions(sides, { threshold });
  expect(gateOf(sides, comparison, []).outcome).toBe(outcome);
});
