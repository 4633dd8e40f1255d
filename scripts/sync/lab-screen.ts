/** The screen of a gallery run, as the lab prints it, for the README and the manual. */

import { readRun, referenceFolder } from '../../src/cli/lab/gallery.ts';
import { printResult, type Screen, screenOf } from '../../src/cli/lab/print.ts';
import type { Output } from '../../src/cli/terminal/output.ts';
import { wrapWidth } from '../../src/io/text-width.ts';
import { discover } from '../../src/kernel/registry.ts';
import { findLab } from '../../src/lab/find.ts';
import { overviewCaption, renderOverviewTable } from '../../src/report/terminal/overview-table.ts';
import { screenTables } from '../../src/report/terminal/screen-tables.ts';
import type { LabResult } from '../../src/results/format/schema.ts';
import { findingText, screenFindings } from '../../src/results/text/finding-text.ts';
import { shownTable } from '../../src/results/values/overview-table.ts';
import { MESSAGE_RUN } from './record-reference.ts';
import { withRows } from './table-excerpt.ts';

const OPTIONS = { columns: 80, colour: false };
/** The textbook ring, with each of the headline's two changes, and with both. */
const README_RINGS: readonly string[] = ['spsc-lamport', 'spsc-padded', 'spsc-cached-packed', 'spsc-cached'];

/** A lab that is made from a user's file cannot be planned again, so this has the words of the run. */
export async function renderMessageScreen(): Promise<string> {
  const { record } = await readRun(`${referenceFolder()}/${MESSAGE_RUN}`);
  return printed(record, { isWhole: false, tables: record.overview.tables.map((table) => shownTable(record, table)) });
}

export async function renderScreen(record: LabResult): Promise<string> {
  const [lab, registry] = await Promise.all([findLab(record.lab.name), discover()]);
  return printed(record, screenOf(lab, record, { verbose: false, registry }));
}

function printed(record: LabResult, screen: Screen): string {
  const lines: string[] = [];
  const output = { ...OPTIONS, isTerminal: true, line: (text = '') => lines.push(text) };
  printResult(output as unknown as Output, record, screen, {});
  return ['```text', ...lines, '```'].join('\n');
}

/** Returns the screen's first table and its first finding. */
export function renderFirstTable(record: LabResult): string {
  const table = shownTable(record, record.overview.tables[0]);
  const caption = wrapWidth(overviewCaption(table, OPTIONS.columns), OPTIONS.columns);
  return withMainResult([renderOverviewTable(table, OPTIONS), ...caption], record);
}

/** Returns four rings of the ring lab's first table, with only their measured speeds, and its first finding. */
export function renderRingExcerpt(record: LabResult): string {
  const [{ table, notes }] = screenTables([withRows(shownTable(record, record.overview.tables[0]), README_RINGS)]);
  return withMainResult([renderOverviewTable(table, OPTIONS), ...notes], record);
}

/** Returns the ring lab's tables of messages, and its finding about them. */
export function renderMessagesExcerpt(record: LabResult): string {
  const [, atFullSpeed, ...others] = record.overview.tables;
  const atRate = others.filter(({ sections }) => sections?.includes('log-rate'));
  const tables = screenTables([atFullSpeed, ...atRate].map((table) => shownTable(record, table))).map(
    ({ table, notes }) =>
      [renderOverviewTable(table, OPTIONS), ...wrapWidth(notes.join(' '), OPTIONS.columns)].join('\n').trimEnd(),
  );
  return withMainResult([tables.join('\n\n')], record, 1);
}

function withMainResult(table: readonly string[], record: LabResult, nth: number = 0): string {
  const finding = screenFindings(record.overview)[nth];
  const reason = finding.cause ? wrapWidth(finding.cause, OPTIONS.columns - 2).map((line) => `  ${line}`) : [];
  return ['```text', ...table, '', ...wrapWidth(findingText(finding), OPTIONS.columns), ...reason, '```'].join('\n');
}
