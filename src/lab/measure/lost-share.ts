/** How much of a case's time was still lost to others in the trials that count. */
import type { Cell, LabResult } from '../../results/format/schema.ts';
import { trimmedOfEstimate } from '../../stats/paired-blocks.ts';

/** If a case's own threads compete for this share of its time, the counters of its trials say little about others. */
const MAX_RIVAL_SHARE = 0.25;

/** Adds `lostShare` to a case whose trials have the evidence. */
export function withLostShare(cell: Cell, { otherLoadPct, after }: LabResult['environment']): Cell {
  const { trials } = cell;
  if (trials.length === 0 || trials.some(({ lostNs }) => lostNs === undefined)) return cell;
  const proven = trimmedMean(trials.map(({ lostNs = 0, durationNs }) => lostNs / durationNs));
  const rivals = trimmedMean(trials.map(({ rivalNs = 0, durationNs }) => rivalNs / durationNs));
  const assumed = rivals > MAX_RIVAL_SHARE ? ((otherLoadPct ?? 0) + (after.stealPct ?? 0)) / 100 : 0;
  return { ...cell, lostShare: Number(Math.min(1, Math.max(proven, assumed)).toFixed(3)) };
}

/** A case's value leaves out a tenth of its trials at each end, so a loss in so few does not reach it. */
function trimmedMean(shares: readonly number[]): number {
  const cut = trimmedOfEstimate(shares.length);
  const kept = shares.toSorted((a, b) => a - b).slice(cut, shares.length - cut);
  return kept.reduce((sum, share) => sum + share, 0) / kept.length;
}
