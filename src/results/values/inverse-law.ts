/** The law y = a + b/k on a swept line, where k is the swept parameter. */
import type { BootstrapOptions } from '../../stats/bootstrap.ts';
import { fitInverse, type InverseFit } from '../../stats/inverse-fit.ts';
import { createTypicalResampler } from '../../stats/paired-blocks.ts';
import type { SweptRow } from './series.ts';
import { nsPerOp, valuesByBlock } from './value.ts';

/** There is a curve through any two points. */
const FEWEST_POINTS = 3;

/**
 * Fits the typical values, which tables and charts show.
 *
 * @returns `null` with fewer than three points, or a trial without progress, which has no cost per operation.
 */
export function fitLine(rows: readonly Pick<SweptRow, 'cell' | 'x'>[], options: BootstrapOptions): InverseFit | null {
  if (rows.length < FEWEST_POINTS || rows.some(({ cell }) => cell.trials.some(({ ops }) => ops === 0))) return null;
  const points = rows.map(({ cell, x }) => ({
    k: x,
    samples: [...valuesByBlock(cell).values()].map((values) => values.map((value) => nsPerOp(cell, value))),
  }));
  return fitInverse(points, { ...options, resamplerOf: createTypicalResampler });
}
