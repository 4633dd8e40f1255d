/** The bars and error bars of a table that has a column for each machine, as the page and the slide draw them. */
import { type BarScale, needsLogScale, shareOnScale } from '../../results/values/bar-scale.ts';
import type { ShownRow, ShownTable } from '../../results/values/shown-table.ts';
import { isTime, speedOfFigure } from '../../results/values/table-values.ts';

/** Lengths are shares of the available width. */
export interface SeriesBar {
  readonly share: number;
  /** The ends of its confidence interval. */
  readonly interval: readonly [low: number, high: number] | undefined;
  /** The interval extends beyond the available width. */
  readonly isCutOff: boolean;
  readonly scale: BarScale;
}

/** A very wide confidence interval is cut off here, so that it does not flatten all bars. */
const MAX_OVERHANG = 2;

/** Returns the bars of each row by column. Only times, rates and speedups have one. */
export function seriesBars(table: ShownTable): ReadonlyMap<ShownRow, readonly (SeriesBar | undefined)[]> {
  const { rows, columns, seriesBars: sharing } = table;
  if (sharing === undefined) return new Map();
  const drawnIn = ({ figures, isUnranked }: ShownRow): ShownRow['figures'] =>
    figures.map((figure, at) =>
      columns[at].series !== undefined &&
      !isUnranked &&
      !figure?.marks.includes('unranked') &&
      speedOfFigure(figure) > 0
        ? figure
        : null,
    );
  const groups = Map.groupBy(rows, (row) => (sharing === 'by row' ? row : row.group));
  const bars = new Map<ShownRow, (SeriesBar | undefined)[]>();
  for (const group of groups.values()) {
    const figures = group.flatMap(drawnIn).filter((figure) => figure !== null);
    const estimates = figures.map(({ estimate }) => estimate);
    const scale = { isTime: figures.some(isTime), isLogarithmic: sharing === 'by group' && needsLogScale(estimates) };
    const lengthOf = shareOnScale(estimates, scale);
    const longest = Math.min(MAX_OVERHANG, Math.max(1, ...figures.map(({ high }) => lengthOf(high ?? 0))));
    const shareOf = (value: number): number => Math.min(1, lengthOf(value) / longest);
    for (const row of group) {
      const own = drawnIn(row).map((figure): SeriesBar | undefined => {
        if (figure === null) return undefined;
        const { estimate, low, high } = figure;
        const interval = low === null || high === null ? undefined : ([shareOf(low), shareOf(high)] as const);
        return { share: shareOf(estimate), interval, isCutOff: lengthOf(high ?? 0) > longest, scale };
      });
      bars.set(row, own);
    }
  }
  return bars;
}

/** Says how to read these bars. Returns an empty string if the table has none. */
export function seriesBarsNote(table: ShownTable): string {
  const drawn = [...seriesBars(table)].flatMap(([{ group }, bars]) =>
    bars.flatMap((bar) => (bar ? { ...bar, group } : [])),
  );
  if (drawn.length === 0) return '';
  const logarithmic = new Set(drawn.flatMap(({ scale, group }) => (scale.isLogarithmic ? [group] : [])));
  const hasGroups = new Set(drawn.map(({ group }) => group)).size > 1;
  const sentences = [
    drawn.every(({ scale }) => scale.isTime) && 'Shorter bars are faster.',
    drawn.every(({ scale }) => !scale.isTime) && 'Longer bars are faster.',
    table.seriesBars === 'by row' && table.rows.length > 1 && 'Each row has its own scale.',
    table.seriesBars === 'by group' && hasGroups && 'Each group has its own scale.',
    logarithmic.size > 0 && `The scale is logarithmic${hasGroups ? ` for “${[...logarithmic].join('”, “')}”` : ''}.`,
  ];
  return sentences.filter(Boolean).join(' ');
}
