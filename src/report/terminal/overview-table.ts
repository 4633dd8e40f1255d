/** A table of a lab's one screen. Where it is too wide, it loses its bars, wraps its heads, loses its details, and then continues in a second table. */

import { styleText } from 'node:util';
import { table, tableWidth } from '../../io/table.ts';
import { padWidth, printable, rowLines, textWidth, wrapWidth } from '../../io/text-width.ts';
import { barScaleSentence } from '../../results/values/bar-scale.ts';
import { barScale, barShares, captionWithNotes, withColumns } from '../../results/values/overview-table.ts';
import { printedValues, type ShownTable } from '../../results/values/shown-table.ts';
import type { TableOptions } from './table.ts';

const GAP = '  ';
const MIN_BAR = 4;
const MAX_BAR = 20;
const MIN_NAME = 12;
/** With this much room, a long name wraps beside its values. */
const MIN_WRAPPED_NAME = 24;
const MAX_HEAD_LINES = 2;
const SPACE_OUTSIDE_DURATION = / (?![nµm]s\b)/;
/** A title that is wider than the names by more than this gets a line of its own, so that the values stay near their names. */
const MAX_TITLE_OVERHANG = 30;

export function renderOverviewTable(overview: ShownTable, options: TableOptions): string {
  const { rows, barColumn } = overview;
  const { columns, colour } = options;
  const heads = headLines(overview, columns);
  const values = [...heads, ...rows.map(printedValues)];
  const room = roomBesideValues(overview, columns);
  if (isSplit(overview, room))
    return halves(overview)
      .map((half) => renderOverviewTable(half, options))
      .join('\n');

  const names = namesOf(overview, room);
  const nameWidth = maxWidth(names);
  const bars = barsOf(overview, columns);
  // A bar stands next to the value that it shows.
  const hasLeadingBars = bars.length > 0 && barColumn === 0;
  const hasInnerBars = bars.length > 0 && barColumn > 0;
  const starts = names.map((name, at) => (hasLeadingBars ? padWidth(name, nameWidth, 'left') + GAP + bars[at] : name));
  const cells = values.map((row, at) =>
    hasInnerBars ? row.toSpliced(barColumn + 1, 0, bars[at - heads.length] ?? '') : row,
  );
  const align = overview.columns.map(({ isText }) => (isText ? 'left' : 'right'));
  const texts = table(cells, { align: hasInnerBars ? align.toSpliced(barColumn + 1, 0, 'left') : align });

  const title = printable(overview.title);
  const startRoom = columns - tableWidth(cells) - GAP.length;
  const isInline = textWidth(title) <= Math.min(startRoom, maxWidth(starts) + MAX_TITLE_OVERHANG);
  const corner = isInline ? title : '';
  const width = Math.max(1, Math.min(startRoom, maxWidth([corner, ...starts])));
  const line = (start: string, end: string): string =>
    linesOf(start, GAP + end, width, columns)
      .join('\n')
      .trimEnd();
  const headTexts = heads.map((_, at) => line(at === heads.length - 1 ? corner : '', texts[at]));
  const head = [...(isInline ? [] : wrapWidth(title, columns)), ...headTexts].filter(Boolean).join('\n');
  const body = rows.flatMap(({ group }, at) => [
    ...(group !== undefined && group !== rows[at - 1]?.group ? wrapWidth(printable(group), columns) : []),
    line(starts[at], texts[heads.length + at]),
  ]);
  return [colour ? styleText('bold', head, { validateStream: false }) : head, ...body].join('\n');
}

function linesOf(name: string, values: string, width: number, columns: number): string[] {
  if (textWidth(name) <= width || width < MIN_WRAPPED_NAME) return rowLines(name, values, width, columns);
  const [first, ...rest] = wrapWidth(name, width - GAP.length);
  return [(padWidth(first, width, 'left') + values).trimEnd(), ...rest.map((text) => GAP + text)];
}

/** Returns whether each row's values can stand beside its name. */
export function hasRoomForNames(overview: ShownTable, columns: number): boolean {
  return roomBesideValues(overview, columns) >= Math.min(MIN_WRAPPED_NAME, maxWidth(namesOf(overview, 0)));
}

/** Returns what stands below the table in a terminal of this width. */
export function overviewCaption(overview: ShownTable, columns: number): string {
  return `${captionWithNotes(overview)} ${barsNote(overview, columns)}`.trim();
}

export function hasBars(overview: ShownTable, columns: number): boolean {
  return barsOf(overview, columns).length > 0;
}

/** Says which bars are faster. Returns an empty string if the table has no bars at this width. */
export function barsNote(overview: ShownTable, columns: number): string {
  return hasBars(overview, columns) ? barScaleSentence(barScale(overview)) : '';
}

function roomBesideValues(
  overview: ShownTable,
  columns: number,
  heads: readonly string[][] = headLines(overview, columns),
): number {
  return columns - tableWidth([...heads, ...overview.rows.map(printedValues)]) - GAP.length;
}

/**
 * Returns the heads on the fewest lines that leave room for the names: with their details, whole, or wrapped. They stay on one
 * line if no wrapping does.
 */
function headLines(overview: ShownTable, columns: number): string[][] {
  const nameWidth = Math.max(MIN_NAME, maxWidth(namesOf(overview, 0)));
  const detailedWidth = Math.max(nameWidth, maxWidth(namesOf(overview, Infinity)));
  for (const wanted of [detailedWidth, nameWidth, Math.min(nameWidth, MIN_WRAPPED_NAME)])
    for (let count = 1; count <= MAX_HEAD_LINES; count++) {
      const wrapped = overview.heads.map((head) => wrapHead(head, count));
      const lines = Array.from({ length: count }, (_, at) => wrapped.map((parts) => parts.at(at - count) ?? ''));
      if (roomBesideValues(overview, columns, lines) >= wanted) return lines;
    }
  return [[...overview.heads]];
}

/** Makes a head as narrow as it can be on so many lines, without breaking a word or a duration. */
function wrapHead(head: string, maxLines: number): string[] {
  const text = printable(head);
  for (let width = maxWidth(text.split(SPACE_OUTSIDE_DURATION)); width < textWidth(text); width++) {
    const lines = wrapWidth(text, width);
    if (lines.length <= maxLines) return lines;
  }
  return [text];
}

function isSplit({ heads }: ShownTable, room: number): boolean {
  return room < MIN_NAME && heads.length > 1;
}

function namesOf({ rows }: ShownTable, room: number): string[] {
  const names = rows.map(({ name }) => GAP + printable(name));
  const width = maxWidth(names);
  const detailed = rows.map(({ detail }, at) =>
    detail === undefined ? names[at] : padWidth(names[at], width, 'left') + GAP + printable(detail),
  );
  return maxWidth(detailed) <= room ? detailed : names;
}

function maxWidth(texts: readonly string[]): number {
  return Math.max(0, ...texts.map(textWidth));
}

function halves(overview: ShownTable): ShownTable[] {
  const all = [...overview.heads.keys()];
  // A first column of words says what a row's values are, so both halves need it.
  const { isText, series } = overview.columns[0];
  const repeated = isText && series === undefined && all.length > 2 ? all.splice(0, 1) : [];
  const middle = Math.ceil(all.length / 2);
  return [all.slice(0, middle), all.slice(middle)].map((indices) => withColumns(overview, [...repeated, ...indices]));
}

/** Returns a bar for each row, or an empty list if the table has no bars at this width. */
function barsOf(overview: ShownTable, columns: number): string[] {
  const room = roomBesideValues(overview, columns);
  const width = Math.min(MAX_BAR, room - maxWidth(namesOf(overview, room)) - GAP.length);
  if (width < MIN_BAR || isSplit(overview, room)) return [];
  return barShares(overview).map((share) => {
    const halfBlocks = share > 0 ? Math.max(1, Math.round(2 * width * share)) : 0;
    return '█'.repeat(halfBlocks >> 1) + '▌'.repeat(halfBlocks & 1);
  });
}
