/** The bars of an overview table, as the page and the slide draw them. */
import { shortTimes } from '../../io/quantity.ts';
import type { Figure, LabResult, OverviewTable } from '../../results/format/schema.ts';
import { directionOf } from '../../results/values/contest.ts';
import { barShares } from '../../results/values/overview-table.ts';

/** The cases that a sentence is about. */
export interface Compared {
  readonly cells: readonly string[];
  /** Only a clear difference gets its ratio. */
  readonly isClear: boolean;
}

export function comparedBy(record: LabResult, figure: Figure): Compared {
  return { cells: figure.cells, isClear: directionOf(record, figure) !== 'unclear' };
}

export interface TableBar {
  /** Its length as a share of the longest. */
  readonly share: number;
  /** The index of the first figure that compares its case, or -1. */
  readonly figure: number;
  /** The longer of the first figure's two bars has their ratio; the others have an empty string. */
  readonly label: string;
}

/** Returns a bar for each row, or an empty list if the table has none. @param figures - the most important first. */
export function tableBars(table: OverviewTable, figures: readonly Compared[]): TableBar[] {
  const { rows, barColumn } = table;
  const pair = rows.filter(({ cells, size }) => size > 0 && figures.at(0)?.cells.includes(cells[barColumn] ?? ''));
  const [longer, shorter] = pair.toSorted((a, b) => b.size - a.size);
  return barShares(table).map((share, at) => ({
    share,
    figure: figures.findIndex(({ cells }) => cells.includes(rows[at].cells[barColumn] ?? '')),
    label: pair.length === 2 && figures[0].isClear && rows[at] === longer ? shortTimes(longer.size / shorter.size) : '',
  }));
}

export function barScaleText({ bars }: OverviewTable): string {
  return bars === 'log' ? 'longer is faster (logarithmic)' : 'longer is faster';
}
