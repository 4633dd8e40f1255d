/** A section's sweep over threads, as the curves that a lab's own tables get. */

import type { Figure, LabResult } from '../../results/format/schema.ts';
import { sharedTraits } from '../../results/text/cell-name.ts';
import { withDetails } from '../../results/text/row-label.ts';
import { costBounds, type Series, type SweptRow, sweptValues } from '../../results/values/series.ts';
import { shownFigure, sourceOf } from '../../results/values/shown-figure.ts';
import type { SectionSummary } from '../../results/values/summary.ts';
import { landmarkOf } from '../../results/values/thread-landmarks.ts';
import { usableCpus } from '../../results/values/usable-cpus.ts';
import { type Boundary, type CurveLine, type Guide, panelCharts } from './curves.ts';
import type { ChartSpec } from './view.ts';

/** What the lines show. */
export interface CurveValues {
  readonly title: string;
  of(row: SweptRow): Figure;
}

interface SectionCurves {
  readonly series: readonly Series[];
  readonly values: CurveValues;
  readonly guides?: readonly Guide[];
  /** A guide takes the place of the line between their points. */
  readonly fitted?: readonly Series[];
}

const HEIGHT_PX = 420;

export function sectionCurves(record: LabResult, summary: SectionSummary, curves: SectionCurves): ChartSpec {
  const { series, values, guides = [], fitted = [] } = curves;
  const lines = series.map((own): CurveLine => {
    const isControl = isControlSeries(record, own);
    return {
      name: isControl ? withDetails(own.name, ['control']) : own.name,
      style: own.subject,
      backend: own.backend,
      isControl,
      isFitted: fitted.includes(own),
      points: own.rows.map((row) => {
        const value = shownFigure(values.of(row), sourceOf([row.cell]));
        // The error of a simulation is that of its model, and not that of its trials.
        return { count: row.x, value: row.cell.simulated ? { ...value, low: null, high: null } : value };
      }),
    };
  });
  const panel = { title: '', lines, guides, boundaries: boundariesOf(record, series) };
  const axisTitle = [values.title, ...sharedTraits(summary)].join(' ');
  const [chart] = panelCharts({ title: '', axisTitle, panels: [panel], notes: [] }, { heightPx: HEIGHT_PX });
  return chart;
}

export function isControlSeries({ subjects }: LabResult, { rows: [{ cell }] }: Series): boolean {
  return subjects.some(({ name, facts }) => name === cell.subject && facts.control !== undefined);
}

export function throughputs([{ rows }]: readonly Series[]): CurveValues {
  return {
    title: `${rows[0].cell.metric.ops ?? 'operations'} per second`,
    of(row) {
      const [estimate, high, low] = [row.perOpNs, ...costBounds(row)].map((ns) => 1e3 / ns);
      return { cells: [row.cell.id], quantity: 'rate', unit: 'M/s', estimate, low, high };
    },
  };
}

export function timesPer(operation: string): CurveValues {
  return {
    title: `time per ${operation}`,
    of(row) {
      const [low, high] = costBounds(row);
      return { cells: [row.cell.id], quantity: 'cost', unit: 'ns', estimate: row.perOpNs, low, high };
    },
  };
}

/** @param estimateOf - the row's speedup. Its interval is that over the section's baseline. */
export function speedupsOver(baseline: string, estimateOf: (row: SweptRow) => number): CurveValues {
  return {
    title: `speedup over ${baseline}`,
    of(row) {
      const { low = null, high = null } = row.ratio ?? {};
      return { cells: [row.cell.id], quantity: 'speed', unit: 'x', estimate: estimateOf(row), low, high };
    },
  };
}

/** Returns where the fast cores, a socket, all cores and the CPUs end. */
function boundariesOf(record: LabResult, series: readonly Series[]): Boundary[] {
  const cpus = usableCpus(record);
  const counts = sweptValues(series);
  const landmarks = series
    .flatMap(({ rows }) => rows)
    .flatMap(({ x, cell }) => {
      const name = landmarkOf(cell, record);
      return name !== undefined && x < cpus ? { count: x, name } : [];
    });
  const hasAllCpus = cpus >= counts[0] && cpus <= counts[counts.length - 1];
  return hasAllCpus ? [...landmarks, { count: cpus, name: 'all CPUs' }] : landmarks;
}
