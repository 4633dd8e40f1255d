/** Scaling laws fitted to cells that differ in their number of threads only, in words and as lines of a chart. */

import { percent, significant, withInterval } from '../../io/quantity.ts';
import type { Interval } from '../../stats/interval.ts';
import { FEWEST_COUNTS, fitScaling, type ScalingFit, type ScalingLaw, throughputAt } from '../../stats/scaling-fit.ts';
import type { Cell, LabResult } from '../format/schema.ts';
import { resamplingOf } from './resampling.ts';
import { lineStyle, type Series } from './series.ts';
import { isOnOneKind } from './thread-landmarks.ts';
import { usableCpus } from './usable-cpus.ts';
import { isEmpty, nsPerOp, valuesByBlock } from './value.ts';

/** `null`: fewer than five numbers of threads were measured with a core for each, all of one kind. */
export function scalingLaws(cells: readonly Cell[], record: LabResult): ScalingFit | null {
  const fitting = cells
    .filter((cell) => hasOwnCores(cell, record) && isOnOneKind(cell, record) && !cell.trials.some(isEmpty))
    .sort((a, b) => a.threads - b.threads);
  if (new Set(fitting.map(({ threads }) => threads)).size < FEWEST_COUNTS) return null;
  const known = remembered.get(fitting[0]);
  if (known?.cells.length === fitting.length && known.cells.every((cell, at) => cell === fitting[at])) return known.fit;
  const points = fitting.map((cell) => ({
    threads: cell.threads,
    samples: [...valuesByBlock(cell).values()].map((block) => block.map((value) => 1e9 / nsPerOp(cell, value))),
  }));
  const fit = fitScaling(points, resamplingOf(record));
  remembered.set(fitting[0], { cells: fitting, fit });
  return fit;
}

/** A page asks again for what the conclusion has asked; cells never change. */
const remembered = new WeakMap<Cell, { readonly cells: readonly Cell[]; readonly fit: ScalingFit }>();

/** Threads that share a core, or a CPU, are slower for that alone: another regime. */
function hasOwnCores({ threads, placement }: Cell, record: LabResult): boolean {
  const { cores, places = [] } = record.machine.topology;
  if (!placement.pinned) return threads <= Math.min(cores ?? 1, usableCpus(record));
  const coreOf = new Map(places.map(({ cpu, core }) => [cpu, core]));
  return new Set(placement.cpus.map((cpu) => coreOf.get(cpu ?? -1) ?? cpu)).size === threads;
}

export function lawSentence(name: string, { sigma, kappa, peak, range, maxResidual }: ScalingFit): string {
  const fits = `The Universal Scalability Law fits ${name} with a contention of ${share(sigma.estimate)}`;
  const quality = `The fit covers ${range[0]} to ${range[1]} threads, and misses their throughputs by up to ${percent(maxResidual)}.`;
  return peak === null
    ? `${fits}; no coherency cost is proven, so no peak is predicted. ${quality}`
    : `${fits} and a coherency cost of ${share(kappa.estimate)} per pair of threads, which predicts a peak at ${Math.round(peak.estimate) === 1 ? '1 thread' : `${whole(peak.estimate)} threads with a core each`}. ${quality}`;
}

export const LAW_COLUMNS = [
  'contention σ',
  'coherency κ',
  'peak at N threads',
  'serial part (Amdahl)',
  'largest USL residual',
];

export function lawTexts(fit: ScalingFit | null): string[] {
  if (fit === null) return LAW_COLUMNS.map(() => '–');
  const { sigma, kappa, peak, serial, maxResidual } = fit;
  return [
    withRange(sigma, share),
    withRange(kappa, share),
    peak ? withRange(peak, whole) : '–',
    serial.estimate > 1 ? '–' : withRange(serial, share), // slower than one thread, which Amdahl's law cannot describe
    percent(maxResidual),
  ];
}

function withRange(fitted: Interval, format: (value: number) => string): string {
  return withInterval(format(fitted.estimate), fitted, { format, hasUnit: true });
}

/** `1.23 %`, `0.0123 %` */
function share(value: number): string {
  return `${significant(100 * value)} %`;
}

function whole(value: number): string {
  return Math.round(value).toLocaleString('en-GB');
}

/**
 * The fitted curve, and what contention alone would leave of the speedup.
 *
 * @param one - the throughput that counts as 1.
 */
export function lawLines(
  { law, range }: ScalingFit,
  series: Series,
  one: number,
): { data: { x: number; y: number }[] }[] {
  const line = lineStyle(series);
  const ceiling = {
    borderWidth: 1,
    borderDash: [2, 4],
    label: `Amdahl’s ceiling for ${series.name}`,
    endLabel: ['Amdahl’s ceiling'],
  };
  const fitted = { ...line, legend: false, data: curve(law, range, one) };
  const contentionOnly = { ...law, kappa: 0 };
  if (throughputAt(contentionOnly, range[1]) < MIN_CEILING_RATIO * throughputAt(law, range[1])) return [fitted];
  return [fitted, { ...line, ...ceiling, data: curve(contentionOnly, range, one) }];
}

/** A ceiling closer than this to the fitted curve is hidden by it. */
const MIN_CEILING_RATIO = 1.05;
const BENDS = 32;

function curve(law: ScalingLaw, [from, to]: ScalingFit['range'], one: number): { x: number; y: number }[] {
  return Array.from({ length: BENDS + 1 }, (_, bend) => {
    const x = from * (to / from) ** (bend / BENDS);
    return { x, y: throughputAt(law, x) / one };
  });
}
