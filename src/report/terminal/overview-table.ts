/** A table of a lab's one screen, with bars for one column where they fit. */
import { styleText } from 'node:util';
import { table, tableWidth } from '../../io/table.ts';
import { padWidth, printable, rowLines, textWidth, wrapWidth } from '../../io/text-width.ts';
import type { OverviewTable } from '../../results/values/overview-table.ts';
import type { TableOptions } from './table.ts';

const GAP = '  ';
const MIN_BAR = 6;
const MAX_BAR = 20;
const MIN_NAME = 12;
/** A title that is wider than the names by more than this gets a line of its own, so that the values stay near their names. */
const MAX_TITLE_OVERHANG = 20;

/** Columns that do not fit continue in a second table. */
export function renderOverviewTable(overview: OverviewTable, options: TableOptions): string {
  const { heads, rows, hasTrailingBars } = overview;
  const { columns, colour } = options;
  const values = [heads, ...rows.map((row) => row.values)];
  const room = columns - tableWidth(values) - GAP.length;
  if (room < MIN_NAME && heads.length > 1)
    return halves(overview)
      .map((half) => renderOverviewTable(half, options))
      .join('\n');

  const names = rows.map(({ name }) => GAP + printable(name));
  const nameWidth = maxWidth(names);
  const barWidth = (startWidth: number): number => Math.min(MAX_BAR, room - startWidth - GAP.length);
  const widestBars = barsOf(overview, barWidth(nameWidth));
  const scaleNote = overview.bars === 'log' && widestBars.length > 0 ? ' (logarithmic bars)' : '';
  const title = printable(overview.title) + scaleNote;
  const barsBefore = hasTrailingBars ? [] : widestBars;
  const starts = names.map((name, at) => (barsBefore[at] ? padWidth(name, nameWidth, 'left') + barsBefore[at] : name));
  const maxCorner = hasTrailingBars ? Math.max(nameWidth, room - GAP.length - MIN_BAR) : room;
  const isInline = textWidth(title) <= Math.min(room, maxCorner, maxWidth(starts) + MAX_TITLE_OVERHANG);
  const corner = isInline ? title : '';
  const width = Math.max(1, Math.min(room, maxWidth([corner, ...starts])));
  const barsAfter = hasTrailingBars ? barsOf(overview, barWidth(width)) : [];

  const [headText, ...texts] = table(values, { align: heads.map(() => 'right') });
  const line = (start: string, end: string): string =>
    rowLines(start, GAP + end, width, columns)
      .join('\n')
      .trimEnd();
  const head = [...(isInline ? [] : wrapWidth(title, columns)), line(corner, headText)].filter(Boolean).join('\n');
  const body = texts.map((text, at) => line(starts[at], text + (barsAfter[at] ?? '')));
  return [colour ? styleText('bold', head, { validateStream: false }) : head, ...body].join('\n');
}

function maxWidth(texts: readonly string[]): number {
  return Math.max(0, ...texts.map(textWidth));
}

function halves(overview: OverviewTable): OverviewTable[] {
  const middle = Math.ceil(overview.heads.length / 2);
  return [[0, middle], [middle]].map(([from, to]) => ({
    ...overview,
    bars: 'none',
    heads: overview.heads.slice(from, to),
    rows: overview.rows.map((row) => ({ ...row, values: row.values.slice(from, to) })),
  }));
}

/** Returns a gap and a bar for each row, or an empty list if the table has no bars at this width. */
function barsOf({ rows, bars }: OverviewTable, width: number): string[] {
  if (bars === 'none' || rows.length < 2 || width < MIN_BAR) return [];
  const sizes = rows.map(({ size }) => (bars === 'log' ? Math.log1p(size) : size));
  return sizes.map((size) => {
    const halfBlocks = size > 0 ? Math.max(1, Math.round((2 * width * size) / Math.max(...sizes))) : 0;
    return GAP + '█'.repeat(halfBlocks >> 1) + '▌'.repeat(halfBlocks & 1);
  });
}
