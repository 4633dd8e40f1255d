/** Prints a table that has a column for each machine. */
import {
  columnGroups,
  legendOf,
  type MachineColumn,
  type MachineTable,
  valueText,
} from '../../compare/machine-table.ts';
import type { LabComparison } from '../../compare/schema.ts';
import { padWidth, printable, textWidth, wrapWidth } from '../../io/text-width.ts';
import { paint, paragraph, type TextOutput } from '../terminal/output-text.ts';

const GAP = '  ';
/** The room that long row names get before columns are left out, and before the heads are wrapped. */
const NAME_ROOM = { min: 24, comfortable: 30 } as const;
/** The widths to which heads and machines' names are wrapped if a table is too wide, in the order in which they are tried. */
const WRAP_WIDTHS = [Number.POSITIVE_INFINITY, 26, 14] as const;
const NARROWEST = WRAP_WIDTHS[2];

/**
 * A table that is too wide loses its details, then wraps its heads, and then loses its optional columns. What remains
 * continues in a second table.
 */
export function printMachineTable(output: TextOutput, table: MachineTable, { sides }: LabComparison): void {
  const titles = sides.map(({ title }) => printable(title));
  const fits = (candidate: MachineTable, width: number = NARROWEST, room: number = NAME_ROOM.min): boolean =>
    Math.min(room, widest(rowNames(candidate, 0))) + textWidth(valueLines(candidate, titles, width).heads[0]) <=
    output.columns;
  const partsOf = (whole: MachineTable): MachineTable[] => {
    if (whole.columns.length === 1 || fits(whole)) return [whole];
    const groups = columnGroups(whole);
    const middle =
      groups.length > 1 ? groups.slice(0, Math.ceil(groups.length / 2)).flat().length : groups[0].length >> 1;
    const halves = [whole.columns.slice(0, middle), whole.columns.slice(middle)];
    return halves.flatMap((columns) => partsOf({ ...whole, columns }));
  };
  const required = table.columns.filter(({ isOptional }) => !isOptional);
  const shown = fits(table) || required.length === 0 ? table : { ...table, columns: required };
  const isFolded = shown.columns[0].isText && !fits(shown);
  for (const part of partsOf(isFolded ? withFirstColumnInNames(shown) : shown)) {
    const width = WRAP_WIDTHS.find((own) => fits(part, own, NAME_ROOM.comfortable)) ?? NARROWEST;
    printPart(output, part, valueLines(part, titles, width));
  }
  if (legendOf(shown) !== '') paragraph(output, legendOf(shown), 'dim');
  output.line();
}

/** Words that say what a row's values are must stay with them in each part of a split table. */
function withFirstColumnInNames(table: MachineTable): MachineTable {
  const [{ head, values }, ...columns] = table.columns;
  const rows = table.rows.map((row, at) => {
    const start = row.name === '' ? GAP : `${row.name}: `;
    return row.isHeading ? row : { name: start + values[at].text };
  });
  return { ...table, title: `${table.title}: ${head}`, rows, columns };
}

function printPart(output: TextOutput, table: MachineTable, { heads, rows }: ValueLines): void {
  const room = Math.max(1, output.columns - textWidth(heads[0]));
  const names = rowNames(table, room);
  const title = printable(table.title);
  const corner = textWidth(title) <= room ? title : '';
  const width = Math.min(room, widest([corner, ...names]));
  const line = (start: string, end: string): string => (padWidth(start, width, 'left') + end).trimEnd();
  if (corner === '') paragraph(output, title, 'bold');
  const filled = heads.filter((text) => text.trim() !== '');
  for (const [at, head] of filled.entries())
    output.line(paint(output, 'bold', line(at === filled.length - 1 ? corner : '', head)));
  for (const [at, name] of names.entries()) {
    const [first, ...rest] = textWidth(name) <= width ? [name] : wrapWidth(name, width - GAP.length);
    const starts = [first, ...rest.map((text) => GAP + text)];
    const ends = rows[at];
    // A part of a split table may have no column to which a heading applies.
    if (table.rows[at].isHeading && ends[0].trim() === '') continue;
    for (let nth = 0; nth < Math.max(starts.length, ends.length); nth++) {
      const text = line(starts[nth] ?? '', ends[nth] ?? '');
      output.line(table.rows[at].isHeading ? paint(output, 'bold', text) : text);
    }
  }
}

/** Returns the names with their details if these fit. */
function rowNames({ rows }: MachineTable, room: number): string[] {
  const names = rows.map(({ name, isHeading }) => (isHeading ? '' : GAP) + printable(name));
  const detailed = rows.map(({ detail }, at) =>
    detail ? padWidth(names[at], widest(names), 'left') + GAP + printable(detail) : names[at],
  );
  return widest(detailed) <= room ? detailed : names;
}

/** All lines have the same width. */
interface ValueLines {
  /** The groups' heads, and below them the machines. */
  readonly heads: readonly string[];
  readonly rows: readonly (readonly string[])[];
}

/** @param width - to which heads and values that name a machine are wrapped. */
function valueLines(table: MachineTable, machines: readonly string[], width: number): ValueLines {
  const wrapped = (text: string, room: number): string[] => (textWidth(text) > room ? wrapWidth(text, room) : [text]);
  const blocksOf = ({ head, side, values }: MachineColumn): string[][] => {
    const cells = values.map((value) => {
      const text = valueText(value, machines);
      return [...(value.winners?.length ? wrapped(text, width) : [text]), ...(value.details ?? [])];
    });
    return [wrapped(side === null ? head : machines[side], Math.max(width, widest(cells.flat()))), ...cells];
  };
  const blocks = new Map(table.columns.map((column) => [column, blocksOf(column)]));
  const heightOf = (block: number): number => Math.max(...[...blocks.values()].map((own) => own[block].length));
  const linesOf = (column: MachineColumn): string[] =>
    (blocks.get(column) ?? []).flatMap((texts, block) => {
      const blank = Array<string>(heightOf(block) - texts.length).fill('');
      return block === 0 ? [...blank, ...texts] : [...texts, ...blank];
    });
  const groups = columnGroups(table).map((group) => [
    group[0].side === null ? '' : GAP + group[0].head,
    ...sideBySide(group.map(linesOf), GAP, group[0].isText ? 'left' : 'right'),
  ]);
  const lines = sideBySide(groups, '');
  const heads = lines.splice(0, 1 + heightOf(0));
  return { heads, rows: table.rows.map((_, row) => lines.splice(0, heightOf(row + 1))) };
}

function sideBySide(columns: readonly (readonly string[])[], gap: string, align: 'left' | 'right' = 'right'): string[] {
  const padded = columns
    .map((texts) => texts.map(printable))
    .map((texts) => texts.map((text) => gap + padWidth(text, widest(texts), align)));
  return padded[0].map((_, line) => padded.map((texts) => texts[line]).join(''));
}

function widest(texts: readonly string[]): number {
  return Math.max(0, ...texts.map(textWidth));
}
