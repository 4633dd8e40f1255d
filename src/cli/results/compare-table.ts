/** Prints a table that has a column for each machine. */
import { columnGroups, legendOf, type MachineTable, valueText } from '../../compare/machine-table.ts';
import type { LabComparison } from '../../compare/schema.ts';
import { padWidth, printable, textWidth, wrapWidth } from '../../io/text-width.ts';
import { paint, paragraph, type TextOutput } from '../terminal/output-text.ts';

const GAP = '  ';
/** The room that long row names get before columns are left out, and before the machines are named in full. */
const NAME_ROOM = { min: 24, comfortable: 45 } as const;

/**
 * A table that is too wide loses its details, then the machines' names in favour of their letters, and then its optional
 * columns. What remains continues in a second table.
 */
export function printMachineTable(output: TextOutput, table: MachineTable, { sides }: LabComparison): void {
  const [titles, letters] = [sides.map(({ title }) => printable(title)), sides.map(({ name }) => name)];
  const fits = (candidate: MachineTable, names: readonly string[], room: number = NAME_ROOM.min): boolean =>
    Math.min(room, widest(rowNames(candidate, 0))) + widest(valueLines(candidate, names)) <= output.columns;
  const partsOf = (whole: MachineTable): MachineTable[] => {
    if (whole.columns.length === 1 || fits(whole, letters)) return [whole];
    const groups = columnGroups(whole);
    const middle =
      groups.length > 1 ? groups.slice(0, Math.ceil(groups.length / 2)).flat().length : groups[0].length >> 1;
    const halves = [whole.columns.slice(0, middle), whole.columns.slice(middle)];
    return halves.flatMap((columns) => partsOf({ ...whole, columns }));
  };
  const required = table.columns.filter(({ isOptional }) => !isOptional);
  const shown = fits(table, letters) || required.length === 0 ? table : { ...table, columns: required };
  const isFolded = shown.columns[0].isText && !fits(shown, letters);
  for (const part of partsOf(isFolded ? withFirstColumnInNames(shown) : shown))
    printPart(output, part, fits(part, titles, NAME_ROOM.comfortable) ? titles : letters);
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

function printPart(output: TextOutput, table: MachineTable, machines: readonly string[]): void {
  const [groups, heads, ...values] = valueLines(table, machines);
  const room = Math.max(1, output.columns - textWidth(heads));
  const names = rowNames(table, room);
  const title = printable(table.title);
  const corner = textWidth(title) <= room ? title : '';
  const width = Math.min(room, widest([corner, ...names]));
  const line = (start: string, end: string): string => (padWidth(start, width, 'left') + end).trimEnd();
  if (corner === '') paragraph(output, title, 'bold');
  for (const [at, head] of [groups, heads].filter((text) => text.trim() !== '').entries())
    output.line(paint(output, 'bold', line(at === 0 ? corner : '', head)));
  for (const [at, name] of names.entries()) {
    const [first, ...rest] = textWidth(name) <= width ? [name] : wrapWidth(name, width - GAP.length);
    const starts = [first, ...rest.map((text) => GAP + text)];
    const ends = values.splice(0, heightOf(table, at));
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

/** Returns the groups' heads, the machines, and then each row's values. All lines have the same width. */
function valueLines(table: MachineTable, machines: readonly string[]): string[] {
  const groups = columnGroups(table).map((group) => {
    const columns = group.map(({ head, side, values }) => [
      side === null ? head : machines[side],
      ...values.flatMap((value, row) =>
        Array.from(
          { length: heightOf(table, row) },
          (_, nth) => [valueText(value, machines), ...(value.details ?? [])][nth] ?? '',
        ),
      ),
    ]);
    const align = group[0].isText ? 'left' : 'right';
    return [group[0].side === null ? '' : GAP + group[0].head, ...sideBySide(columns, GAP, align)];
  });
  return sideBySide(groups, '');
}

function heightOf({ columns }: MachineTable, row: number): number {
  return 1 + Math.max(...columns.map(({ values }) => values[row].details?.length ?? 0));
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
