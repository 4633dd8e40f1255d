/** The lock lab's table of three costs, from the reference machine's run. */

import { readLabRun } from '../../src/cli/lab/gallery.ts';
import { wrapWidth } from '../../src/io/text-width.ts';
import { COSTS_TABLE } from '../../src/lab/plan/timed-waits.ts';
import { overviewCaption, renderOverviewTable } from '../../src/report/terminal/overview-table.ts';
import type { LabResult } from '../../src/results/format/schema.ts';
import { type LabTable, shownTable } from '../../src/results/values/overview-table.ts';

const OPTIONS = { columns: 80, colour: false };

export async function renderLockCosts(): Promise<string> {
  const table = costsTable(await readLabRun('locks', 'real'));
  const caption = wrapWidth(overviewCaption(table, OPTIONS.columns), OPTIONS.columns);
  return ['```text', renderOverviewTable(table, OPTIONS), ...caption, '```'].join('\n');
}

function costsTable(record: LabResult): LabTable {
  const table = record.overview.tables.find(({ sections }) => sections?.includes(COSTS_TABLE.section));
  if (table === undefined)
    throw new Error(`The run of locks lacks the section ${COSTS_TABLE.section}. Record it again.`);
  return shownTable(record, table);
}
