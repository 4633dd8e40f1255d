import { outcomeClause } from '../../../results/text/outcome-clause.ts';
import { paramText } from '../../../results/text/param-text.ts';
import { sweepValue } from '../../../results/text/row-label.ts';
import { isOpenDifference, outcomeOf } from '../../../results/values/outcome.ts';
import { tiesWith } from '../best-row.ts';
import { speedup } from '../experiment/rankings.ts';
import type { Findings } from '../findings.ts';
import { speedOf } from '../overview-values.ts';
import type { Entrant, SweepStatement } from './points.ts';
import { beats } from './winners.ts';

/**
 * Compares the smallest value at which the row is as fast as it gets with the value at which it is slowest.
 * Returns nothing if that would only say that more work takes longer.
 *
 * @param otherAxis - a second swept parameter, which is constant along the curve.
 */
export function effectOf(
  found: Findings,
  curve: readonly Entrant[],
  axis: string,
  otherAxis: string | null,
): SweepStatement | undefined {
  const valueAt = ({ row }: Entrant, param: string = axis): number => sweepValue(row.cell, param) ?? 0;
  const [fastest, ...slower] = curve.toSorted((a, b) => speedOf(b) - speedOf(a));
  const slowest = slower.at(-1);
  if (slowest === undefined) return undefined;
  const ascending = curve.toSorted((a, b) => valueAt(a) - valueAt(b));
  const best =
    ascending.find((entry) => tiesWith(found, entry.row, fastest.row) && beats(found, entry, slowest)) ?? fastest;
  const figure = speedup(found, best, slowest);
  if (figure === undefined) return undefined;

  const outcome = outcomeOf(found.record, figure);
  const hasLessWork = isWork(found, axis) && valueAt(best) < valueAt(slowest);
  if (hasLessWork && (outcome.kind === 'gain' || isOpenDifference(outcome))) return undefined;

  const withValue = (entry: Entrant): string => `with ${paramText(axis, valueAt(entry))}`;
  const fixed = otherAxis === null ? '' : ` (${paramText(otherAxis, valueAt(best, otherAxis))})`;
  const text = outcomeClause(outcome, { subject: best.name, where: withValue(best), than: withValue(slowest) + fixed });
  // Beyond the best value, the speed may level off or fall again.
  const worstLarger = slower.findLast((entry) => valueAt(entry) > valueAt(best)) ?? fastest;
  const hasLargerValues =
    outcome.kind === 'gain' && valueAt(slowest) < valueAt(best) && valueAt(best) < valueAt(worstLarger);
  const beyond = hasLargerValues ? speedup(found, worstLarger, best) : undefined;
  if (beyond === undefined) return { text, figure };
  const rest = { subject: 'It', where: withValue(worstLarger), than: withValue(best) };
  return { text, remark: outcomeClause(outcomeOf(found.record, beyond), rest), figure };
}

export function isWork({ record }: Findings, param: string): boolean {
  return record.sections.some((section) => section.plan.calibratedWork.includes(param));
}
