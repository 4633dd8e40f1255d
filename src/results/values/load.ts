/** The cases of an open loop: latency and CPU use at an offered load, or saturation. */
import { duration, percent, scaleFor, significant } from '../../io/quantity.ts';
import { median } from '../../stats/median.ts';
import { deliveredPerSecond, hasOfferedLoad, isSaturated } from '../caveats/saturation.ts';
import { BY_MACHINE, isDecidedByMachine, jitterFloorNs, trialP99s, typicalP99 } from '../caveats/tail.ts';
import type { Cell } from '../format/schema.ts';
import { readLatency } from './latency.ts';
import type { SectionSummary, SummaryRow } from './summary.ts';
import { cellValues } from './value.ts';

export { MIN_DELIVERED_SHARE, OFFERED_LOAD } from '../caveats/saturation.ts';

export interface LoadPoint {
  readonly row: SummaryRow;
  /** Equal for the points of one curve. */
  readonly name: string;
  /** In the median trial. */
  readonly deliveredPerSecond: number;
  readonly isSaturated: boolean;
  /** The median over the trials of each trial's median. */
  readonly p50Ns: number;
  /** The median over the trials of each trial's p99; `null` with too few samples. */
  readonly p99Ns: number | null;
  /** Of the samples of all trials together, which a few stalls can decide. */
  readonly pooledP99Ns: number | null;
  /** The machine's own jitter, the same for all points of a section; `null`: not measured. */
  readonly floorNs: number | null;
  /** Of `p99Ns`. */
  readonly isDecidedByMachine: boolean;
  /** The lowest and the highest p99 of single trials. Samples within one are too dependent for a confidence interval. */
  readonly p99RangeNs: readonly [low: number, high: number] | null;
  /** The part of the time in which the consumer ran; `null` where the system does not report it. */
  readonly cpuShare: number | null;
}

export function isOpenLoop({ rows }: Pick<SectionSummary, 'rows'>): boolean {
  return rows.some(({ cell }) => hasOfferedLoad(cell));
}

/** Those with a result, in the section's order. */
export function loadPoints({ rows }: Pick<SectionSummary, 'rows'>): LoadPoint[] {
  if (!isOpenLoop({ rows })) return [];
  const floorNs = jitterFloorNs(rows.map(({ cell }) => cell));
  return rows.flatMap((row) => {
    const { cell, label, perOpNs } = row;
    if (perOpNs === null) return [];
    const p99s = trialP99s(cell);
    const pooledP99Ns = readLatency(cell)?.supported(0.99) ?? null;
    return {
      row,
      name: label,
      deliveredPerSecond: deliveredPerSecond(cell),
      isSaturated: isSaturated(cell),
      p50Ns: median(cellValues(cell)),
      p99Ns: pooledP99Ns && (typicalP99(cell) ?? pooledP99Ns),
      pooledP99Ns,
      floorNs,
      isDecidedByMachine: isDecidedByMachine(cell, floorNs),
      p99RangeNs: p99s.length > 1 ? ([Math.min(...p99s), Math.max(...p99s)] as const) : null,
      cpuShare: cpuShareOf(cell),
    };
  });
}

/** The CPU clock is read just outside the timed part, so a thread that never sleeps shows slightly more than all of it. */
function cpuShareOf({ trials }: Cell): number | null {
  const threads = trials.flatMap(({ perThread }) => perThread).filter(({ studied }) => studied !== false);
  if (threads.some(({ cpuNs }) => cpuNs === null)) return null;
  const cpuNs = threads.reduce((sum, thread) => sum + (thread.cpuNs ?? 0), 0);
  return Math.min(1, cpuNs / trials.reduce((sum, { durationNs }) => sum + durationNs, 0));
}

/** `* 35.0 µs` if it is the machine's. */
export function p99Text({ p99Ns, isDecidedByMachine }: LoadPoint): string {
  return p99Ns === null ? '–' : `${isDecidedByMachine ? FLOOR_MARK : ''}${duration(p99Ns)}`;
}

const FLOOR_MARK = '* ';

/** Explains the mark of `p99Text`; empty if no p99 has it. A saturated point shows no p99. */
export function floorNote(points: readonly LoadPoint[]): string {
  const marked = points.find((point) => point.isDecidedByMachine && !point.isSaturated && point.p99Ns !== null);
  return marked?.floorNs
    ? `${FLOOR_MARK}This p99 is ${BY_MACHINE} (${duration(marked.floorNs)}), and is not ranked.`
    : '';
}

export function cpuText({ cpuShare }: LoadPoint): string {
  return cpuShare === null ? '–' : percent(cpuShare);
}

/** `4.52 M items/s` */
export function deliveredText({ deliveredPerSecond, row }: LoadPoint): string {
  const { unit, divisor } = scaleFor({ ...row.cell.metric, unit: 'ops/s' }, deliveredPerSecond);
  return `${significant(deliveredPerSecond / divisor)} ${unit}`;
}
