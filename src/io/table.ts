import { padWidth, printable, textWidth } from './text-width.ts';

const GAP = 2;

/**
 * Aligned columns, the first one to the left. Where they are too wide together, the widest one is cut. Control characters
 * do not reach the terminal.
 */
export function grid(rows: readonly (readonly string[])[], columns: number, align: 'left' | 'right'): string[] {
  const widths = widthsOf(rows);
  while (total(widths) > columns && Math.max(...widths) > 1) widths[widths.indexOf(Math.max(...widths))]--;
  return rows.map((row) =>
    row
      .map((text, at) => padWidth(printable(text), widths[at], at === 0 ? 'left' : align))
      .join(' '.repeat(GAP))
      .trimEnd(),
  );
}

/** What `grid` takes if nothing is cut. */
export function gridWidth(rows: readonly (readonly string[])[]): number {
  return total(widthsOf(rows));
}

function widthsOf(rows: readonly (readonly string[])[]): number[] {
  return rows[0].map((_, at) => Math.max(...rows.map((row) => textWidth(printable(row[at])))));
}

function total(widths: readonly number[]): number {
  return widths.reduce((sum, width) => sum + width + GAP, -GAP);
}
