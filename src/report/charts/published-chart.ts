/** Machines among the published ones: a row for each, from its nearest to its farthest pair, with a dot at the median. */

import { duration, significant } from '../../io/quantity.ts';
import { seriesColour } from '../../results/text/series-style.ts';
import { type LatencyRange, PUBLISHED } from '../../results/values/published-latencies.ts';
import type { Source } from '../../results/values/shown-figure.ts';
import { costAxis } from './axis.ts';
import { dotRows } from './row-chart.ts';
import type { TextTwin, ViewResult } from './view.ts';

const ROW_PX = 20;
/** A longer name would wrap, and make all rows twice as high. The legend has it in full. */
const MAX_NAME = 20;

export function publishedChart(
  own: readonly (LatencyRange & { readonly source: Source })[],
): Pick<ViewResult, 'chart' | 'table'> {
  const rows: LatencyRange[] = [...own, ...PUBLISHED].sort((a, b) => a.medianNs - b.medianNs);
  const dataset = (label: string, colour: string, members: readonly LatencyRange[], weight: number) => ({
    ...{ label, backgroundColor: colour, borderColor: colour },
    ...{ pointRadius: 2 + weight, errorBarLineWidth: weight, errorBarWhiskerSize: 0 },
    data: members.map((one) => point(one, rows.indexOf(one))),
  });
  const chart = dotRows({
    names: rows.map(({ name }) => (name.length > MAX_NAME ? `${name.slice(0, MAX_NAME - 1)}…` : name)),
    datasets: [
      ...own.map((one, at) => ({ ...dataset(one.name, seriesColour(at), [one], 4), source: one.source })),
      { ...dataset('published, native code', 'var(--muted)', PUBLISHED, 1.5), source: 'measured' },
    ],
    x: costAxis(
      rows.flatMap(({ nearestNs, farthestNs }) => [nearestNs, farthestNs]),
      {
        title: ['one-way (lower is better)', 'nearest, median, farthest pair'],
        measure: { quantity: 'one-way latency', unit: 'ns' },
      },
    ),
    rowPx: ROW_PX,
  });
  return { chart, table: rangeTable(rows) };
}

export function rangeTable(machines: readonly LatencyRange[]): TextTwin {
  return {
    head: ['machine', 'CPUs', 'nearest, ns', 'median, ns', 'farthest, ns'],
    rows: machines.map(({ name, cpus, nearestNs, medianNs, farthestNs }) => [
      name,
      String(cpus),
      ...[nearestNs, medianNs, farthestNs].map(significant),
    ]),
  };
}

function point({ name, cpus, nearestNs, medianNs, farthestNs }: LatencyRange, y: number): Record<string, unknown> {
  const text = `${name}, ${cpus} CPUs: median ${duration(medianNs)}, ${duration(nearestNs)} to ${duration(farthestNs)}`;
  return { x: medianNs, xMin: nearestNs, xMax: farthestNs, y, text, row: name };
}
