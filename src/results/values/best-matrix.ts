import { median } from '../../stats/median.ts';
import type { Cell } from '../format/schema.ts';
import { type Pair, pairsOf } from './pair-matrix.ts';
import { whyNoScore } from './trial-score.ts';

/** The pairs of the cell with the lowest median latency, which is closest to what the hardware can do. Empty without any. */
export function bestMatrix(cells: readonly Cell[]): Pair[] {
  const matrices = cells
    .filter((cell) => cell.pairs !== undefined && whyNoScore(cell) === null)
    .map((cell) => pairsOf(cell, []))
    .filter((pairs) => pairs.length > 0)
    .map((pairs) => ({ pairs, ns: median(pairs.map(({ ns }) => ns)) }));
  return matrices.sort((a, b) => a.ns - b.ns)[0]?.pairs ?? [];
}
