/** The lock lab's table of three costs, from the gallery's run on the EPYC. */
import { readRun } from '../../src/cli/lab/gallery.ts';
import { wrapWidth } from '../../src/io/text-width.ts';
import { COSTS_TABLE } from '../../src/lab/plan/timed-waits.ts';
import { overviewCaption, renderOverviewTable } from '../../src/report/terminal/overview-table.ts';
import { roundTripLabel } from '../../src/results/text/distance-text.ts';
import { platformOf, recordLink } from './record-origin.ts';

const RUN = 'reports/gallery/epyc-kvm-2c/locks.json';
const OPTIONS = { columns: 80, colour: false };

export async function renderLockCosts(): Promise<string> {
  const run = await readRun(RUN);
  const { record } = run;
  const table = record.overview?.tables.find(({ sections }) => sections?.includes(COSTS_TABLE.section));
  if (table === undefined) throw new Error(`${RUN} lacks the section ${COSTS_TABLE.section}. Record a default run.`);
  const caption = wrapWidth(overviewCaption(table, OPTIONS.columns), OPTIONS.columns);
  const origin = [recordLink(run, record.lab.version), platformOf(record.machine), roundTripLabel(record)]
    .filter(Boolean)
    .join(', ');
  return ['```text', renderOverviewTable(table, OPTIONS), ...caption, '```', '', `${origin}.`].join('\n');
}
