/** A table with a column for each machine, for the terminal, the page and Markdown. */
import { withDetails } from '../results/text/row-label.ts';
import type { BarScale } from '../results/values/bar-scale.ts';
import type { Occurrence } from './cases.ts';

export interface MachineValue {
  readonly text: string;
  /** The sides whose names precede the text. */
  readonly winners?: readonly number[];
  /** Short lines below the text, such as a thread count. */
  readonly details?: readonly string[];
  /** The length of its bar, from 0 to 1. */
  readonly bar?: number | undefined;
  /** Whether the runs decide this ratio. Other values lack it. */
  readonly isClear?: boolean;
  /** Only a page has colours, and room for a remark. */
  readonly tone?: 'good' | 'bad' | 'quiet' | undefined;
  readonly remark?: string | undefined;
}

export interface MachineColumn {
  /** Neighbours with the same head form a group. */
  readonly head: string;
  /** `null`: the column compares the machines. */
  readonly side: number | null;
  readonly values: readonly MachineValue[];
  /** A narrow terminal may leave it out, with its note. */
  readonly isOptional?: boolean;
  /** It explains a mark in the column. */
  readonly note?: string;
  /** The default screen leaves the column out, with its note. */
  readonly isDetail?: true;
  /** Its values are words, which are aligned left and may wrap. */
  readonly isText?: true;
}

export interface MachineTable {
  readonly title: string;
  /** The quantity and the backend, if neither the title nor the heads give them. The `background` repeats them. */
  readonly measure?: string;
  readonly rows: readonly { readonly name: string; readonly detail?: string | undefined; readonly isHeading?: true }[];
  readonly columns: readonly MachineColumn[];
  readonly barScale?: BarScale;
  /** They explain its marks, or prevent a misreading. With those of its columns, they must fit two lines of a screen. */
  readonly notes: readonly string[];
  /** Settings and rules, which the default screen leaves out. */
  readonly background?: readonly string[];
  /** The cases behind its values, which decide the notices that apply. */
  readonly cases?: readonly Occurrence[];
}

/** `laptop 2.2x`. @param names - of all sides. */
export function valueText({ text, winners = [] }: MachineValue, names: readonly string[]): string {
  return `${winners.map((side) => names[side]).join(', ')} ${text}`.trim();
}

export function sideColumns<Row>(
  sides: readonly unknown[],
  rows: readonly Row[],
  valueIn: (row: Row, side: number) => MachineValue,
): MachineColumn[] {
  return sides.map((_, side) => ({ head: '', side, values: rows.map((row) => valueIn(row, side)) }));
}

/** From the first row in which the machines differ in their thread counts, a heading gives these wherever they change. */
export function withThreadHeadings(
  table: MachineTable,
  threadsAt: (row: number, side: number) => number | undefined,
): MachineTable {
  const rows: MachineTable['rows'][number][] = [];
  const columns = table.columns.map((column) => ({ ...column, values: [] as MachineValue[] }));
  let heading: (number | undefined)[] | undefined;
  for (const [at, row] of table.rows.entries()) {
    const counts = columns.map(({ side }) => (side === null ? undefined : threadsAt(at, side)));
    const implied = heading ?? counts.map(() => counts.find(Boolean));
    if (counts.some((count, column) => count !== undefined && count !== implied[column])) {
      heading = counts;
      rows.push({ name: 'With this many threads', isHeading: true });
      for (const [column, { values }] of columns.entries()) values.push({ text: `${counts[column] ?? ''}` });
    }
    rows.push(row);
    for (const [column, { values }] of columns.entries()) values.push(table.columns[column].values[at]);
  }
  return { ...table, rows, columns };
}

export function columnGroups({ columns }: MachineTable): MachineColumn[][] {
  const starts = [...columns.keys()].filter((at) => columns[at].head !== columns[at - 1]?.head);
  return starts.map((start, at) => columns.slice(start, starts[at + 1]));
}

/** Returns the table as the default screen shows it. */
export function screenTable(table: MachineTable): MachineTable {
  const title = withDetails(table.title, table.measure ? [table.measure] : []);
  return { ...table, title, columns: table.columns.filter(({ isDetail }) => !isDetail), background: [] };
}

export function legendOf({ notes, columns, background = [] }: MachineTable): string {
  const dash = columns.some(({ values }) => values.some(({ text }) => text === '–')) && 'A dash means no result.';
  return [...new Set([...notes, ...columns.map(({ note }) => note), dash, ...background])].filter(Boolean).join(' ');
}
