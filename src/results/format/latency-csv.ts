/**
 * Reads latency matrices in one-way nanoseconds. `core-to-core-latency --csv` prints N lines of N fields without a header,
 * empty on the diagonal; its symmetric benchmarks fill the lower triangle only. `c2clat` prints a table with the CPUs in its
 * header and first column, and zeros on the diagonal. The table that core-to-core-latency prints has the same labels, with
 * values such as `44±1`.
 */

import { counted } from '../../io/counted.ts';
import { countAboveLimit } from '../../io/limits.ts';
import { decodeText, UnreadableFile } from '../../io/user-file.ts';
import type { Latency } from '../values/latency-groups.ts';
import { ERROR_MARGIN, findHeaders, type Header, isDataLine, NO_VALUE, pastedLines, tokensOf } from './pasted-table.ts';

const NUMBER = /^\+?(?:\d+\.?\d*|\.\d+)(?:e[+-]?\d+)?$/i;

const MAX_CPUS = 2048;
/** A pasted table may stand in a longer log. */
const MAX_LINES = 100_000;
const MAX_LINE_LENGTH = 100_000;

interface Row {
  readonly line: number;
  /** `null`: an empty field. */
  readonly values: readonly (number | null)[];
}

/** Returns whether a file looks like a matrix or a part of one, whatever it is called. */
export function isLatencyMatrix(bytes: Buffer): boolean {
  const lines = linesOf(bytes).filter((line) => tokensOf(line).length > 0);
  if (lines.length === 0 || /^\s*[{<]/.test(lines[0])) return false;
  const isToolOutput = lines.some((line) => line.includes('Num cores:'));
  return isToolOutput || lines.filter(isDataLine).length >= Math.min(2, lines.length);
}

/** `readLatencyCsv` reads only the first. */
export function hasSeveralTables(bytes: Buffer): boolean {
  return findHeaders(linesOf(bytes)).length > 1;
}

/**
 * The pairs of a matrix; without a header, CPUs are numbered by their row. Where both directions were measured, a pair has
 * their mean. A latency of 0 comes from a coarse clock, and is left out. A matrix that a spreadsheet saved, with semicolons
 * or tabs and decimal commas, is read too.
 *
 * @throws UnreadableFile with the line that is wrong.
 */
export function readLatencyCsv(bytes: Buffer): Latency[] {
  const lines = linesOf(bytes);
  const header = findHeaders(lines).at(0);
  if (lines.some((line) => isDataLine(line) && tokensOf(line).length > MAX_CPUS + 1))
    throw invalid(countAboveLimit(MAX_CPUS, 'CPUs'));
  const rows = header ? labelledRows(lines, header) : rowsOf(lines);
  const matrix = matrixOf(withoutDiagonal(rows));
  const pairs = matrix.flatMap(({ values }, b) =>
    values.slice(0, b).flatMap((value, a): Latency[] => {
      const measured = [value, matrix[a].values[b]].flatMap((ns) => ns || []);
      const ns = measured.reduce((sum, one) => sum + one, 0) / measured.length;
      const cpus = [a, b].map((index) => header?.cpus[index] ?? index);
      return measured.length === 0 ? [] : [{ cpus: [Math.min(...cpus), Math.max(...cpus)], ns }];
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

function linesOf(bytes: Buffer): string[] {
  const text = decodeText(bytes, { allowsWindows1252: true });
  const lines = text.split(/\r\n?|\n/, MAX_LINES + 1);
  if (lines.length > MAX_LINES) throw invalid(countAboveLimit(MAX_LINES, 'lines'));
  if (lines.some(({ length }) => length > MAX_LINE_LENGTH))
    throw invalid(countAboveLimit(MAX_LINE_LENGTH, 'characters in a line'));
  return pastedLines(text);
}

function separatorOf(lines: readonly string[]): string | null {
  const separator = [';', '\t', '|', ','].find((one) => lines.some((line) => line.includes(one)));
  return separator ?? (lines.every((line) => /^[\d\s.]*$/.test(line)) ? null : ',');
}

/** @param separator - `null`: spaces. */
function fieldsOf(line: string, separator: string | null): string[] {
  return separator === null ? line.trim().split(/\s+/) : line.split(separator);
}

/** Text before the first row and after the last one is ignored. */
function rowsOf(lines: readonly string[]): Row[] {
  const first = Math.max(0, lines.findIndex(isDataLine));
  // Every row of a triangle ends with a separator, even one in which no number is left.
  const last = lines.findLastIndex((line) => isDataLine(line) || /[,;]$/.test(line));
  const table = lines.slice(first, last + 1);
  if (hasRowLabels(table)) throw invalid('a table whose line of CPU numbers is missing, wrapped or not understood');
  const separator = separatorOf(table);
  return table.map((text, at) => parseRow(text, first + at + 1, separator)).filter(hasValue);
}

/** CPU numbers in the first column must not pass for latencies. */
function hasRowLabels(lines: readonly string[]): boolean {
  if (lines.some((line) => line.search(ERROR_MARGIN) >= 0)) return true;
  const labels = lines.filter(isDataLine).map((line) => Number(tokensOf(line)[0]));
  return labels.length > 1 && labels[0] <= 1 && labels.every((label, at) => label === labels[0] + at);
}

function parseRow(text: string, line: number, separator: string | null): Row {
  return { line, values: fieldsOf(text, separator).map((field, at) => latencyOf(field, line, at)) };
}

/** Lines before the header and after the last CPU, such as a shell's prompts, are ignored. */
function labelledRows(lines: readonly string[], { at: header, cpus }: Header): Row[] {
  const separator = /[,;|]/.exec(lines[header])?.[0] ?? null;
  if (new Set(cpus).size < cpus.length) throw invalid(`a CPU twice on line ${header + 1}`);
  const body = lines
    .map((text, at) => ({ text, line: at + 1 }))
    .filter(({ text, line }) => line > header + 1 && /\w/.test(text));
  if (body.length < cpus.length)
    throw invalid(`${counted(body.length, 'line')} for ${cpus.length} CPUs`, 'the table is cut off');
  const extra = body.at(cpus.length);
  if (extra && isDataLine(extra.text) && tokensOf(extra.text)[0] === String(Math.max(...cpus) + 1))
    throw invalid(`a row without a column on line ${extra.line}`, 'the table is cut off on the right');

  const rows = cpus.map((cpu, at): Row => {
    const { text, line } = body[at];
    const [label, ...values] = parseRow(text.replaceAll(ERROR_MARGIN, ''), line, separator).values;
    if (label !== cpu) throw invalid(`no row of CPU ${cpu} on line ${line}`);
    const margins = text.match(ERROR_MARGIN)?.length;
    if (margins !== undefined && margins < values.filter(Boolean).length)
      throw invalid(`a value without its ± on line ${line}`, 'the table is cut off');
    if (at > 0 && !hasValue({ line, values })) throw invalid(`no values on line ${line}`, 'the table is cut off');
    return { line, values };
  });
  // Between spaces, the empty diagonal of a full matrix leaves no field.
  const lacksDiagonal = rows.every(({ values }) => values.length === cpus.length - 1 && !values.includes(null));
  return lacksDiagonal ? rows.map((row, at) => ({ ...row, values: row.values.toSpliced(at, 0, null) })) : rows;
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
  if (NO_VALUE.test(text)) return null;
  const decimal = text.replace(',', '.').replace(/\s*ns$/, '');
  const ns = NUMBER.test(decimal) ? Number(decimal) : Number.NaN;
  if (Number.isFinite(ns)) return ns;
  throw invalid(`${JSON.stringify(text.slice(0, 30))} instead of nanoseconds in field ${at + 1} of line ${line}`);
}

function invalid(
  found: string,
  fix = 'give the whole table of core-to-core-latency or c2clat, or the output of --csv',
): UnreadableFile {
  return new UnreadableFile(found, { fix });
}
