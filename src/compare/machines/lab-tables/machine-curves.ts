/** The curves by thread count with which a lab opens, as a panel for each machine. */

import { listed } from '../../../io/counted.ts';
import { entriesOf } from '../../../lab/conclude/overview-tables.ts';
import { type CurvePanel, type Curves, MAX_LINES_PER_PANEL } from '../../../report/charts/curves.ts';
import { curveBoundaryOf } from '../../../results/values/thread-landmarks.ts';
import { differenceLegend, markedName, type SpeedRow, type SpeedTable } from '../../shared/tables/speed-table.ts';
import type { JoinedGrid } from './joined-grid.ts';
import type { Machines } from './joined-table.ts';

/** A joined table that is a curve on two or more machines. */
export interface MachineCurves {
  readonly table: SpeedTable;
  /** The rows of the table that are points of the curves. */
  readonly rows: readonly SpeedRow[];
  /** The machines whose own screens have the curve. */
  readonly sides: readonly number[];
  readonly isSpeedup: boolean;
}

/** @param table - is made from `grid`. */
export function findCurves(grid: JoinedGrid, table: SpeedTable, { screens }: Machines): MachineCurves | undefined {
  const rows = table.rows.filter(({ threads }) => threads !== undefined);
  const sides = screens
    .filter(({ grids }) =>
      grids.some((own) => own.spec.curve && own.spec.name === grid.spec.name && entriesOf(own).length > 0),
    )
    .map(({ side }) => side)
    .filter((side) => new Set(pointsOn(side, rows).map(({ count }) => count)).size > 1)
    .sort((a, b) => a - b);
  return sides.length > 1 ? { table, rows, sides, isSpeedup: grid.spec.curve?.quantity === 'speedup' } : undefined;
}

/**
 * All panels have the same strategies in the same colours.
 *
 * @param winners - these strategies stand out.
 * @param cited - these come next if not all strategies fit.
 */
export function curveChart(
  { table, rows, sides, isSpeedup }: MachineCurves,
  titles: readonly string[],
  winners: readonly string[],
  cited: readonly string[],
): Curves {
  const drawn = rows.filter((row) => sides.some((side) => pointsOn(side, [row]).length > 0));
  const byLabel = Map.groupBy(drawn, ({ label }) => label);
  const labels = [...byLabel.keys()];
  const recommended = drawn.filter(isRecommended).map(({ label }) => label);
  const kept = [...new Set([...winners, ...recommended, ...cited, ...labels])]
    .filter((label) => byLabel.has(label))
    .slice(0, MAX_LINES_PER_PANEL);
  const strategies = [...byLabel].filter(([label]) => kept.includes(label));
  const panels = sides.map((side): CurvePanel => {
    const lines = strategies.map(([label, own], style) => ({
      name: markedName(
        label,
        own.find(({ differs }) => differs),
      ),
      style,
      isEmphasized: winners.includes(label),
      points: pointsOn(side, own),
    }));
    return {
      title: titles[side],
      lines: lines.filter(({ points }) => points.length > 0),
      boundaries: boundariesOn(side, drawn),
    };
  });
  const without = titles.filter((_, side) => !sides.includes(side));
  const notes = [
    ...differenceLegend(strategies.flatMap(([, own]) => own.map(({ differs }) => differs))),
    kept.length < labels.length &&
      `The table of values also has ${listed(labels.filter((label) => !kept.includes(label)))}.`,
    without.length > 0 && `${listed(without)} ${without.length > 1 ? 'have' : 'has'} no such curve.`,
  ];
  return { title: table.title, panels, hasIdeal: isSpeedup, notes: notes.filter((note) => note !== false) };
}

function isRecommended({ runs }: SpeedRow): boolean {
  return runs
    .flat()
    .some(({ cell, record: { cells, overview } }) =>
      cells.some(({ id, subject }) => id === overview.choice?.cell && subject === cell.subject),
    );
}

function pointsOn(side: number, rows: readonly SpeedRow[]): CurvePanel['lines'][number]['points'] {
  return rows.flatMap(({ threads, bySide }) => {
    const value = bySide[side]?.figure;
    // A value of another backend is no point of this curve.
    if (threads === undefined || value === undefined || value.marks.includes('unranked')) return [];
    return value.estimate > 0 ? { count: threads, value } : [];
  });
}

function boundariesOn(side: number, rows: readonly SpeedRow[]): CurvePanel['boundaries'] {
  const cases = rows.flatMap(({ runs }) => runs[side].slice(0, 1));
  return [...Map.groupBy(cases, ({ cell }) => cell.threads)].flatMap(([count, [{ cell, record }]]) => {
    const name = curveBoundaryOf(cell, record);
    return name === undefined ? [] : { count, name };
  });
}
