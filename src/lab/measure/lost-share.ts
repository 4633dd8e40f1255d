/** How much of a case's time was still lost to others in the trials that count. */
import type { Cell, LabResult, Trial } from '../../results/format/schema.ts';
import { trimmedOfEstimate } from '../../stats/paired-blocks.ts';

/** If a case's own threads compete for this share of its time, the counters of its trials say little about others. */
const MAX_RIVAL_SHARE = 0.25;

/**
 * Adds `lostShare` to a case whose trials have the evidence.
 *
 * @param busiestLoad - the share of the case's busiest CPU that other programs used while the run slept.
 */
export function withLostShare(cell: Cell, environment: LabResult['environment'], busiestLoad: number = 0): Cell {
  const { trials } = cell;
  if (trials.length === 0 || trials.some(({ lostNs }) => lostNs === undefined)) return cell;
  const proven = trimmedMean(trials.map(({ lostNs = 0, durationNs }) => lostNs / durationNs));
  const rivals = trimmedMean(trials.map(({ rivalNs = 0, durationNs }) => rivalNs / durationNs));
  const assumed = rivals > MAX_RIVAL_SHARE ? assumedShare(cell, environment, busiestLoad) : 0;
  return { ...cell, lostShare: Number(Math.min(1, Math.max(proven, assumed)).toFixed(3)) };
}

function assumedShare(
  { trials }: Cell,
  { otherLoadPct, after }: LabResult['environment'],
  busiestLoad: number,
): number {
  // Beside a running thread, another program's bursts take twice as long, so a constant load gets half of the CPU.
  const load = Math.max((otherLoadPct ?? 0) / 100, busiestLoad / (1 + busiestLoad));
  return Math.min(load + (after.stealPct ?? 0) / 100, trimmedMean(trials.map(offCpuShare)));
}

/** No thread can have lost more than the time for which it did not run. */
function offCpuShare({ perThread, durationNs }: Trial): number {
  return 1 - Math.min(...perThread.map(({ cpuNs }) => (cpuNs ?? 0) / durationNs));
}

/** A case's value leaves out a tenth of its trials at each end, so a loss in so few does not reach it. */
function trimmedMean(shares: readonly number[]): number {
  const cut = trimmedOfEstimate(shares.length);
  const kept = shares.toSorted((a, b) => a - b).slice(cut, shares.length - cut);
  return kept.reduce((sum, share) => sum + share, 0) / kept.length;
}
