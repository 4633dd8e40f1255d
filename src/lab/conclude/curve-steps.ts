/** The rows of a lab's curve, and what happens to their speed between two thread counts. */

import { isControl, isRankable } from '../../results/caveats/ranking-rule.ts';
import type { Figure } from '../../results/format/schema.ts';
import { directionOf, isClearGain, isWithinTie, minNamedRatio } from '../../results/values/contest.ts';
import type { SummaryRow } from '../../results/values/summary.ts';
import type { Findings } from './findings.ts';
import type { QuestionSpec, Statement, TableSpec } from './overview.ts';
import { gridsOf } from './overview-tables.ts';

export interface Curve {
  readonly name: string;
  /** Ascending by threads. All curves of a table have the same counts. */
  readonly points: readonly SummaryRow[];
}

/** Two points of one curve. */
export interface Step {
  readonly curve: Curve;
  readonly from: SummaryRow;
  readonly to: SummaryRow;
  /** How many times as fast the curve is at `to` as at `from`. */
  readonly speedup: Figure;
}

export type Trend = 'falls' | 'holds' | 'grows' | 'unclear';

/** A speed holds only if its confidence interval rules out a change by this factor. */
const MAX_HELD_RATIO = 2;

/** Returns the rows that have a rankable value at every count from `minThreads` on. */
export function curvesOf(found: Findings, table: TableSpec, minThreads: number = 1): Curve[] {
  const { record } = found;
  const rows = gridsOf(found, [table]).flatMap((grid) => grid.rows);
  return rows.flatMap(({ name, entries }) => {
    const all = entries.flatMap((entry) => entry?.row ?? []);
    const isWhole = all.length === entries.length && all.every(({ cell }) => isRankable(cell, record));
    const points = all.filter(({ cell }) => cell.threads >= minThreads);
    return isWhole && points.length > 1 && !isControl(all[0].cell, record) ? { name, points } : [];
  });
}

/** @param from - an index into the curve's points, like `to`. */
export function stepOf(found: Findings, curve: Curve, from: number, to: number): Step[] {
  const [first, last] = [curve.points.at(from), curve.points.at(to)];
  if (first === undefined || last === undefined) return [];
  return found.figure(last, first).map((speedup) => ({ curve, from: first, to: last, speedup }));
}

/** Returns each curve from its first point to its last, beginning with the one that fares worst. */
export function wholeSteps(found: Findings, curves: readonly Curve[]): Step[] {
  return curves.flatMap((curve) => stepOf(found, curve, 0, -1)).sort((a, b) => a.speedup.estimate - b.speedup.estimate);
}

export function trendOver({ record }: Findings, { speedup }: Step): Trend {
  const { estimate, low, high } = speedup;
  if (isWithinTie(estimate)) {
    const isBounded = low !== null && high !== null && Math.max(high, 1 / low) < MAX_HELD_RATIO;
    return isBounded ? 'holds' : 'unclear';
  }
  const direction = directionOf(record, speedup);
  if (direction === 'unclear') return 'unclear';
  return direction === 'loss' ? 'falls' : 'grows';
}

/**
 * Returns the thread count from which on `slower` is behind by more than `minNamedRatio`, if it is clearly so at the last point.
 * The onset follows the values that the table prints. Where their difference becomes clear depends on the run's error.
 *
 * @param fasterAt - returns the value with which the point of this index is compared.
 */
export function onsetOf(found: Findings, slower: Curve, fasterAt: (at: number) => SummaryRow): number | undefined {
  const { points } = slower;
  const gains = points.map((point, at) =>
    fasterAt(at) === point ? undefined : found.figure(fasterAt(at), point).at(0),
  );
  if (!isClearGain(found.record, gains.at(-1))) return undefined;
  const minRatio = minNamedRatio(points[0].cell);
  return points.at(gains.findLastIndex((gain) => (gain?.estimate ?? 1) <= minRatio) + 1)?.cell.threads;
}

export function rangeText({ from, to }: Step): string {
  return `From ${from.cell.threads} to ${to.cell.threads} threads`;
}

/**
 * Returns a finding about the step that `choose` picks. Its sentence states values of several rows, so it has no
 * confidence interval, and `describe` checks the evidence for a cause.
 */
export function stepFinding(
  table: TableSpec,
  choose: (found: Findings) => Step | undefined,
  describe: (step: Step, found: Findings) => Pick<Statement, 'sentence' | 'remarks' | 'cause' | 'furtherFigures'>,
): QuestionSpec {
  // The selectors ask once for each value of the table.
  const known = new WeakMap<Findings, Step | undefined>();
  const chosen = (found: Findings): Step | undefined => {
    if (!known.has(found)) known.set(found, choose(found));
    return known.get(found);
  };
  return {
    table,
    of: { where: ({ cell }, found) => cell.id === chosen(found)?.to.cell.id },
    than: { where: ({ cell }, found) => cell.id === chosen(found)?.from.cell.id },
    answer({ figure }, found) {
      const step = chosen(found);
      return step && { ...describe(step, found), isCauseCounted: true, figure: { ...figure, low: null, high: null } };
    },
  };
}
