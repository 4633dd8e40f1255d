/** What a curve over the thread count says: how many threads pay, and where another algorithm wins. */
import { counted } from '../../io/counted.ts';
import { isRankable } from '../../results/caveats/ranking-rule.ts';
import type { Figure } from '../../results/format/schema.ts';
import { statedValue } from '../../results/text/figure-text.ts';
import { contestOf, MAX_TIE_RATIO } from '../../results/values/contest.ts';
import type { SummaryRow } from '../../results/values/summary.ts';
import { landmarkOf } from '../../results/values/thread-landmarks.ts';
import { cpusOf } from '../../results/values/usable-cpus.ts';
import type { Findings } from './findings.ts';
import { clearGain, type Filter, pick, pickAll } from './pick.ts';

/** As many as fit in 80 columns. */
const MAX_COUNTS = 7;
/** Further threads must gain more than this to pay. */
const MIN_THREAD_GAIN = 1.1;

/** A case for each thread count that a screen shows, ascending. Each thread has a CPU. */
export function curveOf(found: Findings, filter: Filter): SummaryRow[] {
  const seated = pickAll(found, filter).filter(({ cell }) => cell.threads <= cpusOf(cell, found.record));
  const byThreads = (a: SummaryRow, b: SummaryRow): number => a.cell.threads - b.cell.threads;
  const points = [...Map.groupBy(seated, ({ cell }) => cell.threads).values()].map(([row]) => row).sort(byThreads);
  const isKept = (row: SummaryRow): boolean =>
    row === points.at(-1) || landmarkOf(row.cell, found.record) !== undefined;
  return [...new Set([...points.filter(isKept), ...points])].slice(0, MAX_COUNTS).sort(byThreads);
}

/** A sentence on the thread count with the best throughput. Nothing without a curve. */
export function payingThreads(found: Findings, filter: Filter, name?: string): string | undefined {
  const curve = curveOf(found, filter).filter(({ cell }) => isRankable(cell, found.record));
  if (curve.length < 2) return undefined;
  const bestNs = Math.min(...curve.map(({ perOpNs }) => Number(perOpNs)));
  const peak = curve.find(({ perOpNs }) => Number(perOpNs) <= MIN_THREAD_GAIN * bestNs) ?? curve[0];
  const last = curve[curve.length - 1];
  const who = name ?? peak.cell.subject;
  if (peak === last)
    return `With ${who}, ${last.cell.threads === 2 ? 'both' : `all ${last.cell.threads}`} threads pay.`;
  const loss = clearGain(found, peak, last);
  const beyond = loss ? `${last.cell.threads} take ${statedValue(loss)} as long` : 'more gain little or nothing';
  if (peak.cell.threads === 1) return `With ${who}, one thread does the most: ${beyond}.`;
  return `With ${who}, stop at ${counted(peak.cell.threads, 'thread')}: ${beyond}.`;
}

export interface Takeover {
  /** With the most threads at which it wins. */
  readonly rival: SummaryRow;
  readonly gain: Figure;
  /** Whether those are the most threads of the curve. */
  readonly isAtEnd: boolean;
  /** The consecutive thread counts at which it wins. */
  readonly counts: readonly number[];
}

export interface TakeoverSpec {
  /** Without `subject`, it selects the rivals too. */
  readonly usual: Filter;
  /** Absent: all but controls. */
  readonly rivals?: Filter['subjects'];
  /** Absent: a gain beyond a tie. */
  pays?(speedup: number, savedNs: number): boolean;
}

/** The algorithm that clearly beats the usual one with the most threads, at least two. */
export function takeoverOf(found: Findings, spec: TakeoverSpec): Takeover | undefined {
  const { usual, rivals = ({ control }) => !control, pays = (speedup) => speedup > MAX_TIE_RATIO } = spec;
  const { subject: _, ...shared } = usual;
  const beside = ({ cell }: SummaryRow): Filter => ({ ...shared, threads: cell.threads, backend: cell.backend });
  const wins = (row: SummaryRow | undefined, baseline: SummaryRow): boolean => {
    const gain = clearGain(found, row, baseline);
    return gain !== undefined && pays(gain.estimate, Number(baseline.perOpNs) - Number(row?.perOpNs));
  };
  // It wins a tie, because the run can tell from which count on it pays.
  const hasCurve = ({ cell }: SummaryRow): boolean => curveOf(found, { ...shared, subject: cell.subject }).length > 1;
  const curve = curveOf(found, usual).filter(({ cell }) => cell.threads > 1);
  for (const [at, baseline] of [...curve.entries()].reverse()) {
    const others = pickAll(found, { ...beside(baseline), subjects: rivals });
    const contest = contestOf(
      found.record,
      baseline,
      others.filter(({ cell }) => cell.id !== baseline.cell.id),
      hasCurve,
    );
    if (!contest || contest.winner !== contest.challenger || !wins(contest.challenger, baseline)) continue;
    const { challenger: rival, gain } = contest;
    const lastLost = curve
      .slice(0, at)
      .findLastIndex((row) => !wins(pick(found, { ...beside(row), subject: rival.cell.subject }), row));
    const counts = curve.slice(lastLost + 1, at + 1).map(({ cell }) => cell.threads);
    return { rival, gain, counts, isAtEnd: at === curve.length - 1 };
  }
  return undefined;
}

/** `mcs from 8 threads on: with 16, it is 2.1x as fast as mutex()` */
export function takeoverText(
  { rival, gain, counts, isAtEnd }: Takeover,
  than: string,
  name: string = rival.cell.subject,
): string {
  const result = `it is ${statedValue(gain)} as fast as ${than}`;
  if (counts.length === 1) return `${name} with ${counts[0]} threads: ${result}`;
  const range = isAtEnd ? `from ${counts[0]} threads on` : `with ${counts[0]} to ${rival.cell.threads} threads`;
  return `${name} ${range}: with ${rival.cell.threads}, ${result}`;
}
