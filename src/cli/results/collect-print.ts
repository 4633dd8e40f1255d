/** What `npm run collect` says in the terminal. */

import type { Collected } from '../../compare/collect/collect.ts';
import { shownTables } from '../../compare/collect/collect.ts';
import type { Summary } from '../../compare/collect/summary.ts';
import { winnerText } from '../../compare/collect/winner.ts';
import {
  headline,
  markedName,
  outlierText,
  SUMMARY_TITLE,
  speedText,
  summaryNotes,
} from '../../compare/collect/words.ts';
import { WORKLOAD_NAMES } from '../../compare/workloads.ts';
import { counted } from '../../io/counted.ts';
import { table as tableLines } from '../../io/table.ts';
import { wrapWidth } from '../../io/text-width.ts';
import { paragraph, type TextOutput } from '../terminal/output-text.ts';

/** The page has the rest. */
const MOST_LINES = 8;
const MAX_MACHINES = 40;

export function printCollection(output: TextOutput, collected: Collected): void {
  const { collection, summary, outliers, missing, problems } = collected;
  paragraph(output, headline(collection), 'bold');
  printSummary(output, summary);
  for (const note of summaryNotes(summary, collection)) paragraph(output, note, 'dim');
  const findings = shownTables(collected).flatMap((table) => {
    const text = winnerText(table);
    return text === '' ? [] : [`${table.lab}, ${table.section.title}: ${text}`];
  });
  printList(output, '', findings);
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

function printSummary(output: TextOutput, { columns, machines }: Summary): void {
  if (columns.length === 0) return;
  // Each head is as wide as its longest word.
  const heads = ['CPUs', ...columns.map(({ workload }) => WORKLOAD_NAMES[workload])].map((name) =>
    wrapWidth(name, Math.max(...name.split(' ').map(({ length }) => length))),
  );
  const height = Math.max(...heads.map(({ length }) => length));
  const head = Array.from({ length: height }, (_, at) => ['', ...heads.map((lines) => lines.at(at - height) ?? '')]);
  const rows = machines
    .slice(0, MAX_MACHINES)
    .map((one) => [
      markedName(one),
      String(one.machine.topology.cpus),
      ...columns.map((column) => speedText(column, one)),
    ]);
  output.line();
  paragraph(output, SUMMARY_TITLE, 'bold');
  for (const line of tableLines([...head, ...rows], { columns: output.columns })) output.line(line);
  if (machines.length > rows.length) output.line(`and ${machines.length - rows.length} more: see the page.`);
  output.line();
}

function printList(output: TextOutput, title: string, lines: readonly string[]): void {
  if (lines.length === 0) return;
  output.line();
  if (title !== '') paragraph(output, title, 'bold');
  for (const line of lines.slice(0, MOST_LINES)) paragraph(output, line);
  if (lines.length > MOST_LINES) output.line(`and ${lines.length - MOST_LINES} more: see the page.`);
}
