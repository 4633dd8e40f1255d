/**
 * What waiting costs: latency percentiles and the CPU time that the waiting threads use for one operation.
 * Dots rather than bars, as the figures span decades and a bar has no length on a logarithmic axis.
 */

import { duration, percent } from '../../io/quantity.ts';
import { cellName, sharedTraits } from '../../results/text/cell-name.ts';
import { operationName } from '../../results/text/operation-name.ts';
import { typicalCpuNs } from '../../results/values/cpu-per-operation.ts';
import { type Latency, readLatency } from '../../results/values/latency.ts';
import type { SectionSummary, SummaryRow } from '../../results/values/summary.ts';
import { costAxis } from '../charts/axis.ts';
import { dotRows } from '../charts/row-chart.ts';
import { type ChartSpec, noChart, type TextTwin, type View } from '../charts/view.ts';

interface Strategy {
  readonly name: string;
  readonly row: SummaryRow;
  readonly medianNs: number;
  readonly latency: Latency | null;
  /** CPU time of the waiting threads for one operation; `null` where the system does not report it. */
  readonly cpuNs: number | null;
  /** CPUs kept busy on average: 2 means two threads that never sleep. */
  readonly busyCpus: number | null;
}

const QUANTITIES = [
  { label: 'median', shape: 'circle', colour: 'var(--series-1)', ns: (one: Strategy) => one.medianNs },
  {
    label: 'p99',
    shape: 'triangle',
    colour: 'var(--series-3)',
    ns: (one: Strategy) => one.latency?.supported(0.99) ?? null,
  },
  {
    label: 'p99.9',
    shape: 'rectRot',
    colour: 'var(--series-4)',
    ns: (one: Strategy) => one.latency?.supported(0.999) ?? null,
  },
  { label: 'CPU time', shape: 'rect', colour: 'var(--series-2)', ns: (one: Strategy) => one.cpuNs },
] as const;

export default {
  name: 'waiting',
  title: 'Latency and CPU time',
  build(_record, _section, summary) {
    const strategies = strategiesOf(summary);
    if (strategies.length === 0) return noChart('no case has a result');
    return { sentence: sentence(strategies), chart: chart(strategies, summary), table: table(strategies) };
  },
} satisfies View;

function strategiesOf(summary: SectionSummary): Strategy[] {
  return summary.rows.flatMap((row) =>
    row.perOpNs === null || !Number.isFinite(row.perOpNs)
      ? []
      : [{ name: cellName(row, summary), row, medianNs: row.perOpNs, latency: readLatency(row.cell), ...cpuUse(row) }],
  );
}

function cpuUse({ cell }: SummaryRow): Pick<Strategy, 'cpuNs' | 'busyCpus'> {
  const threads = cell.trials.flatMap((trial) => trial.perThread).filter((thread) => thread.studied !== false);
  if (threads.length === 0 || threads.some((thread) => thread.cpuNs === null)) return { cpuNs: null, busyCpus: null };
  const cpuNs = threads.reduce((sum, thread) => sum + (thread.cpuNs ?? 0), 0);
  const elapsedNs = cell.trials.reduce((sum, trial) => sum + trial.durationNs, 0);
  return { cpuNs: typicalCpuNs(cell), busyCpus: cpuNs / elapsedNs };
}

function sentence(strategies: readonly Strategy[]): string {
  const isKnown = strategies.some(({ cpuNs }) => cpuNs !== null);
  const cpu = isKnown ? 'CPU time is what the waiting threads use for one operation.' : 'CPU time is unknown.';
  return `The median is a trimmed mean of the trials’ medians, and the percentiles are of all trials’ samples together. ${cpu}`;
}

function chart(strategies: readonly Strategy[], summary: SectionSummary): ChartSpec {
  const datasets = QUANTITIES.map(({ label, shape, colour, ns }) => ({
    label,
    data: strategies.flatMap((one, y) => {
      const x = ns(one);
      return x === null ? [] : [{ x, y, text: `${one.name}, ${label}: ${duration(x)}` }];
    }),
    pointStyle: shape,
    backgroundColor: colour,
    borderColor: colour,
  })).filter(({ data }) => data.length > 0);
  const values = datasets.flatMap(({ data }) => data.map(({ x }) => x));
  const title = [`per ${operationName(strategies[0].row.cell.metric)}`, ...sharedTraits(summary)];
  return dotRows({ names: strategies.map(({ name }) => name), datasets, x: costAxis(values, { title }) });
}

function table(strategies: readonly Strategy[]): TextTwin {
  const rows = strategies.map((one) => {
    const figures = QUANTITIES.map(({ ns }) => ns(one)).map((ns) => (ns === null ? '–' : duration(ns)));
    const threads = one.row.cell.trials[0].perThread.filter((thread) => thread.studied !== false).length;
    const share = one.busyCpus === null ? '–' : percent(one.busyCpus / threads);
    return [one.name, ...figures, one.busyCpus?.toFixed(2) ?? '–', share];
  });
  return { head: ['algorithm', ...QUANTITIES.map(({ label }) => label), 'CPUs busy', 'per thread'], rows };
}
