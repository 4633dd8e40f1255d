/** The whole distribution of latencies, tail stretched out: x = 1/(1-q), so each decade is another nine. */

import { listed } from '../../io/counted.ts';
import { duration } from '../../io/quantity.ts';
import { isDecidedByStalls } from '../../results/caveats/tail.ts';
import { cellName, sharedTraits } from '../../results/text/cell-name.ts';
import { type Latency, readLatency } from '../../results/values/latency.ts';
import { lineStyle } from '../../results/values/series.ts';
import type { SectionSummary, SummaryRow } from '../../results/values/summary.ts';
import { costAxis, logAxis } from '../charts/axis.ts';
import { greatest, smallest } from '../charts/extremes.ts';
import { chartOptions } from '../charts/options.ts';
import { type ChartSpec, noChart, type TextTwin, type View } from '../charts/view.ts';

interface Line {
  readonly name: string;
  readonly row: SummaryRow;
  readonly subject: number;
  readonly latency: Latency;
}

const QUANTILES = [0.5, 0.9, 0.99, 0.999, 0.9999] as const;
const STEPS_PER_DECADE = 10;
/** The step that is nearest to the median, and is moved there. */
const MEDIAN_STEP = Math.round(Math.log10(2) * STEPS_PER_DECADE);

export default {
  name: 'percentiles',
  title: 'Latency percentiles',
  build(_record, _section, summary) {
    const lines = linesOf(summary);
    if (lines.length === 0) return noChart('no case has a latency histogram');
    return { sentence: sentence(lines), chart: chart(lines, sharedTraits(summary)), table: table(lines) };
  },
} satisfies View;

function linesOf(summary: SectionSummary): Line[] {
  return summary.rows
    .filter((row) => row.failure === null)
    .flatMap((row) => {
      const latency = readLatency(row.cell);
      return latency === null ? [] : [{ name: cellName(row, summary), row, subject: row.style, latency }];
    });
}

/** On the tail: what is typical, the section's own table says. */
function sentence(lines: readonly Line[]): string {
  const known = lines.flatMap(({ name, row, latency }) => {
    const ns = latency.supported(0.99);
    return ns === null ? [] : [{ name, ns, isStalled: isDecidedByStalls(row.cell, ns) }];
  });
  if (known.length === 0) return 'No case has the 100 samples that a p99 needs.';
  const stalled = known.filter(({ isStalled }) => isStalled).map(({ name }) => name);
  if (stalled.length > 0)
    return `Stalls in a few trials decide the p99 of ${listed(stalled)}, so the cases are not ranked.`;
  const [best, worst] = [smallest(known, ({ ns }) => ns), greatest(known, ({ ns }) => ns)];
  const lowest = `${best.name} has the lowest p99: ${duration(best.ns)}.`;
  return best.ns === worst.ns ? lowest : `${lowest} ${worst.name} has the highest: ${duration(worst.ns)}.`;
}

function chart(lines: readonly Line[], notes: readonly string[]): ChartSpec {
  const most = Math.max(...lines.map(({ latency }) => latency.samples));
  const marks = QUANTILES.filter((q) => most * (1 - q) >= 1).map((q) => ({ value: 1 / (1 - q), label: nameOf(q) }));
  const isCorrected = lines.every(({ row }) => row.cell.latency?.correctedForOmission);
  const omission = `${isCorrected ? 'corrected' : 'not corrected'} for coordinated omission`;
  const x = { ...logAxis(1, most, { title: ['percentile', omission] }), marks };
  const y = costAxis(
    lines.flatMap(({ latency }) => [latency.at(0), latency.at(1)]),
    { title: notes.join(', '), measure: { quantity: 'latency', unit: 'ns' } },
  );
  return {
    type: 'scatter',
    heightPx: 440,
    data: { datasets: lines.map((one) => ({ ...styleOf(one), data: pointsOf(one) })) },
    options: chartOptions(x, y, {}, lines.length > 1),
  };
}

function styleOf({ row, ...line }: Line): Record<string, unknown> {
  return lineStyle({ ...line, backend: row.cell.backend });
}

/** Ends at the largest sample. */
function pointsOf({ name, latency }: Line): Record<string, unknown>[] {
  const steps = Math.max(1, Math.floor(Math.log10(latency.samples) * STEPS_PER_DECADE));
  const inner = Array.from({ length: steps + 1 }, (_, i) => {
    const x = i === MEDIAN_STEP ? 2 : Number((10 ** (i / STEPS_PER_DECADE)).toPrecision(4));
    const ns = latency.at(1 - 1 / x);
    const isMarked = i === MEDIAN_STEP || (i > 0 && i % STEPS_PER_DECADE === 0);
    const text = isMarked ? { text: `${name}, ${nameOf(1 - 1 / x)}: ${duration(ns)}` } : {};
    return { x, actual: { x: 100 - 100 / x }, y: ns, ...text };
  });
  const largest = latency.at(1);
  return [
    ...inner,
    { x: latency.samples, actual: { x: 100 }, y: largest, text: `${name}, largest: ${duration(largest)}` },
  ];
}

/** `p99.9` */
function nameOf(q: number): string {
  return `p${Number((q * 100).toFixed(4))}`;
}

/** Where the section's figures are latencies themselves, these say what is typical: one median is enough. */
function table(lines: readonly Line[]): TextTwin {
  const quantiles = QUANTILES.filter((q) => q > 0.5 || lines.every(({ row }) => row.cell.metric.unit !== 'ns'));
  const rows = lines.map(({ name, latency }) => {
    const inner = quantiles.map((q) => latency.supported(q)).map((ns) => (ns === null ? '–' : duration(ns)));
    return [name, latency.samples.toLocaleString('en-GB'), duration(latency.at(0)), ...inner, duration(latency.at(1))];
  });
  return { head: ['latency', 'samples', 'smallest', ...quantiles.map(nameOf), 'largest'], rows };
}
