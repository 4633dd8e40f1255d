/** What a page and a terminal show of a collection: a line for each cell, with a figure for each machine. */
import { sweptLabel } from '../../results/cell-name.ts';
import type { Ratio } from '../../results/compare-cells.ts';
import type { Cell } from '../../results/format/schema.ts';
import { rowLabels, sweepValue, withDetails } from '../../results/row-label.ts';
import { median } from '../../stats/median.ts';
import type { Collection, Comparison, Machine, Row } from './collection.ts';

export interface Line {
  readonly name: string;
  readonly backend: Cell['backend'];
  readonly metric: Cell['metric'];
  readonly median: number;
  /** Of several runs of a machine, the median; `low` and `high` contain the intervals of all of them. */
  readonly figures: ReadonlyMap<Machine, Ratio>;
}

export interface Table extends Pick<Comparison, 'lab' | 'section' | 'baseline'> {
  /** Best first. */
  readonly lines: readonly Line[];
  readonly machines: ReadonlySet<Machine>;
  /** Cells that too few machines have measured to show them. */
  readonly left: number;
}

/**
 * A table for each section and baseline. Machines differ in their number of CPUs, and so in what they measure: cells that
 * less than half as many machines have as the most common cell of the section are left out.
 */
export function tablesOf({ comparisons }: Collection): Table[] {
  const sections = Map.groupBy(comparisons.values(), ({ lab, section }) => JSON.stringify([lab, section.id]));
  return [...sections.values()]
    .flatMap((alike) => {
      const most = Math.max(0, ...alike.flatMap(({ rows }) => [...rows.values()].map(({ figures }) => figures.size)));
      return alike.map((comparison) => tableOf(comparison, most / 2));
    })
    .filter(({ lines }) => lines.length > 0)
    .sort((a, b) => (a.lab < b.lab ? -1 : a.lab > b.lab ? 1 : 0));
}

function tableOf({ lab, section, baseline, rows }: Comparison, fewest: number): Table {
  const shown = [...rows].filter(([, { figures }]) => figures.size >= fewest);
  const cells = shown.map(([key, { cell }]) => ({ ...cell, id: key }));
  const labels = rowLabels(cells, section);
  const lines = shown.map(([key, row]) =>
    lineOf(row, withDetails(labels.get(key) ?? row.cell.subject, [...row.marks]), section.x, { section }),
  );
  const better = baseline !== null || cells[0]?.metric.better === 'higher' ? 1 : -1;
  return {
    lab,
    section,
    baseline,
    lines: lines.sort((a, b) => better * (b.median - a.median)),
    machines: new Set(lines.flatMap(({ figures }) => [...figures.keys()])),
    left: rows.size - shown.length,
  };
}

function lineOf(
  { cell, figures }: Row,
  label: string,
  x: string | null,
  { section }: Pick<Comparison, 'section'>,
): Line {
  const combined = new Map([...figures].map(([machine, runs]) => [machine, combine(runs)] as const));
  return {
    name: sweptLabel({ label, x: sweepValue(cell, x) }, section),
    backend: cell.backend,
    metric: cell.metric,
    median: median([...combined.values()].map(({ estimate }) => estimate)),
    figures: combined,
  };
}

function combine(runs: readonly Ratio[]): Ratio {
  const ends = (pick: (run: Ratio) => number | null) => runs.flatMap((run) => pick(run) ?? []);
  const [lows, highs] = [ends(({ low }) => low), ends(({ high }) => high)];
  return {
    estimate: median(runs.map(({ estimate }) => estimate)),
    low: lows.length > 0 ? Math.min(...lows) : null,
    high: highs.length > 0 ? Math.max(...highs) : null,
  };
}
