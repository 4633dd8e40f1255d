/** What an operation usually takes and what the slowest in a hundred take, for each cell. */

import { duration } from '../../io/quantity.ts';
import { cellName, sharedTraits } from '../../results/text/cell-name.ts';
import { operationName } from '../../results/text/operation-name.ts';
import { partsOf } from '../../results/text/row-label.ts';
import { readLatency } from '../../results/values/latency.ts';
import type { SectionSummary, SummaryRow } from '../../results/values/summary.ts';
import { median } from '../../stats/median.ts';
import { costAxis } from '../charts/axis.ts';
import { dotRows } from '../charts/row-chart.ts';
import { type ChartSpec, noChart, type TextTwin, type View } from '../charts/view.ts';

interface Tail {
  readonly name: string;
  readonly medianNs: number;
  /** `null` with fewer than 100 samples. */
  readonly p99Ns: number | null;
  /** Where each thread has a p99 of its own: their mean, which is not the p99 of all. */
  readonly meanOfP99sNs: number | null;
}

const QUANTITIES = [
  { label: 'median', shape: 'circle', colour: 'var(--series-1)', ns: ({ medianNs }: Tail) => medianNs },
  { label: 'p99', shape: 'triangle', colour: 'var(--series-3)', ns: ({ p99Ns }: Tail) => p99Ns },
  {
    label: 'mean of the servers’ p99s',
    shape: 'rectRot',
    colour: 'var(--series-2)',
    ns: ({ meanOfP99sNs }: Tail) => meanOfP99sNs,
  },
] as const;

export default {
  name: 'tails',
  title: 'Median and p99',
  build(_record, _section, summary) {
    const tails = tailsOf(summary);
    if (tails.length === 0) return noChart('no case has a latency histogram');
    return { sentence: sentence(tails), chart: chart(tails, summary), table: table(tails) };
  },
} satisfies View;

function tailsOf(summary: SectionSummary): Tail[] {
  const nameOf = shortNames(summary);
  return summary.rows.flatMap((row) => {
    const latency = row.failure === null ? readLatency(row.cell) : null;
    if (latency === null) return [];
    const means = row.cell.trials.flatMap(({ figures }) => figures?.meanOfP99sNs ?? []);
    const meanOfP99sNs = means.length > 0 ? median(means) : null;
    return [
      { name: nameOf(row), medianNs: row.perOpNs ?? latency.at(0.5), p99Ns: latency.supported(0.99), meanOfP99sNs },
    ];
  });
}

/** `8 servers` where that is all that tells the cells apart. */
function shortNames(summary: SectionSummary): (row: SummaryRow) => string {
  const parts = summary.rows.map((row) => partsOf(cellName(row, summary)));
  const isAlike = parts.every(([name, [details]]) => name === parts[0][0] && details !== undefined);
  return (row) => (isAlike ? partsOf(cellName(row, summary))[1].join() : cellName(row, summary));
}

function sentence(tails: readonly Tail[]): string {
  if (tails.every(({ p99Ns }) => p99Ns === null)) return 'No case has the 100 samples that a p99 needs.';
  const hasMeans = tails.some(({ meanOfP99sNs }) => meanOfP99sNs !== null);
  const mean = hasMeans ? ' The mean of the servers’ p99s is that of the median trial.' : '';
  return `The median is a trimmed mean of the trials’ medians, and the p99 is of all trials’ samples together.${mean}`;
}

function chart(tails: readonly Tail[], summary: SectionSummary): ChartSpec {
  const datasets = QUANTITIES.map(({ label, shape, colour, ns }) => ({
    label,
    data: tails.flatMap((one, y) => {
      const x = ns(one);
      return x === null ? [] : [{ x, y, text: `${one.name}, ${label}: ${duration(x)}` }];
    }),
    pointStyle: shape,
    backgroundColor: colour,
    borderColor: colour,
  })).filter(({ data }) => data.length > 0);
  const values = datasets.flatMap(({ data }) => data.map(({ x }) => x));
  const title = [`per ${operationName(summary.rows[0].cell.metric)}`, ...sharedTraits(summary)];
  return dotRows({ names: tails.map(({ name }) => name), datasets, x: costAxis(values, { title }) });
}

function table(tails: readonly Tail[]): TextTwin {
  const shown = QUANTITIES.filter(({ ns }) => tails.some((one) => ns(one) !== null));
  const rows = tails.map((one) => [
    one.name,
    ...shown.map(({ ns }) => ns(one)).map((value) => (value === null ? '–' : duration(value))),
  ]);
  return { head: ['latency', ...shown.map(({ label }) => label)], rows };
}
