/** The terminal output of a judgement. */

import { basename } from 'node:path';
import type { RungResult } from '../../course/climb.ts';
import { COST_HEAD, costRows } from '../../course/cost-rows.ts';
import type { Failed, FilledTable, Rung } from '../../course/exercise.ts';
import { TODO } from '../../course/hole-marker.ts';
import type { Judgement } from '../../course/judgement.ts';
import { type Parts, stageOf } from '../../course/parts.ts';
import { MAX_PRINTED_LINES, printedText, storyText } from '../../course/story-text.ts';
import { table, tableWidth } from '../../io/table.ts';
import { printable } from '../../io/text-width.ts';
import { decodeText, readUserFile } from '../../io/user-file.ts';
import { toCaller } from '../terminal/caller-folder.ts';
import { paint, paragraph, type TextOutput } from '../terminal/output-text.ts';

/** Wider, the columns of a story are too far apart. */
const MOST_COLUMNS = 120;
const MARKS = { pass: ['green', 'ok  '], fail: ['red', 'FAIL'], unknown: ['yellow', '?   '] } as const;
const NOT_STARTED = ['dim', 'TODO'] as const;

export function printRung(output: TextOutput, result: RungResult, parts?: Parts): void {
  const { rung, outcome, trials } = result;
  const [colour, mark] = stageOf(parts, result).status === 'not started' ? NOT_STARTED : MARKS[outcome.verdict];
  output.line(`  ${paint(output, colour, mark)} ${trials > 0 ? rung : 'loading the file'}`);
}

/** The property and what happened, and how it came to that; or the line at which the file broke off. */
export function printFailure(
  output: TextOutput,
  path: string,
  { property, isOverBudget }: RungResult,
  { sentence, line, story, state, printed = [] }: Failed,
  isFullTrace = false,
): void {
  const maxEvents = isFullTrace ? Number.MAX_SAFE_INTEGER : undefined;
  const rows = story ? storyText(story, Math.min(output.columns, MOST_COLUMNS), maxEvents) : [];
  rows.push(...printedText(printed, output.columns, maxEvents));
  if (!isFullTrace && printed.length > MAX_PRINTED_LINES) rows.push('--full-trace shows earlier calls.');
  if (line === undefined && !isOverBudget) paragraph(output, `Required: ${property}`, 'bold');
  paragraph(output, sentence.replace(basename(path), toCaller(path))); // terminals open it with a click
  const isHole = sentence.includes(TODO);
  if (line && !isHole) output.line(`${String(line).padStart(5)} | ${printable(lineOf(path, line))}`);
  if (rows.length > 0) output.line();
  for (const row of rows) output.line(row);
  if (state) printTable(output, state);
}

function lineOf(path: string, line: number): string {
  return decodeText(readUserFile(path)).split(/\r?\n/)[line - 1] ?? '';
}

/** What was counted, beside the solution and the budget. */
export function printPass(output: TextOutput, rungs: readonly Rung[], judgement: Judgement): void {
  output.line(paint(output, 'green', 'Passed.'));
  const rows = costRows(rungs, judgement);
  if (rows.length > 0) {
    output.line();
    for (const line of table([COST_HEAD, ...rows], { columns: output.columns })) output.line(line);
  }
  for (const filled of judgement.tables ?? []) printTable(output, filled);
  if (judgement.hasPrinted)
    paragraph(output, '\nWhat console.log prints is shown only in the trace of a failure.', 'dim');
}

function printTable(output: TextOutput, { title, head, rows, warning }: FilledTable): void {
  const { columns } = output;
  output.line();
  paragraph(output, title, 'bold');
  if (warning) paragraph(output, warning, 'yellow');
  if (tableWidth([head, ...rows]) <= columns) {
    for (const line of table([head, ...rows])) output.line(line);
    return;
  }
  // Cut cells would hide the result, so each row becomes a list.
  for (const row of rows) {
    paragraph(output, printable(`${head[0]} ${row[0]}`.trim()));
    const cells = row.map((cell, at) => [head[at], cell]).slice(1);
    for (const line of table(cells, { columns, indent: 2, wrapLast: true })) output.line(line);
  }
}
