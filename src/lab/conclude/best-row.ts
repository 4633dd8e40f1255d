/** Picks the best of several rows. Advice takes its winner from here, so that it agrees with the findings. */

import { rankColumn } from '../../results/values/column-ranking.ts';
import { outcomeOf } from '../../results/values/outcome.ts';
import type { SummaryRow } from '../../results/values/summary.ts';
import type { Findings } from './findings.ts';
import { COST, type Quantity } from './quantities.ts';

/**
 * Returns the first row that ties with the cheapest. Nothing ties with a row that may not be ranked, so leave such rows out
 * if they must not win.
 *
 * @param rows - in the order of preference, such as the simplest first.
 * @param cost - a quantity of which less is better.
 */
export function bestRow(found: Findings, rows: readonly SummaryRow[], cost: Quantity = COST): SummaryRow | undefined {
  const cheapest = cheapestRow(found, rows, cost);
  return cheapest && rows.find((row) => tiesWith(found, row, cheapest, cost));
}

/** Returns the row with the lowest cost, however small its lead. */
export function cheapestRow(
  found: Findings,
  rows: readonly SummaryRow[],
  cost: Quantity = COST,
): SummaryRow | undefined {
  return ranked(found, rows, cost).at(0)?.row;
}

/** Returns whether a finding would call the cost of every other row higher than that of `best`. */
export function beatsAll(
  found: Findings,
  best: SummaryRow,
  rows: readonly SummaryRow[],
  cost: Quantity = COST,
): boolean {
  return rows.every((row) => row === best || isClearlyDearer(found, row, best, cost));
}

/** Returns whether the cost of `row` is within a tie of that of `best`, and a finding would not call it higher. */
export function tiesWith(found: Findings, row: SummaryRow, best: SummaryRow, cost: Quantity = COST): boolean {
  if (row === best) return true;
  if (found.figure(row, best, {}, cost).length === 0 || isClearlyDearer(found, row, best, cost)) return false;
  return ranked(found, [best, row], cost).some((rank) => rank.row === row && rank.isTie);
}

function isClearlyDearer(found: Findings, row: SummaryRow, than: SummaryRow, cost: Quantity): boolean {
  return found.figure(row, than, {}, cost).some((ratio) => outcomeOf(found.record, ratio).kind === 'gain');
}

function ranked(found: Findings, rows: readonly SummaryRow[], cost: Quantity): { row: SummaryRow; isTie: boolean }[] {
  const entrants = rows.flatMap((row) => {
    const value = cost.measure(found, row, undefined);
    return value ? { row, cost: value.estimate, runs: [] } : [];
  });
  return rankColumn(entrants);
}
