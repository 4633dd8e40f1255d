/** What `npm run collect` says in the terminal. */

import type { Collected } from '../../compare/collect/collect.ts';
import type { Machine } from '../../compare/collect/collection.ts';
import type { Column } from '../../compare/collect/columns.ts';
import type { ColumnGroup } from '../../compare/collect/summary.ts';
import {
  hasRoundTrips,
  headline,
  markedName,
  outlierText,
  ROUND_TRIP_HEAD,
  roundTripText,
  summaryNotes,
  timeText,
} from '../../compare/collect/words.ts';
import { counted } from '../../io/counted.ts';
import { table as tableLines, tableWidth } from '../../io/table.ts';
import { wrapWidth } from '../../io/text-width.ts';
import { paragraph, type TextOutput } from '../terminal/output-text.ts';

/** The page has the rest. */
const MOST_LINES = 8;
const MAX_MACHINES = 40;
const MIN_HEAD_WIDTH = 9;
/** With more, only the first table is printed. */
const MAX_MACHINES_FOR_ALL_TABLES = 10;

export function printCollection(output: TextOutput, collected: Collected): void {
  const { collection, outliers, missing, problems } = collected;
  const { machines, groups } = collected.summary;
  const summary = { machines, groups: machines.length > MAX_MACHINES_FOR_ALL_TABLES ? groups.slice(0, 1) : groups };
  paragraph(output, headline(collection), 'bold');
  if (groups.length > 0) output.line();
  for (const group of summary.groups) printGroup(output, group, machines);
  for (const note of summaryNotes(summary, collection)) paragraph(output, note, 'dim');
  // Changed winners come first, and then each other lab's first finding. The page has the rest.
  const labs = [...collected.findings].sort(([, a], [, b]) => Number(b.hasChange) - Number(a.hasChange));
  const lines = labs.map(([lab, { sentences }]) => sentences.map((text) => `${lab}: ${text}`));
  printList(output, 'Findings', [...lines.flatMap((own) => own.slice(0, 1)), ...lines.flatMap((own) => own.slice(1))]);
  printList(
    output,
    'Outliers',
    outliers.map((one) => `${one.machine.name}: ${outlierText(one)}`),
  );
  if (missing.length > 0) {
    output.line();
    paragraph(output, `Nothing usable (${missing.length})`, 'bold');
    paragraph(output, missing.map(({ who }) => who).join('; '));
  }
  const { duplicates, unfinished, incorrect, empty } = collection;
  printList(output, 'Files', [
    ...incorrect.map(({ path, cell, why }) => `${path}: wrong result in ${cell}: ${why}`),
    ...problems.map(({ path, message }) => `${path}: ${message}`),
    ...(duplicates.length > 0 ? [`${counted(duplicates.length, 'duplicate')} left out.`] : []),
    ...(unfinished.size > 0
      ? [`${counted(unfinished.size, 'interrupted run')}, with the cells that were finished.`]
      : []),
    ...empty.map((path) => `${path}: nothing to compare.`),
  ]);
  output.line();
}

function printGroup(output: TextOutput, { title, columns }: ColumnGroup, machines: readonly Machine[]): void {
  const shown = machines.slice(0, MAX_MACHINES);
  const isVirtual = hasRoundTrips(shown);
  const gridOf = (some: readonly Column[]): string[][] => [
    ...headLines([...(isVirtual ? [ROUND_TRIP_HEAD] : []), 'CPUs', ...some.map(({ name }) => name)]),
    ...shown.map((one) => [
      markedName(one),
      ...(isVirtual ? [roundTripText(one)] : []),
      String(one.machine.topology.cpus),
      ...some.map((column) => timeText(column, one)),
    ]),
  ];
  // Splitting the table keeps the names whole.
  const partsOf = (some: readonly Column[]): (readonly Column[])[] => {
    if (some.length === 1 || tableWidth(gridOf(some)) <= output.columns) return [some];
    const half = Math.ceil(some.length / 2);
    return [some.slice(0, half), some.slice(half)].flatMap(partsOf);
  };
  paragraph(output, title, 'bold');
  for (const some of partsOf(columns)) {
    for (const line of tableLines(gridOf(some), { columns: output.columns })) output.line(line);
    if (machines.length > shown.length) output.line(`and ${machines.length - shown.length} more: see the page.`);
    output.line();
  }
}

/** Each head is as wide as its longest word, or as a time. */
function headLines(names: readonly string[]): string[][] {
  const heads = names.map((name) =>
    wrapWidth(name, Math.max(MIN_HEAD_WIDTH, ...name.split(' ').map(({ length }) => length))),
  );
  const height = Math.max(...heads.map(({ length }) => length));
  return Array.from({ length: height }, (_, at) => ['', ...heads.map((lines) => lines.at(at - height) ?? '')]);
}

function printList(output: TextOutput, title: string, lines: readonly string[]): void {
  if (lines.length === 0) return;
  output.line();
  if (title !== '') paragraph(output, title, 'bold');
  for (const line of lines.slice(0, MOST_LINES)) paragraph(output, line);
  if (lines.length > MOST_LINES) output.line(`and ${lines.length - MOST_LINES} more: see the page.`);
}
