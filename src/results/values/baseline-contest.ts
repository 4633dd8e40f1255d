/**
 * Whether any of several cases beats a fixed baseline. The challenger is picked after seeing the data, so it wins only by
 * Bonferroni's correction. The interval that readers see is that of the pair, as in every table.
 */

import type { Figure, LabResult } from '../format/schema.ts';
import { entrantOf, rankColumn } from './column-ranking.ts';
import { correctedRatio, directionBeyond, isClearGain, minGain, speedupOf } from './contest.ts';
import type { SummaryRow } from './summary.ts';

export interface Contest {
  readonly baseline: SummaryRow;
  /** The fastest of the others, or a preferred one that is not measurably slower and also beats the baseline. */
  readonly challenger: SummaryRow;
  /** The challenger over the baseline, without the correction. */
  readonly gain: Figure;
}

/**
 * @param others - fastest first, all with a result.
 * @param isPreferred - wins a tie, unless it is measurably slower.
 * @returns `null` where none of the others can be compared with the baseline.
 */
export function contestOf(
  record: LabResult,
  baseline: SummaryRow,
  others: readonly SummaryRow[],
  isPreferred: (row: SummaryRow) => boolean = () => false,
): Contest | null {
  const comparisons = others.length;
  const gains = new Map(others.map((row) => [row, correctedRatio(record, row, baseline, comparisons)]));
  const rivals = others.filter((row) => gains.get(row));
  if (rivals.length === 0) return null;
  const ranking = rankColumn(
    [baseline, ...rivals].map((row) => entrantOf(record, row)),
    { comparisons },
  );
  const beatsBaseline = (row: SummaryRow): boolean => {
    const gain = gains.get(row);
    return gain ? directionBeyond(gain, minGain(record, baseline.cell)) === 'gain' : false;
  };
  const winners = ranking.filter(({ row, isTie, isBeaten }) => isTie && !isBeaten && beatsBaseline(row));
  const challenger =
    (winners.find(({ row }) => isPreferred(row)) ?? winners.at(0))?.row ??
    rivals.find((row) => isClearGain(record, speedupOf(record, row, baseline))) ??
    rivals[0];
  return { baseline, challenger, gain: speedupOf(record, challenger, baseline) as Figure };
}
