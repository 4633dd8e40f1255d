/** The tables of a lab's default screen. Below each stand the meanings of its marks, and at most two lines of notes. */

import { wrapWidth } from '../../io/text-width.ts';
import { barScale, captionWithNotes, withColumns } from '../../results/values/overview-table.ts';
import { hasMissingValues, MISSING_NOTE, type ShownTable } from '../../results/values/shown-table.ts';
import { hasBars } from './overview-table.ts';

/** Notes are chosen for this width, so that every terminal shows the same facts. */
const NOTE_COLUMNS = 80;
const MAX_NOTE_LINES = 2;
/** With the meanings of the marks and the heads. */
const MAX_LINES = 3;

const LOG_SCALE_NOTE = 'The bars have a logarithmic scale.';

export interface ScreenTable {
  readonly table: ShownTable;
  readonly notes: readonly string[];
}

/**
 * A note stands only below the first table that needs it. What does not fit is left to the report and to `--verbose`.
 *
 * @param columns - the terminal's width, which decides whether a table has bars.
 */
export function screenTables(tables: readonly ShownTable[], columns = Number.POSITIVE_INFINITY): ScreenTable[] {
  const stated = new Set<string>();
  return tables.map(withoutSimulatedColumns).map((whole) => {
    const table = { ...whole, rows: whole.rows.filter(({ isInReportOnly }) => !isInReportOnly) };
    // Files before `lab-result` 1.14 have only the report's texts.
    if (table.onScreen === undefined) return { table, notes: [captionWithNotes(table)] };
    const isNew = (note: string): boolean => !stated.has(note);
    const showsBars = hasBars(table, columns);
    const { marks = [], notes: ownNotes, barsNote } = table.onScreen;
    const key = [...marks, ...layoutNotes(table, showsBars)];
    const further = showsBars && barsNote ? [...ownNotes, barsNote] : ownNotes;
    const notes = withFittingNotes(key.filter(isNew), further.filter(isNew));
    for (const note of notes) stated.add(note);
    return { table, notes };
  });
}

/** Returns a line for each note if they all have room, because that is easier to read than a paragraph. */
export function noteParagraphs(notes: readonly string[]): readonly string[] {
  return lineCount(notes) <= MAX_NOTE_LINES ? notes : [notes.join(' ')];
}

/** A table that is simulated throughout keeps its columns, because its title says so. */
function withoutSimulatedColumns(table: ShownTable): ShownTable {
  const measured = [...table.columns.keys()].filter((at) => !table.columns[at].isSimulated);
  return measured.length === 0 || measured.length === table.columns.length ? table : withColumns(table, measured);
}

function layoutNotes(table: ShownTable, showsBars: boolean): string[] {
  const isLogarithmic = showsBars && barScale(table).isLogarithmic;
  return [...(isLogarithmic ? [LOG_SCALE_NOTE] : []), ...(hasMissingValues(table) ? [MISSING_NOTE] : [])];
}

/** The first note is the most important, so it stays even if a lab has made it too long. */
function withFittingNotes(key: readonly string[], candidates: readonly string[]): string[] {
  const notes: string[] = [];
  for (const note of candidates) {
    const hasRoom = fitsBelowTable([...notes, note]) && lineCount([[...key, ...notes, note].join(' ')]) <= MAX_LINES;
    if (notes.length === 0 || hasRoom) notes.push(note);
  }
  return [...key, ...notes];
}

export function fitsBelowTable(notes: readonly string[]): boolean {
  return lineCount([notes.filter(Boolean).join(' ')]) <= MAX_NOTE_LINES;
}

function lineCount(paragraphs: readonly string[]): number {
  return paragraphs.flatMap((text) => wrapWidth(text, NOTE_COLUMNS)).length;
}
