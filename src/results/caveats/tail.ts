/** Whether a p99 is the algorithm's own. */
import { median } from '../../stats/median.ts';
import type { Cell } from '../format/schema.ts';

/** A p99 within this factor of another may have the same cause. */
const MARGIN = 2;

/** Of each trial with enough samples. */
export function trialP99s({ trials }: Cell): number[] {
  return trials.flatMap(({ p99Ns }) => p99Ns ?? []);
}

/** The p99 of the median trial, which stalls in a few trials do not move. */
export function typicalP99(cell: Cell): number | null {
  const p99s = trialP99s(cell);
  return 2 * p99s.length > cell.trials.length ? Math.max(1, median(p99s)) : null;
}

/** @param p99Ns - of the samples of all trials together. */
export function isDecidedByStalls(cell: Cell, p99Ns: number): boolean {
  return p99Ns > MARGIN * (typicalP99(cell) ?? p99Ns);
}

/** The typical p99 of threads that only poll the clock; `null`: not measured. */
export function jitterFloorNs(cells: readonly Cell[]): number | null {
  const probes = cells.flatMap(({ trials }) => trials.flatMap(({ jitterNs }) => jitterNs ?? []));
  return probes.length === 0 ? null : Math.max(1, median(probes));
}

export function isNearJitter(p99Ns: number, floorNs: number): boolean {
  return p99Ns <= MARGIN * floorNs;
}

/** Whether an open loop's typical p99 is near the floor, or half of its trials waited for a CPU long enough to decide it. */
export function isDecidedByMachine(cell: Cell, floorNs: number | null): boolean {
  const p99Ns = typicalP99(cell);
  if (p99Ns === null || floorNs === null) return false;
  const preempted = cell.trials.filter(({ perThread, durationNs, p99Ns: ownNs = 0 }) => {
    const delayNs = perThread.reduce((sum, { runDelayNs }) => sum + (runDelayNs ?? 0), 0);
    return delayNs > 0.01 * durationNs && MARGIN * delayNs >= ownNs;
  });
  return isNearJitter(p99Ns, floorNs) || 2 * preempted.length >= cell.trials.length;
}

export const BY_MACHINE = 'decided by preemption or the machine’s jitter';
