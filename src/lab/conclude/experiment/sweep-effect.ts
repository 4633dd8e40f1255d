/** The findings that say what a swept parameter changes for one row. */
import { withCaveats } from '../../../results/caveats/figure-caveats.ts';
import type { Finding } from '../../../results/format/schema.ts';
import { statedValue } from '../../../results/text/figure-text.ts';
import { paramRange, paramText } from '../../../results/text/param-text.ts';
import { sweepValue } from '../../../results/text/row-label.ts';
import { cellsOf } from '../../../results/text/words.ts';
import { isClearGain } from '../../../results/values/contest.ts';
import type { Findings } from '../findings.ts';
import type { Placed } from '../overview-select.ts';
import { speedOf } from '../overview-tables.ts';
import { speedup, ties } from './rankings.ts';
import { rowName } from './row-findings.ts';

/**
 * Returns a finding for each row, the largest clear effect first.
 *
 * @param otherAxis - a second swept parameter, which each finding holds constant.
 */
export function effectFindings(
  found: Findings,
  entries: readonly Placed[],
  axis: string,
  otherAxis: string | null,
): Finding[] {
  const curves = Map.groupBy(entries, ({ name, row }) => `${name} ${sweepValue(row.cell, otherAxis)}`);
  const isClear = ({ figure }: Finding): number => Number(isClearGain(found.record, figure));
  return [...curves.values()]
    .flatMap((curve) => effectOf(found, curve, axis, otherAxis) ?? [])
    .sort((a, b) => isClear(b) - isClear(a) || b.figure.estimate - a.figure.estimate);
}

function effectOf(
  found: Findings,
  curve: readonly Placed[],
  axis: string,
  otherAxis: string | null,
): Finding | undefined {
  const valueAt = ({ row }: Placed, param: string = axis): number => sweepValue(row.cell, param) ?? 0;
  const [fastest, ...slower] = curve.toSorted((a, b) => speedOf(b) - speedOf(a));
  const slowest = slower.at(-1);
  if (slowest === undefined) return undefined;
  const beatsSlowest = (entry: Placed): boolean => isClearGain(found.record, speedup(found, entry, slowest));
  const ascending = curve.toSorted((a, b) => valueAt(a) - valueAt(b));
  const best = ascending.find((entry) => ties(found, fastest, entry) && beatsSlowest(entry)) ?? fastest;
  const ratio = speedup(found, best, slowest);
  if (ratio === undefined) return undefined;
  // Without `required`, it is no contest between algorithms, and gives no advice.
  const { required: _, ...figure } = ratio;

  const [at, than] = [best, slowest].map((entry) => paramText(axis, valueAt(entry)));
  const fixed = otherAxis === null ? '' : ` (${paramText(otherAxis, valueAt(best, otherAxis))})`;
  const range = paramRange(axis, valueAt(ascending[0]), valueAt(ascending[ascending.length - 1]));
  const levelsOff = valueAt(best) > valueAt(slowest) && best !== ascending.at(-1);
  const effect = `${rowName(best)} is ${statedValue(figure)} as fast with ${at} as with ${than}${fixed}`;
  const sentence = beatsSlowest(best)
    ? `${effect}${levelsOff ? '; larger values gain nothing clear' : ''}.`
    : `With ${range}, the speed of ${rowName(best)} does not clearly change${fixed}.`;
  return { sentence: withCaveats(sentence, [figure], cellsOf(found.record)), figure, table: best.table };
}
