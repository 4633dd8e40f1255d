/** Whether a run supports the cause that a lab gives for a ratio. */
import type { Cell, Figure } from '../../results/format/schema.ts';
import { isGainBeyondTie } from '../../results/values/contest.ts';
import { type SummaryRow, summarize } from '../../results/values/summary.ts';
import type { Count } from './counts.ts';
import type { Findings, Pair } from './findings.ts';

/** A count need not grow as much as the time, because the events of two algorithms can differ in cost. */
const SUFFICIENT_COUNT_RATIO = 2;

/** What a run must show, besides the effect, for a cause to be stated. */
export interface CauseEvidence {
  /** For a ratio whose cases are picked by their times: whether the cause predicts that this one is the slower. */
  explains?(slower: Cell, faster: Cell, found: Findings): boolean;
  /** The count on which the cause rests. If the run has it for both cases, it decides. */
  readonly count?: Count;
  /** Gets the counts of the slower and the faster case. Absent: the first must be higher by the ratio of their times, or twofold. */
  countSupports?(slower: number, faster: number): boolean;
}

/** Returns whether the ratio is clearly above 1, larger than a tie, and has the evidence that its cause needs. */
export function supportsCause(found: Findings, ratio: Figure, spec: CauseEvidence): boolean {
  if (!isGainBeyondTie(found.record, ratio)) return false;
  const rows = rowsOf(found, ratio).sort((a, b) => Number(b.perOpNs) - Number(a.perOpNs));
  if (rows.length < 2) return true;
  const [slower, faster] = rows;
  return (
    (spec.explains?.(slower.cell, faster.cell, found) ?? true) && countsAgree(found, ratio, [slower, faster], spec)
  );
}

function countsAgree(found: Findings, ratio: Figure, rows: Pair, spec: CauseEvidence): boolean {
  const [slower, faster] = rows.map((row) => spec.count?.quantity.measure(found, row, undefined));
  if (!faster || !slower) return true;

  const isClearlyHigher = (slower.low ?? slower.estimate) > (faster.high ?? faster.estimate);
  if (!isClearlyHigher) return false;
  if (spec.countSupports) return spec.countSupports(slower.estimate, faster.estimate);
  return slower.estimate >= faster.estimate * Math.min(ratio.estimate, SUFFICIENT_COUNT_RATIO);
}

function rowsOf({ record }: Findings, { cells }: Figure): SummaryRow[] {
  const rows = summarize(record).flatMap((section) => section.rows);
  return cells.flatMap((id) => rows.find(({ cell }) => cell.id === id) ?? []);
}
