/** A puzzle's source code, fitted to a terminal. */
import { wrapWidth } from '../io/text-width.ts';

export interface CodeLine {
  /** A column for each thread: its number if its next step is on this line, or else a space. */
  readonly marks: string;
  readonly text: string;
}

const CONTINUATION = '    ';

/**
 * Long lines wrap. If the rows do not suffice, closing braces are left out, and then the lines far from `focus`.
 *
 * @param rows - blank lines do not count.
 * @param focus - the thread whose next line stays visible.
 */
export function codeRows(code: readonly CodeLine[], columns: number, rows: number, focus: number): string[] {
  const all = code.flatMap((line) => wrapped(line, columns));
  if (all.filter(Boolean).length <= rows) return all;
  const dense = all.filter((row) => !/^ *\}?$/.test(row));
  if (dense.length <= rows) return dense;
  const room = Math.max(1, rows - 1);
  const middle = dense.findIndex((row) => row[focus] === String(focus));
  const from = Math.max(0, Math.min(middle - (room >> 1), dense.length - room));
  return [...dense.slice(from, from + room), `(${dense.length - room} more lines in a taller window)`];
}

function wrapped({ marks, text }: CodeLine, columns: number): string[] {
  const whole = `${marks}  ${text}`.trimEnd();
  if (whole.length <= columns) return [whole];
  const margin = ' '.repeat(marks.length + 2) + CONTINUATION;
  const [first, ...rest] = wrapWidth(text, columns - margin.length);
  return [`${marks}  ${first}`, ...rest.map((row) => margin + row)];
}
