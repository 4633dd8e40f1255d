/** The tables of a comparison on its page. */

import type { Content, Html } from '../../io/html/html.ts';
import { FirstMention } from '../../report/page/first-mention.ts';
import { renderTable } from '../../report/page/table.ts';
import { declaredNotes, declaredRows } from '../../report/scoreboard/declared-rows.ts';
import { shadedTable } from '../../report/scoreboard/shaded-table.ts';
import { shownTable } from '../../results/values/overview-table.ts';
import { type ShownTable, withIntervals } from '../../results/values/shown-table.ts';
import { summarize } from '../../results/values/summary.ts';
import { workloadsOf } from '../../results/values/workloads.ts';
import type { ComparedLab } from '../machines/lab-tables/compared-labs.ts';
import type { LabComparison } from '../shared/schema.ts';
import { withUnbrokenNames } from '../shared/tables/unbroken-names.ts';
import { sideLabel } from '../shared/words.ts';

/** With more machines, the table of winners stands alone. */
const MAX_SHADED_MACHINES = 4;
const WINNER_NOTE =
  '≠ marks a workload whose best strategy differs between the machines, and a frame marks each machine’s winner.';

export function renderWithIntervals(table: ShownTable): Html {
  return renderTable(withUnbrokenNames(withIntervals(table)));
}

/** Renders the lab's shaded table once for each machine, with equal rows and columns, if it has one. */
export function renderShadedTables({ shaded, workloads }: ComparedLab, comparison: LabComparison): Content {
  if (shaded.length === 0 || shaded.length > MAX_SHADED_MACHINES || workloads.length === 0) return null;
  const shown = workloads.filter(({ workload }) => shaded.some((values) => values?.table.heads.includes(workload)));
  const strategies = shaded.flatMap((values) => values?.table.rows ?? []);
  const first = new FirstMention([]);
  return shaded.map((values, side) => {
    if (values === undefined) return null;
    const { record, table: stored } = values;
    // The comparison's other tables have these names, without the units and the thread counts of one machine.
    const table = { ...shownTable(record, stored), title: stored.title, heads: stored.heads };
    const summaries = summarize(record);
    const measured = declaredRows(record, table, summaries, workloadsOf(record, summaries));
    if (measured === undefined) return null;

    const rows = shown.map(({ workload, verdict, sides }) => {
      const scores = measured.find(({ name }) => name === workload)?.scores ?? [];
      if (verdict !== 'differs') return { name: workload, scores, winners: [] };
      return {
        name: `≠\u00a0${workload}`,
        scores,
        winners: scores.filter(({ strategy }) => strategy === sides[side]?.best),
      };
    });
    const own = shadedTable(record, {
      title: `${sideLabel(comparison.sides[side])}: ${table.title}`,
      rows,
      strategies,
      notes: declaredNotes(record, table),
      frames: { scores: rows.flatMap(({ winners }) => winners), note: WINNER_NOTE },
    });
    return renderTable({ ...own, notes: [first.unsaid(own.notes.join(' '))] });
  });
}
