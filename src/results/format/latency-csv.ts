/**
 * Reads latency matrices in one-way nanoseconds. `core-to-core-latency --csv` prints N lines of N fields without a header,
 * empty on the diagonal; its symmetric benchmarks fill the lower triangle only. `c2clat` prints a table with the CPUs in its
 * header and first column, and zeros on the diagonal.
 */
import { counted } from '../../io/counted.ts';
import { decodeText, UnreadableFile } from '../../io/user-file.ts';
import type { Latency } from '../values/latency-groups.ts';

const NUMBER = /^\+?(?:\d+\.?\d*|\.\d+)(?:e[+-]?\d+)?$/i;
/** Excel's hint at the separator, and comments. */
const NO_DATA = /^(?:sep=.$|#)/;
/** `CPU 0 1 2 3` */
const CPU_HEADER = /^\s*"?CPU"?(?:[\s,;|]+"?\d+"?){2,}[\s,;|]*$/i;

interface Row {
  readonly line: number;
  /** `null`: an empty field. */
  readonly values: readonly (number | null)[];
}

/** Whether a text looks like either format, whatever its file is called. */
export function isLatencyMatrix(text: string): boolean {
  const lines = linesOf(text).filter((line) => line.trim() !== '');
  return (
    lines.some((line) => CPU_HEADER.test(line)) ||
    (lines.length > 0 && lines.every((line) => /^[\d\s.,;|]+$/.test(line)))
  );
}

/**
 * The pairs of a matrix; without a header, CPUs are numbered by their row. Where both directions were measured, a pair has
 * their mean. A latency of 0 comes from a coarse clock, and is left out. A matrix that a spreadsheet saved, with semicolons
 * or tabs and decimal commas, is read too.
 *
 * @throws UnreadableFile with the line that is wrong.
 */
export function readLatencyCsv(bytes: Buffer): Latency[] {
  const lines = linesOf(decodeText(bytes));
  const header = lines.findIndex((line) => CPU_HEADER.test(line));
  const { rows, cpus } = header < 0 ? { rows: rowsOf(lines), cpus: null } : labelledRows(lines, header);
  const matrix = matrixOf(withoutDiagonal(rows));
  const pairs = matrix.flatMap(({ values }, b) =>
    values.slice(0, b).flatMap((value, a): Latency[] => {
      const measured = [value, matrix[a].values[b]].flatMap((ns) => ns || []);
      const ns = measured.reduce((sum, one) => sum + one, 0) / measured.length;
      return measured.length === 0 ? [] : [{ cpus: [cpus?.[a] ?? a, cpus?.[b] ?? b], ns }];
    }),
  );
  if (pairs.length === 0)
    throw invalid('only latencies of 0 ns', 'the clock is too coarse, so measure with more iterations');
  return pairs;
}

/** A row for each CPU. */
function matrixOf(rows: readonly Row[]): readonly Row[] {
  if (rows.length === 0) throw invalid('no latencies');
  // The first line of a lower triangle has no value, and was dropped with the blank lines.
  const isTriangle = rows[0].values[0] !== null;
  const matrix = isTriangle ? [{ line: 0, values: [] }, ...rows] : rows;
  for (const [cpu, { line, values }] of matrix.entries()) {
    const isMeasured = (other: number) => (isTriangle ? other < cpu : other !== cpu && other < matrix.length);
    const expected = isTriangle ? cpu : matrix.length - 1;
    const found = values.filter((value) => value !== null).length;
    if (found !== expected) throw invalid(`${counted(found, 'value')} instead of ${expected} on line ${line}`);
    const stray = values.findIndex((value, other) => value !== null && !isMeasured(other));
    if (stray >= 0) throw invalid(`a value in field ${stray + 1} of line ${line}, which should be empty`);
  }
  // Empty fields at the end of a line show how many CPUs there were; one more on every line is a trailing separator.
  const columns = rows[0].values.length;
  const trailing = rows.every(({ values }) => values.length === columns) ? 1 : 0;
  if (matrix.length < 2 || (columns > matrix.length + trailing && isTriangle))
    throw invalid(`${counted(matrix.length, 'line')} for ${columns} CPUs`, 'the file is cut off, or has empty columns');
  return matrix;
}

function linesOf(text: string): string[] {
  return text.split(/\r\n?|\n/).map((line) => (NO_DATA.test(line) ? '' : line));
}

function separatorOf(lines: readonly string[]): string | null {
  const separator = [';', '\t', '|', ','].find((one) => lines.some((line) => line.includes(one)));
  return separator ?? (lines.every((line) => /^[\d\s.]*$/.test(line)) ? null : ',');
}

/** @param separator - `null`: spaces. */
function fieldsOf(line: string, separator: string | null): string[] {
  return separator === null ? line.trim().split(/\s+/) : line.split(separator);
}

function rowsOf(lines: readonly string[]): Row[] {
  const separator = separatorOf(lines);
  return lines
    .map((line, at) => ({
      line: at + 1,
      values: fieldsOf(line, separator).map((field, i) => latencyOf(field, at + 1, i)),
    }))
    .filter(hasValue);
}

/** Lines before the header and after the last CPU, such as a shell's prompts, are ignored. */
function labelledRows(lines: readonly string[], header: number): { rows: Row[]; cpus: number[] } {
  const separator = /[,;|]/.exec(lines[header])?.[0] ?? null;
  const cpus = (lines[header].match(/\d+/g) ?? []).map(Number);
  if (cpus.some((cpu, at) => at > 0 && cpu <= cpus[at - 1]))
    throw invalid(`CPUs that do not ascend on line ${header + 1}`);
  const body = lines
    .map((text, at) => ({ text, line: at + 1 }))
    .filter(({ text, line }) => line > header + 1 && /\w/.test(text));
  if (body.length < cpus.length)
    throw invalid(`${counted(body.length, 'line')} for ${cpus.length} CPUs`, 'the table is cut off');
  const rows = cpus.map((cpu, at): Row => {
    const { text, line } = body[at];
    const [label, ...values] = fieldsOf(text, separator).map((field, i) => latencyOf(field, line, i));
    if (label !== cpu) throw invalid(`no row of CPU ${cpu} on line ${line}`);
    return { line, values };
  });
  return { rows, cpus };
}

function withoutDiagonal(rows: readonly Row[]): Row[] {
  const hasZeros = rows.length > 1 && rows.every(({ values }, cpu) => values[cpu] === 0);
  return rows.map((row, cpu) => (hasZeros ? { ...row, values: row.values.with(cpu, null) } : row)).filter(hasValue);
}

function hasValue({ values }: Row): boolean {
  return values.some((value) => value !== null);
}

function latencyOf(field: string, line: number, at: number): number | null {
  const text = field.trim().replace(/^"(.*)"$/, '$1');
  if (text === '') return null;
  const decimal = text.replace(',', '.');
  const ns = NUMBER.test(decimal) ? Number(decimal) : Number.NaN;
  if (Number.isFinite(ns)) return ns;
  throw invalid(`${JSON.stringify(text.slice(0, 30))} instead of nanoseconds in field ${at + 1} of line ${line}`);
}

function invalid(found: string, fix = 'name the output of core-to-core-latency --csv or of c2clat'): UnreadableFile {
  return new UnreadableFile(found, { fix });
}
