/** The charts of a collection: a line for each case, with a dot for each machine. */

import type { Cell, Section } from '../../results/format/schema.ts';
import { sweptLabel } from '../../results/text/cell-name.ts';
import { rowLabels, sweepValue, withDetails } from '../../results/text/row-label.ts';
import { acrossRuns } from '../../results/values/case-value.ts';
import type { Ratio } from '../../results/values/compare-cells.ts';
import { median } from '../../stats/median.ts';
import type { Collection, Comparison, Machine, Row } from './collection.ts';
import { withUnusualCode } from './unusual-code.ts';

export interface Line {
  readonly name: string;
  readonly backend: Cell['backend'];
  readonly metric: Cell['metric'];
  readonly median: number;
  /** Across the runs of each machine. */
  readonly figures: ReadonlyMap<Machine, Ratio>;
  /** The machines that ran other code than most. */
  readonly withOtherCode: readonly Machine[];
}

export interface Chart extends Pick<Comparison, 'lab' | 'section'> {
  /** `null`: the figures are absolute. */
  readonly baseline: Comparison['baseline'];
  /** Best first, or for a file of scenarios by name, which keeps the values of a sweep in their order. */
  readonly lines: readonly Line[];
  readonly machines: ReadonlySet<Machine>;
  /** Cells that too few machines have measured to show them. */
  readonly left: number;
  /** The same section in the unit of its metric, if this chart has speedups. */
  readonly absolute: Chart | null;
}

/**
 * A chart for each section and baseline. Machines differ in their number of CPUs, and so in what they measure: cells that
 * less than half as many machines have as the most common cell of the section are left out, unless
 * the lab is a file of scenarios.
 */
export function chartsOf({ comparisons, scenarioLabs }: Collection): Chart[] {
  const sections = Map.groupBy(comparisons.values(), ({ lab, section }) => JSON.stringify([lab, section.id]));
  return [...sections.values()]
    .flatMap((alike) => {
      const sizes = alike.flatMap(({ medians }) => [...medians.values()].map(({ figures }) => figures.size));
      const isScenarioLab = scenarioLabs.has(alike[0].lab);
      const fewest = isScenarioLab ? 0 : Math.max(0, ...sizes) / 2;
      const ordered = (chart: Chart): Chart => (isScenarioLab ? byName(chart) : chart);
      return alike.map((comparison): Chart => {
        const absolute = ordered(chartOf({ ...comparison, baseline: null }, comparison.medians, fewest));
        const ratios = ordered(chartOf(comparison, comparison.ratios, fewest));
        return ratios.lines.length === 0 ? absolute : { ...ratios, absolute };
      });
    })
    .filter(({ lines }) => lines.length > 0)
    .sort((a, b) => (a.lab < b.lab ? -1 : a.lab > b.lab ? 1 : 0));
}

function chartOf({ lab, section, baseline }: Comparison, rows: ReadonlyMap<string, Row>, fewest: number): Chart {
  const shown = [...rows.values()].filter(({ figures }) => figures.size >= fewest);
  const lines = namesOf(shown, section).map((name, at) => lineOf(shown[at], name));
  const better = baseline !== null || lines[0]?.metric.better === 'higher' ? 1 : -1;
  return {
    lab,
    section,
    baseline,
    lines: lines.sort((a, b) => better * (b.median - a.median)),
    machines: new Set(lines.flatMap(({ figures }) => [...figures.keys()])),
    left: rows.size - shown.length,
    absolute: null,
  };
}

function byName(chart: Chart): Chart {
  return { ...chart, lines: chart.lines.toSorted((a, b) => a.name.localeCompare(b.name, 'en', { numeric: true })) };
}

/** Where a number of threads does not describe a case, the role and what the machines used take its place. */
function namesOf(rows: readonly Row[], section: Section): string[] {
  const cells = rows.map(({ shared }, at) => ({ ...shared.cell, id: String(at) }));
  const labels = rowLabels(cells, section);
  const withoutThreads = rowLabels(
    cells.map((cell) => ({ ...cell, threads: 1 })),
    section,
  );
  return rows.map(({ shared: { cell, isNamedByRole, threadsText }, marks }, at) => {
    const label = (isNamedByRole ? withoutThreads : labels).get(String(at)) ?? cell.subject;
    const x = isNamedByRole && section.x === 'threads' ? null : sweepValue(cell, section.x);
    return sweptLabel({ label: withDetails(label, [...(isNamedByRole ? [threadsText] : []), ...marks]), x }, section);
  });
}

function lineOf({ shared: { cell }, figures, codes }: Row, name: string): Line {
  const withOtherCode = withUnusualCode(codes, (own) => own);
  const combined = new Map([...figures].map(([machine, runs]) => [machine, acrossRuns(runs)] as const));
  return {
    name: withDetails(name, withOtherCode.length > 0 ? ['code differs'] : []),
    backend: cell.backend,
    metric: cell.metric,
    median: median([...combined.values()].map(({ estimate }) => estimate)),
    figures: combined,
    withOtherCode,
  };
}
