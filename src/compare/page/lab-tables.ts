/** The tables of a comparison on its page. */
import type { Content, Html } from '../../io/html/html.ts';
import { renderMachineBoards } from '../../report/page/scoreboard.ts';
import { renderTable } from '../../report/page/table.ts';
import { type ShownTable, withIntervals } from '../../results/values/shown-table.ts';
import type { ComparedLab } from '../layouts.ts';
import type { LabComparison } from '../schema.ts';
import { sideHeading } from './figures.ts';

/** With more machines, the table of winners stands alone. */
const MAX_SHADED_MACHINES = 4;

export function renderWithIntervals(table: ShownTable): Html {
  return renderTable(withIntervals(table));
}

/** Renders the lab's shaded table once for each machine, if it has one. */
export function renderShadedTables({ shaded, workloads }: ComparedLab, comparison: LabComparison): Content {
  if (shaded.length === 0 || shaded.length > MAX_SHADED_MACHINES || workloads.length === 0) return null;
  const shown = workloads.filter(({ workload }) => shaded.some((values) => values?.table.heads.includes(workload)));
  const machines = shaded.map((values, side) => ({
    values,
    heading: sideHeading(comparison, side),
    winners: shown.map(({ verdict, sides }) => (verdict === 'differs' ? sides[side]?.best : undefined)),
  }));
  const rows = shown.map(({ workload, verdict }) => ({ name: workload, differs: verdict === 'differs' }));
  return renderMachineBoards(rows, machines);
}
