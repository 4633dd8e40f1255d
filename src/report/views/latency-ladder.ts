/** From a function call to a network on one logarithmic axis: each row is a rung, and the margin has its step. */

import { duration, significant, times } from '../../io/quantity.ts';
import { isSimulated } from '../../results/caveats/model-error.ts';
import type { LabResult } from '../../results/format/schema.ts';
import { cpuCountText } from '../../results/text/cpu-count.ts';
import { backendStyles } from '../../results/text/series-style.ts';
import { ladderSlide } from '../charts/ladder-slide.ts';
import { latencyAxis, type MarginMark, marginAxis } from '../charts/latency-axes.ts';
import { type LatencyRung, latencyRungs } from '../charts/latency-rungs.ts';
import { dotRows } from '../charts/row-chart.ts';
import { shownSummaries } from '../charts/shown-summaries.ts';
import { hasCanvas } from '../charts/slide.ts';
import { type ChartSpec, noChart, type TextTwin, type View } from '../charts/view.ts';

const ROW_PX = 28;
const PERCENTILES = [0, 0.5, 0.95, 0.99, 1] as const;
/** Up to which percentile a line of how many pixels reaches: thinner the rarer. */
const TAILS = [
  [1, 1.5],
  [0.99, 4],
  [0.95, 9],
] as const;
const TITLE = 'From a function call to a network';

export default {
  name: 'latency-ladder',
  title: 'Characteristic latencies',
  build(record) {
    const rungs = latencyRungs(shownSummaries(record));
    if (rungs.length === 0) return noChart('no case has a result');
    const simulated = isSimulated(record);
    return { sentence: CAPTION, chart: chart(rungs, simulated), table: table(rungs, simulated) };
  },
  slide(record) {
    const rungs = latencyRungs(shownSummaries(record));
    if (rungs.length === 0 || !hasCanvas()) return null;
    return ladderSlide(rungs, { title: TITLE, finding: record.headline, machine: machineOf(record) });
  },
} satisfies View;

const CAPTION =
  'A dot is the typical value, a trimmed mean over the trials. Where operations were timed one by one, each trial contributes its median, and a line shows the range of all samples, thinner above the 95th and the 99th percentile. A fast trial has more samples than a slow one, so p50 can be well below the typical value. Hollow dots are references, not measured. The LAN round trip is only an order-of-magnitude estimate: slow wake-ups can make a loopback round trip take longer.';

/** `lab-03 · AMD EPYC`, `2 CPUs · Node.js 26.10.0` */
function machineOf({ machine }: LabResult): [name: string, parts: string] {
  const { label, cpu, runtime } = machine;
  const name = [label, cpu.model ?? 'unknown processor'].filter((part) => part !== null).join(' · ');
  return [name, `${cpuCountText(machine)} · Node.js ${runtime.node}`];
}

function chart(rungs: readonly LatencyRung[], simulated: boolean): ChartSpec {
  const backends = rungs.flatMap(({ backend }) => backend ?? []);
  const styles = [
    ...backendStyles(backends, simulated),
    { backend: null, style: { label: 'reference, not measured', ...GREY } },
  ];
  const datasets = styles.map(({ backend, style }) => ({
    ...style,
    // A ring sets the median off from its line.
    ...(backend !== null && { borderColor: 'var(--paper)' }),
    ...{ pointStyle: 'circle', pointRadius: 6, pointBorderWidth: 1.5 },
    data: rungs.flatMap((rung, y) => (rung.backend === backend ? [dot(rung, y)] : [])),
  }));
  const tails = backendStyles(backends, simulated).flatMap(({ backend, style }) =>
    TAILS.map(([q, errorBarLineWidth]) => ({
      ...style,
      ...{ legend: false, errorBarWhiskerSize: 0, errorBarLineWidth, order: 1 },
      data: rungs.flatMap((rung, y) => (rung.backend === backend ? tail(rung, y, q) : [])),
    })),
  );
  // Leads the eye from rung to rung.
  const path = {
    label: 'path',
    legend: false,
    showLine: true,
    borderColor: 'var(--rule)',
    backgroundColor: 'var(--rule)',
    borderWidth: 2,
    order: 2,
    data: rungs.map(({ ns }, y) => ({ x: ns, y })),
  };
  const names = rungs.map(nameOf);
  const quiet = new Set(rungs.flatMap(({ backend }, row) => (backend === null ? [row] : [])));
  const spec = dotRows({
    names,
    datasets: [...datasets, ...tails, path],
    x: latencyAxis(rungs.map(({ ns }) => ns)),
    rowPx: ROW_PX,
    legend: true,
  });
  const scales = spec.options.scales as { readonly x: object; readonly y: { readonly marks: readonly object[] } };
  const y = { ...scales.y, marks: scales.y.marks.map((mark, row) => ({ ...mark, quiet: quiet.has(row) })) };
  const options = { ...spec.options, scales: { ...scales, y, margin: marginAxis(marginOf(rungs)) } };
  return { ...spec, options, addsToTimes: true };
}

const GREY = { backgroundColor: 'var(--paper)', borderColor: 'var(--muted)' };

function nameOf({ name, backend }: LatencyRung): string {
  return backend === null ? `${name} (reference)` : name;
}

function dot(rung: LatencyRung, y: number): Record<string, unknown> {
  const { ns, latency } = rung;
  const range = latency === null ? '' : ` (${duration(latency.at(0))} to ${duration(latency.at(1))})`;
  return { x: ns, y, text: `${nameOf(rung)}: ${duration(ns)}${range}` };
}

function tail({ latency }: LatencyRung, y: number, q: number): Record<string, unknown>[] {
  if (latency === null) return [];
  const xMin = latency.at(0);
  return [{ x: xMin, y, xMin, xMax: latency.at(q) }];
}

/** The median beside each row, and between two rows how many times the upper one fits into the lower one. */
function marginOf(rungs: readonly LatencyRung[]): Parameters<typeof marginAxis>[0] {
  const marks = rungs.flatMap(({ ns, step }, row): MarginMark[] => [
    ...(step === null ? [] : [{ value: row - 0.5, label: `×${factor(step)}`, quiet: true }]),
    { value: row, label: duration(ns), quiet: false },
  ]);
  return { rows: rungs.length, marks };
}

function factor(step: number): string {
  return step < 10 ? step.toFixed(1) : Number(step.toPrecision(2)).toLocaleString('en-GB');
}

function table(rungs: readonly LatencyRung[], simulated: boolean): TextTwin {
  const rows = rungs.map((rung) => [
    nameOf(rung),
    duration(rung.ns),
    ...PERCENTILES.map((q) => percentile(rung, q)),
    rung.latency === null ? '–' : significant(rung.latency.samples).replace(/\.\d+$/, ''),
    rung.step === null ? '–' : times(rung.step),
    rung.source ?? (simulated ? 'simulated' : 'measured'),
  ]);
  const percentiles = PERCENTILES.map((q) => `p${q * 100}`);
  return { head: ['latency', 'typical', ...percentiles, 'samples', 'over the row above', 'source'], rows };
}

/** The maximum is known; what lies beyond the other percentiles must have been sampled. */
function percentile({ latency }: LatencyRung, q: number): string {
  const ns = q === 1 ? latency?.at(1) : latency?.supported(q);
  return ns == null ? '–' : duration(ns);
}
