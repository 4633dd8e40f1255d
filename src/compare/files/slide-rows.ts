/** Chooses the rows of the main table for a slide, which has less room than the page. */

import type { ShownStrategy } from '../machines/strategy-table.ts';
import { answerExample, measuredSides, namedTies } from '../machines/strategy-words.ts';
import { markedName, type SpeedRow } from '../shared/tables/speed-table.ts';
import type { Opening } from '../shown-answer.ts';

/** More bars cannot be read from the back of a room. */
const MAX_BARS_PER_PANEL = 27;
const MAX_PANELS = 6;

/** Returns the rows that the answer is about, and as many others as fit, in the table's order. */
export function slideRows<Row extends SpeedRow>(rows: readonly Row[], opening: Opening, sides: number): Row[] {
  const workloads = shownWorkloads(opening);
  // Where many strategies tie, the page names none of them, so the fastest matters less than the headline's rows.
  const withWinner = workloads.filter((own) => own.sharedTies.length === 0 || namedTies(own).length > 0);
  const [winners, ranked] = [rowsOfAnswer(rows, withWinner), rowsOfAnswer(rows, workloads)];
  // A group whose rows state their own thread counts needs lines that the other panels leave empty.
  const uneven = new Set(rows.filter((row) => lineOf(row) !== row.label).map(({ group }) => group));
  const others = [...ranked, ...rows].sort((a, b) => Number(uneven.has(a.group)) - Number(uneven.has(b.group)));
  // The headline stands on the slide, so its rows choose the panels before the other winners do.
  const forPanels = [...rowsOfExample(rows, workloads), ...opening.cited, ...others];
  const groups = firstDistinct(forPanels, ({ group }) => group, MAX_PANELS);
  // A suite's slide has a row for each lab, also beside many machines.
  const ofLabs = opening.table ? [] : rows.filter(({ lead }) => lead?.kind === 'lab' && lead.subject !== undefined);
  const inPanels = [...winners, ...opening.cited.slice(0, 1), ...ofLabs, ...opening.cited, ...others].filter(
    ({ group }) => groups.has(group),
  );
  const lines = firstDistinct(inPanels, lineOf, Math.max(1, Math.floor(MAX_BARS_PER_PANEL / sides)));
  return rows.filter((row) => groups.has(row.group) && lines.has(lineOf(row)));
}

/** The panels share a line for each name, with or without its mark. */
function lineOf(row: SpeedRow): string {
  return row.name.replace(markedName(row.label, row), () => row.label);
}

/** Returns the rows that the page names as the best, the most important first. */
export function rowsOfAnswer(rows: readonly SpeedRow[], workloads: readonly ShownStrategy[]): SpeedRow[] {
  const fastestOf = (workload: ShownStrategy): string[] => measuredSides(workload).map(({ fastest }) => fastest.name);
  return [
    ...rowsOfExample(rows, workloads),
    ...workloads.flatMap((workload) => rowsNamed(rows, workload, namedTies(workload))),
    ...workloads.flatMap((workload) => rowsNamed(rows, workload, fastestOf(workload))),
  ];
}

function rowsOfExample(rows: readonly SpeedRow[], workloads: readonly ShownStrategy[]): SpeedRow[] {
  const example = answerExample(workloads);
  return workloads.flatMap((workload) =>
    workload === example?.workload ? rowsNamed(rows, workload, example.names) : [],
  );
}

function rowsNamed(rows: readonly SpeedRow[], workload: ShownStrategy, names: readonly string[]): SpeedRow[] {
  const sides = measuredSides(workload).map(({ side }) => side);
  return names.flatMap((name) => {
    const named = rows.filter((row) => row.label === name && isIn(workload, row));
    // A small machine's case also stands in the row in which a large machine has more threads.
    const exact = named.filter((row) => sides.every((side) => isIn(workload, row, [side])));
    return exact.length > 0 ? exact : named;
  });
}

/** Returns whether the page names this row's strategy as the fastest of its workload on a side. */
export function isFastestOn(side: number, row: SpeedRow, workloads: readonly ShownStrategy[]): boolean {
  return workloads.some((workload) => workload.sides[side]?.fastest.name === row.label && isIn(workload, row, [side]));
}

/** As `isFastestOn`. The winner of a further table with fewer strategies does not count beside one that it never met. */
export function isFastestInPanel(
  side: number,
  row: SpeedRow,
  rows: readonly SpeedRow[],
  workloads: readonly ShownStrategy[],
): boolean {
  const winners = rows.filter((other) => other.group === row.group && isFastestOn(side, other, workloads));
  const complete = workloads.filter((workload) => winners.every((winner) => isIn(workload, winner, [side])));
  return isFastestOn(side, row, complete);
}

/** Returns the workloads of the main table. That of several labs has none. */
export function shownWorkloads({ table, labs }: Opening): readonly ShownStrategy[] {
  return table === undefined ? [] : labs[0].workloads;
}

function isIn(workload: ShownStrategy, { runs }: SpeedRow, sides: readonly number[] = [...runs.keys()]): boolean {
  return sides.some((side) =>
    runs[side].some(
      ({ cell }) =>
        cell.threads === workload.sides[side]?.threads && workload.entries.some(({ row }) => row.cell.id === cell.id),
    ),
  );
}

function firstDistinct<Key>(rows: readonly SpeedRow[], keyOf: (row: SpeedRow) => Key, count: number): Set<Key> {
  return new Set([...new Set(rows.map(keyOf))].slice(0, count));
}
