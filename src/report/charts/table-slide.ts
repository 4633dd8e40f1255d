/** A slide with a headline and its table, in which the compared values stand out. */
import { PAPER } from '../../io/html/page-colours.ts';
import { printable } from '../../io/text-width.ts';
import type { OverviewTable } from '../../results/format/schema.ts';
import { barScaleText } from '../../results/values/bar-scale.ts';
import { barScale, captionWithNotes } from '../../results/values/overview-table.ts';
import { type Context, drawSlide, font, HEIGHT, WIDTH } from './slide.ts';
import { type Compared, type TableBar, tableBars } from './table-bars.ts';

export interface TableSlide {
  readonly headline: string;
  readonly cause: string;
  readonly table: OverviewTable;
  readonly compared: Compared;
  readonly origin: string;
}

interface TextStyle {
  readonly sizePx: number;
  readonly colour: string;
  readonly weight?: 400 | 600;
  readonly align?: 'left' | 'right';
}

/** The horizontal layout of a table, in pixels. */
interface Columns {
  readonly sizePx: number;
  readonly namesPx: number;
  /** The right edge of each column of values. */
  readonly ends: readonly number[];
  /** The width that the texts leave for the bars. */
  readonly sparePx: number;
}

const { '--ink': INK, '--muted': MUTED, '--wasm': ACCENT, '--axis': GREY, '--rule': RULE } = PAPER;
const MARGIN_PX = 80;
const CONTENT_PX = WIDTH - 2 * MARGIN_PX;
const GAP_PX = 36;
const HEADS_PX = 48;
const MAX_ROW_PX = 112;
const MIN_BAR_PX = 620;
const MIN_TEXT_PX = 16;
const MAX_TEXT_PX = 42;
const LINE_HEIGHT = 1.25;
/** The size of heads and details, relative to that of values. */
const SMALL = 0.75;
/** The first size at which a headline fits on two lines is used. */
const HEADLINE_SIZES_PX = [60, 52, 44, 36];
const CAUSE: TextStyle = { sizePx: 36, colour: MUTED };
const TITLE: TextStyle = { sizePx: 32, colour: INK, weight: 600 };
const FOOTNOTE: TextStyle = { sizePx: 24, colour: MUTED };

export function drawTableSlide(slide: TableSlide): Buffer {
  return drawSlide((context) => {
    const styles = HEADLINE_SIZES_PX.map((sizePx): TextStyle => ({ sizePx, colour: INK, weight: 600 }));
    const style = styles.find((tried) => wrap(context, slide.headline, tried).length <= 2) ?? styles[styles.length - 1];
    const headlineEnd = writeLines(context, wrap(context, slide.headline, style), MARGIN_PX - GAP_PX / 2, style);
    const causeEnd = writeLines(context, wrap(context, slide.cause, CAUSE), headlineEnd + GAP_PX / 2, CAUSE);

    const notes = [captionWithNotes(slide.table), slide.origin].flatMap((text) => wrap(context, text, FOOTNOTE));
    const notesTop = HEIGHT - GAP_PX - notes.length * LINE_HEIGHT * FOOTNOTE.sizePx;
    writeLines(context, notes, notesTop, FOOTNOTE);
    const titleEnd = writeLines(context, [slide.table.title], causeEnd + GAP_PX, TITLE);
    drawTable(context, slide, titleEnd + HEADS_PX, notesTop - GAP_PX);
  });
}

/** @param top - the upper edge of the first row, above which the heads stand. */
function drawTable(context: Context, { table, compared }: TableSlide, top: number, bottom: number): void {
  const bars = tableBars(table, [compared]);
  const rowPx = Math.min(MAX_ROW_PX, (bottom - top) / table.rows.length);
  const { sizePx, namesPx, ends, sparePx } = fitColumns(
    context,
    table,
    bars.length > 0,
    Math.min(MAX_TEXT_PX, 0.6 * rowPx),
  );
  const small: TextStyle = { sizePx: SMALL * sizePx, colour: MUTED };
  const barsLeft = ends[table.barColumn] + GAP_PX;
  const labelPx = Math.max(0, ...bars.map(({ label }) => widthOf(context, label, { sizePx, weight: 600 })));

  const headY = top - HEADS_PX / 2;
  for (const [at, head] of table.heads.entries()) write(context, head, ends[at], headY, { ...small, align: 'right' });
  if (bars.length > 0) write(context, barScaleText(barScale(table)), barsLeft, headY, small);

  for (const [line, { name, detail = '', values, cells }] of table.rows.entries()) {
    const y = top + (line + 0.5) * rowPx;
    context.fillStyle = line === 0 ? GREY : RULE;
    context.fillRect(MARGIN_PX, Math.round(y - rowPx / 2), CONTENT_PX, 2);
    // A later column of the same case has another quantity.
    const cited = compared.cells.map((id) => cells.indexOf(id)).filter((at) => at >= 0);
    const styleOf = (isCited: boolean): TextStyle =>
      isCited ? { sizePx, colour: ACCENT, weight: 600 } : { sizePx, colour: INK };
    const nameStyle = styleOf(cited.length > 0);
    const indentPx = widthOf(context, name, nameStyle) + GAP_PX / 2;
    write(context, name, MARGIN_PX, y, nameStyle, namesPx);
    if (indentPx < namesPx) write(context, detail, MARGIN_PX + indentPx, y, small, namesPx - indentPx);
    for (const [at, value] of values.entries())
      write(context, value, ends[at], y, { ...styleOf(cited.includes(at)), align: 'right' });
    if (bars.length > 0) drawBar(context, bars[line], barsLeft, y, sparePx - 1.5 * GAP_PX - labelPx, sizePx);
  }
}

function drawBar(context: Context, bar: TableBar, x: number, y: number, longestPx: number, sizePx: number): void {
  if (bar.share === 0) return;
  const lengthPx = Math.max(2, bar.share * longestPx);
  const heightPx = LINE_HEIGHT * sizePx;
  context.fillStyle = bar.figure === 0 ? ACCENT : GREY;
  context.fillRect(x, y - heightPx / 2, lengthPx, heightPx);
  write(context, bar.label, x + lengthPx + GAP_PX / 2, y, { sizePx, colour: ACCENT, weight: 600 });
}

/** Shrinks the text until the bars have their room. Without bars, the columns share the spare width. */
function fitColumns(context: Context, table: OverviewTable, hasBars: boolean, sizePx: number): Columns {
  const { heads, rows, barColumn } = table;
  const large = (text: string): number => widthOf(context, text, { sizePx, weight: 600 });
  const small = (text: string): number => SMALL * large(text);
  const names = rows.map(({ name, detail = '' }) => large(name) + GAP_PX / 2 + small(detail));
  const widths = heads.map(
    (head, at) => GAP_PX + Math.max(small(head), ...rows.map(({ values }) => large(values[at] ?? ''))),
  );
  const valuesPx = widths.reduce((sum, width) => sum + width, 0);
  const wantedPx = Math.max(...names);
  const fits = wantedPx + valuesPx + (hasBars ? MIN_BAR_PX : 0) <= CONTENT_PX;
  if (!fits && sizePx > MIN_TEXT_PX) return fitColumns(context, table, hasBars, sizePx - 1);

  const namesPx = fits ? wantedPx : Math.min(wantedPx, CONTENT_PX / 3);
  const sparePx = CONTENT_PX - namesPx - valuesPx;
  const ends: number[] = [];
  let x = MARGIN_PX + namesPx;
  for (const [at, width] of widths.entries()) {
    x += hasBars ? width : width + sparePx / widths.length;
    ends.push(x);
    if (hasBars && at === barColumn) x += sparePx;
  }
  return { sizePx, namesPx, ends, sparePx };
}

function wrap(context: Context, text: string, style: TextStyle): string[] {
  const lines: string[] = [];
  // A number stays with its unit.
  for (const word of text.split(/(?<!\b\d+) /).filter(Boolean)) {
    const longer = `${lines.at(-1)} ${word}`;
    if (lines.length > 0 && widthOf(context, longer, style) <= CONTENT_PX) lines[lines.length - 1] = longer;
    else lines.push(word);
  }
  return lines;
}

/** Returns the lower edge of the last line. */
function writeLines(context: Context, lines: readonly string[], top: number, style: TextStyle): number {
  const linePx = LINE_HEIGHT * style.sizePx;
  for (const [at, line] of lines.entries()) write(context, line, MARGIN_PX, top + (at + 0.5) * linePx, style);
  return top + lines.length * linePx;
}

function write(
  context: Context,
  text: string,
  x: number,
  y: number,
  style: TextStyle,
  maxPx: number = CONTENT_PX,
): void {
  const { sizePx, weight, colour, align = 'left' } = style;
  Object.assign(context, {
    font: font(Math.round(sizePx), weight),
    fillStyle: colour,
    textAlign: align,
    textBaseline: 'middle',
  });
  context.fillText(printable(text), x, y, maxPx);
}

function widthOf(context: Context, text: string, { sizePx, weight }: Pick<TextStyle, 'sizePx' | 'weight'>): number {
  context.font = font(Math.round(sizePx), weight);
  return context.measureText(printable(text)).width;
}
