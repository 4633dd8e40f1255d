/** What a swept parameter changes for one row. */
import { statedValue } from '../../../results/text/figure-text.ts';
import { paramRange, paramText } from '../../../results/text/param-text.ts';
import { sweepValue } from '../../../results/text/row-label.ts';
import { undecidedOf, undecidedPredicate } from '../../../results/text/undecided.ts';
import { cellsOf } from '../../../results/text/words.ts';
import { keepsUp, speedup } from '../experiment/rankings.ts';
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
  const best = ascending.find((entry) => keepsUp(found, fastest, entry) && beats(found, entry, slowest)) ?? fastest;
  const figure = speedup(found, best, slowest);
  if (figure === undefined) return undefined;

  const isClear = beats(found, best, slowest);
  const undecided = undecidedOf(figure, cellsOf(found.record));
  const hasLessWork = isWork(found, axis) && valueAt(best) < valueAt(slowest);
  if (hasLessWork && (isClear || undecided)) return undefined;

  const [at, than] = [best, slowest].map((entry) => paramText(axis, valueAt(entry)));
  const fixed = otherAxis === null ? '' : ` (${paramText(otherAxis, valueAt(best, otherAxis))})`;
  const range = paramRange(axis, valueAt(ascending[0]), valueAt(ascending[ascending.length - 1]));
  const levelsOff = valueAt(best) > valueAt(slowest) && best !== ascending.at(-1);
  const effect = `${best.name} is ${statedValue(figure)} as fast with ${at} as with ${than}${fixed}`;
  if (isClear) return { text: `${effect}${levelsOff ? '; larger values gain nothing clear' : ''}`, figure };
  const text = undecided
    ? `With ${at}${fixed}, ${best.name} ${undecidedPredicate(undecided, `with ${than}`)}`
    : `With ${range}, the speed of ${best.name} does not clearly change${fixed}`;
  return { text, figure };
}

export function isWork({ record }: Findings, param: string): boolean {
  return record.sections.some((section) => section.plan.calibratedWork.includes(param));
}
