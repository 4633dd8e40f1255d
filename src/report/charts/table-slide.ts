/** A slide with a headline and its table, in which the compared values stand out. */
import { PAPER } from '../../io/html/page-colours.ts';
import { barScaleText } from '../../results/values/bar-scale.ts';
import { barScale, captionWithNotes } from '../../results/values/overview-table.ts';
import { columnGroups, printedValues, type ShownRow, type ShownTable } from '../../results/values/shown-table.ts';
import { SHADES_TITLE, shadeLabels } from './shades.ts';
import { type Context, drawSlide } from './slide.ts';
import {
  CONTENT_PX,
  drawFrame,
  FOOTNOTE,
  GAP_PX,
  LINE_HEIGHT,
  MARGIN_PX,
  type TextStyle,
  TITLE,
  widthOf,
  write,
} from './slide-frame.ts';
import { barKey, COMPARED_KEY, type Compared, comparedColumns, type TableBar, tableBars } from './table-bars.ts';

export interface TableSlide {
  readonly headline: string;
  readonly cause: string;
  readonly table: ShownTable;
  readonly compared: Compared;
  readonly origin: string;
}

type Box = readonly [x: number, y: number, width: number, height: number];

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
const HEADS_PX = 48;
const MAX_ROW_PX = 112;
const MIN_BAR_PX = 620;
const MIN_TEXT_PX = 16;
const MAX_TEXT_PX = 42;
/** From this shade on, text has the colour of the paper. */
const FIRST_DARK_SHADE = 5;
const CELL_GAP_PX = 6;
/** The size of heads and details, relative to that of values. */
const SMALL = 0.75;

export function drawTableSlide(slide: TableSlide): Buffer {
  return drawSlide((context) => {
    const { headline, cause, table, origin } = slide;
    const notes = [`${keyOf(slide)} ${captionWithNotes(table)}`, origin];
    const { top: titleEnd, bottom: notesTop } = drawFrame(context, { headline, cause, title: table.title, notes });
    const top = titleEnd + (columnGroups(table).length > 0 ? 2 : 1) * HEADS_PX;
    if (shadeLabels(table).length === 0) {
      drawTable(context, slide, top, notesTop - GAP_PX);
      return;
    }
    drawShadedTable(context, table, top, notesTop - HEADS_PX - GAP_PX / 2);
    drawKey(context, table, notesTop - HEADS_PX);
  });
}

/** A shaded table explains its frames in its own notes. */
function keyOf({ table, compared }: TableSlide): string {
  const hasBlue = table.rows.some((row) => comparedColumns(table, row, compared).length > 0);
  if (!hasBlue || shadeLabels(table).length > 0) return '';
  return barKey(table, tableBars(table, compared)) || COMPARED_KEY;
}

/** @param top - the upper edge of the first row, above which the heads stand. */
function drawTable(context: Context, { table, compared }: TableSlide, top: number, bottom: number): void {
  const bars = tableBars(table, compared);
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

  for (const [line, row] of table.rows.entries()) {
    const { name } = row;
    const detail = detailOf(row);
    const y = top + (line + 0.5) * rowPx;
    context.fillStyle = line === 0 ? GREY : RULE;
    context.fillRect(MARGIN_PX, Math.round(y - rowPx / 2), CONTENT_PX, 2);
    const cited = comparedColumns(table, row, compared);
    const styleOf = (isCited: boolean): TextStyle =>
      isCited ? { sizePx, colour: ACCENT, weight: 600 } : { sizePx, colour: INK };
    const nameStyle = styleOf(cited.length > 0);
    const indentPx = widthOf(context, name, nameStyle) + GAP_PX / 2;
    write(context, name, MARGIN_PX, y, nameStyle, namesPx);
    if (indentPx < namesPx) write(context, detail, MARGIN_PX + indentPx, y, small, namesPx - indentPx);
    for (const [at, value] of printedValues(row).entries())
      write(context, value, ends[at], y, { ...styleOf(cited.includes(at)), align: 'right' });
    if (bars.length > 0) drawBar(context, bars[line], barsLeft, y, sparePx - 1.5 * GAP_PX - labelPx, sizePx);
  }
}

/** A slide has no lines for headings, and rows of different groups may have one name. */
function detailOf({ group, detail }: ShownRow): string {
  return [group, detail].filter(Boolean).join(', ');
}

/** The columns are equally wide, and their groups stand above their heads. */
function drawShadedTable(context: Context, table: ShownTable, top: number, bottom: number): void {
  const { heads, rows } = table;
  const rowPx = Math.min(MAX_ROW_PX, (bottom - top) / rows.length);
  const style: TextStyle = { sizePx: Math.min(TITLE.sizePx, 0.6 * rowPx), colour: INK };
  const namesPx = GAP_PX + Math.max(...rows.map(({ name }) => widthOf(context, name, style)));
  const columnPx = (CONTENT_PX - namesPx) / heads.length;
  const leftOf = (column: number): number => MARGIN_PX + namesPx + column * columnPx;
  const head: TextStyle = { sizePx: 0.85 * style.sizePx, colour: INK, align: 'center' };

  let first = 0;
  for (const { name, span } of columnGroups(table)) {
    write(context, name, leftOf(first + span / 2), top - 1.5 * HEADS_PX, { ...head, colour: MUTED }, span * columnPx);
    context.fillStyle = GREY;
    context.fillRect(leftOf(first) + CELL_GAP_PX, top - HEADS_PX, span * columnPx - 3 * CELL_GAP_PX, 2);
    first += span;
  }
  for (const [at, name] of heads.entries())
    write(context, name, leftOf(at + 0.5), top - HEADS_PX / 2, { ...head, weight: 600 }, columnPx - CELL_GAP_PX);

  for (const [line, row] of rows.entries()) {
    const y = top + line * rowPx;
    write(context, row.name, MARGIN_PX, y + (rowPx - CELL_GAP_PX) / 2, style);
    for (const [at, value] of printedValues(row).entries()) {
      const { shade, isFramed } = row.styles?.[at] ?? {};
      const box: Box = [leftOf(at), y, columnPx - CELL_GAP_PX, rowPx - CELL_GAP_PX];
      drawCell(context, value, shade, box, style.sizePx);
      if (isFramed) drawOutline(context, box);
    }
  }
}

function drawKey(context: Context, table: ShownTable, top: number): void {
  write(context, SHADES_TITLE, MARGIN_PX, top + GAP_PX / 2, FOOTNOTE);
  let x = MARGIN_PX + widthOf(context, SHADES_TITLE, FOOTNOTE) + GAP_PX / 2;
  for (const [shade, label] of shadeLabels(table).entries()) {
    const widthPx = widthOf(context, label, FOOTNOTE) + GAP_PX;
    drawCell(context, label, shade, [x, top, widthPx, GAP_PX], FOOTNOTE.sizePx);
    x += widthPx + CELL_GAP_PX;
  }
}

function drawCell(context: Context, text: string, shade: number | undefined, box: Box, sizePx: number): void {
  const [x, y, width, height] = box;
  context.fillStyle = PAPER[shade === undefined ? '--paper' : `--shade-${shade}`];
  context.fillRect(...box);
  const colour = shade !== undefined && shade >= FIRST_DARK_SHADE ? PAPER['--paper'] : INK;
  write(
    context,
    text,
    x + width / 2,
    y + height / 2,
    { sizePx, colour, weight: shade === 0 ? 600 : 400, align: 'center' },
    width - GAP_PX / 2,
  );
}

/** The white line keeps the outline visible around a dark cell. */
function drawOutline(context: Context, box: Box): void {
  Object.assign(context, { strokeStyle: PAPER['--paper'], lineWidth: 2 * CELL_GAP_PX });
  context.strokeRect(...box);
  Object.assign(context, { strokeStyle: INK, lineWidth: CELL_GAP_PX });
  context.strokeRect(...box);
}

function drawBar(context: Context, bar: TableBar, x: number, y: number, longestPx: number, sizePx: number): void {
  if (bar.share === 0) return;
  const lengthPx = Math.max(2, bar.share * longestPx);
  const heightPx = LINE_HEIGHT * sizePx;
  context.fillStyle = bar.isCompared ? ACCENT : GREY;
  context.fillRect(x, y - heightPx / 2, lengthPx, heightPx);
  write(context, bar.label, x + lengthPx + GAP_PX / 2, y, {
    sizePx,
    colour: bar.isCompared ? ACCENT : INK,
    weight: 600,
  });
}

/** Shrinks the text until the bars have their room. Without bars, the columns share the spare width. */
function fitColumns(context: Context, table: ShownTable, hasBars: boolean, sizePx: number): Columns {
  const { heads, rows, barColumn } = table;
  const large = (text: string): number => widthOf(context, text, { sizePx, weight: 600 });
  const small = (text: string): number => SMALL * large(text);
  const names = rows.map((row) => large(row.name) + GAP_PX / 2 + small(detailOf(row)));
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
