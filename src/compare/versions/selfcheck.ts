/** How often are verdicts between runs wrong, and how often do they find a difference that is there? */
import { compareRuns, type Run } from '../../stats/compare-runs.ts';
import { EXCLUDED_SLOWDOWN, type Judged, judgeRuns } from '../../stats/judge-runs.ts';
import type { Verdict } from '../../stats/verdict.ts';

/** Two sides that ran identical code. */
export type EqualSides = readonly [readonly Run[], readonly Run[]];

/** The planted difference: the first side takes 10 % longer. */
export const PLANTED = 1.1;

/** Shares of the comparisons. */
export interface Trust {
  readonly comparisons: number;
  /** Of identical code: `faster` or `slower`. */
  readonly falseVerdicts: number;
  /** With a planted difference: found, found in the wrong direction, and left open. */
  readonly found: number;
  readonly wrongSign: number;
  readonly inconclusive: number;
}

/**
 * Judges each pair twice, as it is and with a planted difference, in two tables that have half of each.
 *
 * @param pairs - at least one.
 */
export function checkVerdicts(pairs: readonly EqualSides[], floor: number): Trust {
  const identical: Verdict[] = [];
  const different: Verdict[] = [];
  for (const turn of [0, 1]) {
    const isPlanted = (at: number) => at % 2 === turn;
    const table = pairs.map(([a, b], at) => compareRuns(isPlanted(at) ? slowed(a, PLANTED) : a, b));
    for (const [at, { verdict }] of judgeRuns(table, floor).entries())
      (isPlanted(at) ? different : identical).push(verdict);
  }
  const share = (verdicts: readonly Verdict[], ...wanted: readonly Verdict[]) =>
    verdicts.filter((verdict) => wanted.includes(verdict)).length / verdicts.length;
  return {
    comparisons: pairs.length,
    falseVerdicts: share(identical, 'faster', 'slower'),
    found: share(different, 'faster'),
    wrongSign: share(different, 'slower'),
    inconclusive: share(different, 'inconclusive'),
  };
}

/** The cases of one regression gate. */
export const GATE_CASES = 10;

/** Shares of the gates. */
export interface GateTrust {
  readonly gates: number;
  /** Of identical code: a case is `slower`, or none is but the gate cannot decide. */
  readonly falseAlarms: number;
  readonly undecided: number;
  /** With one case that takes `EXCLUDED_SLOWDOWN` times as long: that case is `slower`, or it passes. */
  readonly found: number;
  readonly missed: number;
}

/**
 * Judges the pairs in gates of `GATE_CASES`: each gate as it is, and once for each of its cases with a slowdown there.
 *
 * @param pairs - at least one.
 */
export function checkGates(pairs: readonly EqualSides[], floor: number): GateTrust {
  const identical: Judged[][] = [];
  const planted: Judged[] = [];
  for (let first = 0; first < pairs.length; first += GATE_CASES) {
    const cases = pairs.slice(first, first + GATE_CASES);
    const table = cases.map(([a, b]) => compareRuns(a, b));
    identical.push(judgeRuns(table, floor));
    for (const [at, [a, b]] of cases.entries())
      planted.push(judgeRuns(table.with(at, compareRuns(a, slowed(b, EXCLUDED_SLOWDOWN))), floor)[at]);
  }
  const isSlower = ({ verdict }: Judged) => verdict === 'slower';
  const passes = ({ excludesSlowdown }: Judged) => excludesSlowdown;
  return {
    gates: identical.length,
    falseAlarms: identical.filter((gate) => gate.some(isSlower)).length / identical.length,
    undecided: identical.filter((gate) => !gate.some(isSlower) && !gate.every(passes)).length / identical.length,
    found: planted.filter(isSlower).length / planted.length,
    missed: planted.filter(passes).length / planted.length,
  };
}

function slowed(runs: readonly Run[], factor: number): Run[] {
  return runs.map((run) => run.map(({ values, control }) => ({ values: values.map((ns) => ns * factor), control })));
}
