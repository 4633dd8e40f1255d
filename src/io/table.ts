/** The table printer for terminals. */
import { fitWidth, padWidth, printable, textWidth, wrapWidth } from './text-width.ts';

type Rows = readonly (readonly string[])[];
type Align = 'left' | 'right';

export interface TableOptions {
  /** The width of the terminal. Default: no limit. */
  readonly columns?: number;
  /** Of each column, or of all but the first, which is then left-aligned. Default: `right`. */
  readonly align?: Align | readonly Align[];
  /** Spaces before each line. */
  readonly indent?: number;
  /** The last column is prose, which is wrapped instead of cut. */
  readonly wrapLast?: boolean;
}

const GAP = '  ';
/** Prose that has less room beside the other columns goes below them. */
const MIN_PROSE_WIDTH = 16;
/** Shorter names could not be told apart. */
const MIN_TEXT_WIDTH = 12;

/**
 * The lines of a table. Where the columns are too wide together, text is cut before figures, and no cut leaves a part of
 * a number. Rows may lack their last cells. Control characters do not reach the terminal.
 */
export function table(rows: Rows, options: TableOptions = {}): string[] {
  const { columns = Number.POSITIVE_INFINITY, align = 'right', indent = 0, wrapLast = false } = options;
  const room = columns - indent;
  const widths = widthsOf(rows).slice(0, wrapLast ? -1 : undefined);
  const minWidths = widths.map((_, at) => Math.max(MIN_TEXT_WIDTH, ...rows.map((row) => figureWidth(row[at] ?? ''))));
  narrow(widths, room, (at) => minWidths[at]);
  narrow(widths, room, () => 1);
  const alignOf = (at: number): Align => (typeof align !== 'string' ? align[at] : at === 0 ? 'left' : align);
  const lines = rows.flatMap((row) => {
    const line = widths
      .map((width, at) => padWidth(cut(printable(row[at] ?? ''), width), width, alignOf(at)))
      .join(GAP);
    const prose = row[widths.length];
    return prose ? withProse(line + GAP, printable(prose), room) : [line];
  });
  return lines.map((line) => (' '.repeat(indent) + line).trimEnd());
}

/** The columns that `table` takes if nothing is cut. */
export function tableWidth(rows: Rows): number {
  return total(widthsOf(rows));
}

/** Narrows the widest columns, in place, until all fit or have their minimum. */
function narrow(widths: number[], room: number, minWidthOf: (at: number) => number): void {
  while (total(widths) > room) {
    const candidates = widths.map((width, at) => (width > minWidthOf(at) ? width : 0));
    const widest = Math.max(0, ...candidates);
    if (widest === 0) return;
    widths[candidates.indexOf(widest)]--;
  }
}

/** Returns 0 for a cell that does not begin with a number. */
function figureWidth(text: string): number {
  return /^\P{L}*\d/u.test(text) ? textWidth(text) : 0;
}

/** A number that the cut touches is left out as a whole: its first digits would read as another value. */
function cut(text: string, width: number): string {
  return textWidth(text) <= width ? text : fitWidth(text, width).replace(/\(?\d[\d.,–]*…$/, '…');
}

function withProse(cells: string, prose: string, room: number): string[] {
  const start = textWidth(cells);
  if (room - start < Math.min(MIN_PROSE_WIDTH, textWidth(prose))) return [cells, ...wrapWidth(GAP + prose, room)];
  return wrapWidth(prose, room - start).map((part, at) => (at === 0 ? cells : ' '.repeat(start)) + part);
}

function widthsOf(rows: Rows): number[] {
  const widths: number[] = [];
  for (const row of rows)
    for (const [at, text] of row.entries()) widths[at] = Math.max(widths[at] ?? 0, textWidth(printable(text)));
  return widths;
}

function total(widths: readonly number[]): number {
  return widths.reduce((sum, width) => sum + width + GAP.length, -GAP.length);
}
