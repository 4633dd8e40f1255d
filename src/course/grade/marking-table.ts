/** marking.csv, as `grade` writes it and as a spreadsheet saves it again. */
import { CsvError, parse } from 'csv-parse/sync';
import { csvLine } from '../../results/format/csv.ts';
import { studentText } from './student-text.ts';

/** These tell whose answer to which question a row has. They are needed where a sheet has no `id`, as that of 0.9.0. */
const TEXT_COLUMNS = ['handout', 'number', 'question', 'student', 'answer'] as const;
const COLUMNS = [
  'handout',
  'number',
  'question',
  'student',
  'name',
  'status',
  'answer',
  'mark',
  'review',
  'model_answer',
  'id',
] as const;
const DELIMITERS = [',', ';', '\t'];

type Column = (typeof COLUMNS)[number];

export interface TableRow extends Readonly<Record<Column, string>> {
  /** The teacher's cells in columns of their own, such as comments, by heading. Empty cells are absent. */
  readonly notes: ReadonlyMap<string, string>;
}

/** Excel needs the byte-order mark to read UTF-8. */
export function markingCsv(rows: readonly TableRow[]): string {
  const added = [...new Set(rows.flatMap(({ notes }) => [...notes.keys()]))];
  const lines = rows.map((row) => {
    // A mark stays as it was typed, in the teacher's locale. With a sign, it would be escaped as a formula.
    const mark = /^[+-]/.test(row.mark) ? (markValue(row.mark) ?? row.mark) : row.mark;
    const cells = { ...row, mark };
    return [...COLUMNS.map((column) => cells[column]), ...added.map((heading) => row.notes.get(heading))];
  });
  return `\ufeff${[[...COLUMNS, ...added], ...lines].map(csvLine).join('')}`;
}

/** Reads a number with a decimal point or comma. Returns `null` for any other text. */
export function markValue(mark: string): number | null {
  return /^[+-]?(?:\d+|\d*[.,]\d+)$/.test(mark) ? Number(mark.replace(',', '.')) : null;
}

/** Rows and columns may be in any order. Returns `null` if the file is not CSV, or lacks a column that is needed. */
export function readMarkingCsv(content: Buffer): TableRow[] | null {
  const text = studentText(content);
  if (typeof text !== 'string') return null;
  for (const delimiter of DELIMITERS) {
    const records = parseRecords(text, delimiter);
    // Sorting can move the header among the rows.
    const header = records.find(isHeader);
    if (header) return records.filter((cells) => !isHeader(cells)).map((cells) => tableRow(header, cells));
  }
  return null;
}

function parseRecords(text: string, delimiter: string): string[][] {
  try {
    return parse(text, {
      delimiter,
      record_delimiter: ['\r\n', '\n', '\r'],
      relax_column_count: true,
      relax_quotes: true,
      ltrim: delimiter !== '\t',
    });
  } catch (error) {
    if (error instanceof CsvError) return [];
    throw error;
  }
}

function isHeader(cells: readonly string[]): boolean {
  const columns = cells.map(columnNamed);
  return columns.includes('mark') && (columns.includes('id') || TEXT_COLUMNS.every((name) => columns.includes(name)));
}

function columnNamed(heading: string): Column | undefined {
  return COLUMNS.find((column) => column === heading.trim().toLowerCase());
}

function tableRow(header: readonly string[], cells: readonly string[]): TableRow {
  const known = new Map<Column, string>();
  const notes = new Map<string, string>();
  for (const [index, cell] of cells.entries()) {
    const heading = header[index]?.trim() || `column ${index + 1}`;
    const column = columnNamed(heading);
    if (column && !known.has(column)) known.set(column, cell.trim());
    else if (cell.trim() !== '') notes.set(notes.has(heading) ? `${heading} ${index + 1}` : heading, cell);
  }
  const fields = Object.fromEntries(COLUMNS.map((column) => [column, known.get(column) ?? '']));
  return { ...(fields as Record<Column, string>), notes };
}
