/** Carries the teacher's marks from the earlier marking.csv to the rows of a new sheet. */
import { createHash } from 'node:crypto';
import { currentWording } from '../predict/reworded.ts';
import type { SheetQuestion, SheetRow, SheetSection } from './marking-sheet.ts';
import { markValue, type TableRow } from './marking-table.ts';

export type MarkedRow = SheetRow & TableRow;

export interface MarkedSheet {
  readonly sections: readonly SheetSection<MarkedRow>[];
  readonly rows: readonly MarkedRow[];
  /** These earlier rows have a mark or a note, but are duplicates, or their answer is not in this run. A later run may have it. */
  readonly unmatched: readonly TableRow[];
}

const NOT_COUNTED = 'not counted';
const SPREADSHEET_DIGITS = 15;

export function carryMarks(sheet: readonly SheetSection[], earlier: readonly TableRow[]): MarkedSheet {
  const unused = new Set(earlier);
  const byId = Map.groupBy(earlier, placeId);
  const byStudent = Map.groupBy(earlier, (row) => textKey(row, row.student));
  const byName = Map.groupBy(earlier, (row) => textKey(row, row.name));

  function withEarlier(row: MarkedRow, candidates: readonly TableRow[] = []): MarkedRow {
    // An unreadable submission may be repaired, so the rows of its earlier answers stay as they are.
    const free = candidates.filter((one) => unused.has(one) && (row.status !== 'unreadable' || one.answer === ''));
    const match = free.find(hasTeacherInput) ?? free.at(0);
    if (match === undefined) return row;
    unused.delete(match);
    return withMark(row, match);
  }

  function markedRows(title: string, question: SheetQuestion): MarkedRow[] {
    const rows = question.rows.map((answer) => {
      const row = unmarkedRow(title, question, answer);
      // An answer that is now under another version of its question was under the bare label.
      const byText = [question.heading, question.label].flatMap(
        (number) => byStudent.get(textKey({ ...row, number }, row.student)) ?? [],
      );
      // The text wins a conflict, because sorting only some of the columns leaves the ids behind.
      const withId = byId.get(placeId(row)) ?? [];
      const byBoth = byText.filter((candidate) => withId.includes(candidate));
      return withEarlier(
        row,
        [byBoth, byText, withId].find(({ length }) => length > 0),
      );
    });
    // A resubmission under another file name inherits the marks of the one that it has replaced.
    const namesakes = Map.groupBy(rows, ({ name }) => name);
    return rows.map((row) => {
      if (hasTeacherInput(row) || row.name === '' || namesakes.get(row.name)?.length !== 1) return row;
      return withEarlier(row, byName.get(textKey(row, row.name)));
    });
  }

  const sections = sheet.map(({ title, questions }) => ({
    title,
    questions: questions.map((question) => ({ ...question, rows: markedRows(title, question) })),
  }));
  // A row without a student or an id is the teacher's own, such as a sum.
  const unmatched = [...unused].filter((row) => hasTeacherInput(row) && (row.student !== '' || row.id !== ''));
  return {
    sections,
    rows: sections.flatMap(({ questions }) => questions.flatMap(({ rows }) => rows)),
    unmatched: unmatched.map((row) => ({ ...row, status: NOT_COUNTED })),
  };
}

/**
 * A spreadsheet may turn the answer 1/2 into a date, but leaves the id alone. The id has a hash of the row's place, one of
 * its answer, and one of the files that the answer names.
 */
function unmarkedRow(
  handout: string,
  { heading, label, question, modelAnswer }: SheetQuestion,
  row: SheetRow,
): MarkedRow {
  const files = row.checksums === undefined ? '' : `-${digest(row.checksums)}`;
  const id = `r${digest(handout, label, question, row.student)}-${answerDigest(row.answer)}${files}`;
  return {
    ...row,
    handout,
    number: heading,
    question,
    mark: '',
    review: '',
    model_answer: modelAnswer,
    id,
    notes: new Map(),
  };
}

function placeId({ id }: TableRow): string {
  return id.split('-')[0];
}

/** The flag on a changed answer stays until it has a new mark. */
function withMark(row: MarkedRow, earlier: TableRow): MarkedRow {
  const { mark, review, notes } = earlier;
  if (hasSameAnswer(row, earlier)) return { ...row, mark, review: mark === '' ? review : '', notes };
  if (mark !== '') return { ...row, review: `changed (earlier mark: ${mark})`, notes };
  return { ...row, review: review || (earlier.answer === '' ? '' : 'changed'), notes };
}

function hasSameAnswer(row: TableRow, earlier: TableRow): boolean {
  // Sheets up to 0.10.0 named no files. A teacher who gave points for a blank row has found the file already.
  if (row.status === 'see file' && earlier.status === 'blank' && (markValue(earlier.mark) ?? 0) > 0) return true;
  // Sheets up to 0.16.0 have no hash of the files.
  if (placeId(earlier) === placeId(row)) return earlier.id === row.id || row.id.startsWith(`${earlier.id}-`);
  return normalizedCell(earlier.answer) === normalizedCell(row.answer);
}

function hasTeacherInput({ mark, review, notes }: TableRow): boolean {
  return mark !== '' || review !== '' || notes.size > 0;
}

/** An encoding such as Windows-1252 loses some symbols, so only the ASCII words of a question count. */
function textKey({ handout, number, question }: TableRow, person: string): string {
  const words = currentWording(question).replaceAll(/\W/g, '');
  return JSON.stringify([handout, number, words, person].map(normalizedCell));
}

/** Ignores what saving commonly changes: white space, the apostrophe before a formula, and the form of numbers and truth values. */
function normalizedCell(cell: string): string {
  const text = cell
    .normalize()
    .replaceAll(/'(?=\s*[=+\-@])/g, '')
    .replaceAll(/\s+/g, ' ')
    .trim();
  if (/^(?:true|false)$/i.test(text)) return text.toLowerCase();
  const digits = text.replace(/ ?%$/, '');
  const hasThousands = /^[1-9]\d{0,2}(?:,\d{3})+$/.test(digits);
  const value = markValue(hasThousands ? digits.replaceAll(',', '') : digits);
  if (value === null) return text;
  return (text.endsWith('%') ? value / 100 : value).toPrecision(SPREADSHEET_DIGITS);
}

function answerDigest(answer: string): string {
  return digest(answer.normalize().replaceAll(/\s+/g, ' ').trim());
}

function digest(...texts: string[]): string {
  return createHash('sha256').update(JSON.stringify(texts)).digest('hex').slice(0, 12);
}
