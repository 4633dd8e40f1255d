import { median } from '../../stats/median.ts';
import { typicalValue } from '../../stats/paired-blocks.ts';
import type { SummaryRow } from './summary.ts';

/** The medians of figures that are parts of a whole, scaled to add up to 1 again; `null` if one is missing. */
export function medianShares(row: SummaryRow, names: readonly string[]): number[] | null {
  const medians = names.flatMap((name) => medianFigure(row, name) ?? []);
  const total = medians.reduce((sum, share) => sum + share, 0);
  return medians.length < names.length ? null : medians.map((share) => share / total);
}

/** A positive figure, estimated like the row's own value, so that the two can be compared; `null` as for `medianFigure`. */
export function typicalFigure({ cell, failure }: SummaryRow, name: string): number | null {
  const trials = cell.trials.filter(({ figures }) => (figures?.[name] ?? 0) > 0);
  const blocks = [...Map.groupBy(trials, ({ block }) => block).values()];
  if (failure !== null || blocks.length === 0) return null;
  return typicalValue(blocks.map((own) => own.flatMap(({ figures }) => figures?.[name] ?? []))).estimate;
}

/** The median of a figure over the trials that have it; `null` if none has, or the row has no score. */
export function medianFigure({ cell, failure }: SummaryRow, name: string): number | null {
  const values = cell.trials.flatMap(({ figures }) => figures?.[name] ?? []);
  return failure === null && values.length > 0 ? median(values) : null;
}
