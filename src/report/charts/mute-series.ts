/** In a chart of many lines, colours the few that the section speaks of and greys the rest. */

import type { LabResult } from '../../results/format/schema.ts';
import { cellName } from '../../results/text/cell-name.ts';
import { figuresOf, sectionFindings } from '../../results/text/finding-text.ts';
import type { SectionSummary } from '../../results/values/summary.ts';
import type { ViewResult } from './view.ts';

type Dataset = Record<string, unknown>;

/** More colours than this cannot be told apart where lines cross. */
const MAX_COLOURED = 6;
const HIGHLIGHTED = 4;
const GREY = 'var(--axis)';
const OTHERS = 'others (see the table)';

/** Lines and their fitted curves carry the number of their algorithm in `series`; other datasets stay as they are. */
export function muteSeries(result: ViewResult, summary: SectionSummary, record: LabResult): ViewResult {
  const { chart } = result;
  const datasets = chart?.data.datasets ?? [];
  const all = new Set(datasets.flatMap(({ series }) => series ?? []));
  if (chart === null || all.size <= MAX_COLOURED) return result;
  const named = namesByImportance(summary, record).map((name) => datasets.find(({ label }) => label === name)?.series);
  const kept: unknown[] = [...new Set([...named.filter((series) => series !== undefined), ...all])].slice(
    0,
    HIGHLIGHTED,
  );
  const isMuted = ({ series }: Dataset): boolean => series !== undefined && !kept.includes(series);
  const coloured = datasets.filter((one) => !isMuted(one));
  const muted = datasets.filter(isMuted);
  const inLegend = muted.find(({ legend }) => legend !== false);
  const grey = muted.map((one) => ({
    ...one,
    name: one.label,
    label: OTHERS,
    endLabel: one.endLabel && one === inLegend ? ['others'] : undefined,
    legend: one === inLegend,
    backgroundColor: GREY,
    borderColor: GREY,
    borderWidth: 1,
    borderDash: [],
    pointStyle: 'circle',
    errorBarColor: 'transparent',
  }));
  // Chart.js draws the first dataset on top.
  return { ...result, chart: { ...chart, data: { ...chart.data, datasets: [...coloured, ...grey] } } };
}

/** The user's own algorithms, those of the section's finding, the baseline, then the fastest. */
function namesByImportance(summary: SectionSummary, record: LabResult): string[] {
  const { section, rows, baseline } = summary;
  const ids = sectionFindings(record, section)
    .flatMap(figuresOf)
    .flatMap(({ cells }) => cells);
  const spoken = ids.flatMap((id) => rows.filter(({ cell }) => cell.id === id));
  const fastest = rows.toSorted((a, b) => (b.x ?? 0) - (a.x ?? 0) || (a.perOpNs ?? Infinity) - (b.perOpNs ?? Infinity));
  const own = rows.filter(({ cell }) => record.request.choice.mine?.includes(cell.subject));
  return [...own, ...spoken, ...(baseline ? [baseline] : []), ...fastest].map((row) =>
    cellName(row, summary, 'parameter'),
  );
}
