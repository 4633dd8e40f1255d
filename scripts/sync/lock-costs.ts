/** The lock lab's table of three costs, from the reference machine's run. */
import { readLabRun } from '../../src/cli/lab/gallery.ts';
import { wrapWidth } from '../../src/io/text-width.ts';
import { TIMES_OVERTAKEN } from '../../src/lab/conclude/longest-wait.ts';
import { LOWER_BOUND_NOTE } from '../../src/lab/conclude/overview-values.ts';
import { COSTS_TABLE } from '../../src/lab/plan/timed-waits.ts';
import { overviewCaption, renderOverviewTable } from '../../src/report/terminal/overview-table.ts';
import { screenTables } from '../../src/report/terminal/screen-tables.ts';
import type { LabResult, OverviewTable } from '../../src/results/format/schema.ts';
import { withColumns } from '../../src/results/values/overview-table.ts';
import { withRows } from './table-excerpt.ts';

const OPTIONS = { columns: 80, colour: false };
/** An unfair and a FIFO spinlock, an unfair lock that sleeps, and the library's lock. The README's text describes them. */
const README_LOCKS: readonly string[] = ['tas', 'ticket', 'futex', 'mutex()'];

export async function renderLockCosts(): Promise<string> {
  const table = costsTable(await readLabRun('locks', 'real'));
  const caption = wrapWidth(overviewCaption(table, OPTIONS.columns), OPTIONS.columns);
  return ['```text', renderOverviewTable(table, OPTIONS), ...caption, '```'].join('\n');
}

/** Returns the time, the longest wait and the busy CPUs of four locks, for the README. */
export async function renderLockCostsExcerpt(): Promise<string> {
  const [{ table }] = screenTables([withRows(costsTable(await readLabRun('locks', 'real')), README_LOCKS)]);
  const costs = [...table.columns.keys()].filter((at) => table.columns[at].quantity !== TIMES_OVERTAKEN.id);
  const isCutShort = table.rows.some(({ figures }) => figures.some((figure) => figure?.isLowerBound));
  const notes = isCutShort ? [LOWER_BOUND_NOTE] : [];
  return ['```text', renderOverviewTable(withColumns(table, costs), OPTIONS), ...notes, '```'].join('\n');
}

function costsTable(record: LabResult): OverviewTable {
  const table = record.overview.tables.find(({ sections }) => sections?.includes(COSTS_TABLE.section));
  if (table === undefined)
    throw new Error(`The run of locks lacks the section ${COSTS_TABLE.section}. Record it again.`);
  return table;
}
