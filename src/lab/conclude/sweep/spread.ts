/** How much the choice of algorithm matters along a sweep of work, which slows every row down. */
import { percent } from '../../../io/quantity.ts';
import { statedValue } from '../../../results/text/figure-text.ts';
import { paramText } from '../../../results/text/param-text.ts';
import { sweepValue } from '../../../results/text/row-label.ts';
import { exceedsTie, isGainBeyondTie } from '../../../results/values/contest.ts';
import { speedup } from '../experiment/rankings.ts';
import type { Findings } from '../findings.ts';
import type { Entrant, SweepStatement } from './points.ts';

/** The smallest difference that a sentence gives in percent. */
const MIN_STATED_SPREAD = 0.01;

/**
 * Compares the fastest row with the slowest at the least work, and says from how much work on all rows are close.
 * Returns nothing unless they clearly differ at first.
 *
 * @param columns - in ascending order, each with its fastest row first.
 */
export function spreadOf(
  found: Findings,
  columns: readonly (readonly Entrant[])[],
  axis: string,
): SweepStatement | undefined {
  const [first, ...later] = columns.flatMap((rows) => {
    const [fastest, slowest] = [rows[0], rows[rows.length - 1]];
    const figure = rows.length > 1 ? speedup(found, fastest, slowest) : undefined;
    return figure ? { fastest, slowest, figure, at: paramText(axis, sweepValue(fastest.row.cell, axis) ?? 0) } : [];
  });
  if (later.length === 0 || !isGainBeyondTie(found.record, first.figure)) return undefined;

  const { figure } = first;
  const text = `With ${first.at}, ${first.fastest.name} is ${statedValue(figure)} as fast as ${first.slowest.name}`;
  const close = later.slice(later.findLastIndex((point) => exceedsTie(point.figure.estimate)) + 1);
  if (close.length === 0) {
    const last = later[later.length - 1];
    const gap = `the fastest and the slowest differ by ${statedValue(last.figure)}`;
    return { text, remark: `With ${last.at}, ${gap}`, figure };
  }
  const spread = Math.max(MIN_STATED_SPREAD, ...close.map((point) => point.figure.estimate - 1));
  const where = close.length > 1 ? `With ${close[0].at} or more` : `With ${close[0].at}`;
  return { text, remark: `${where}, all are within ${percent(spread)} of each other`, figure };
}
