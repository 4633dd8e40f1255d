/** The values of trials as comparisons take them: always positive and finite. */

import { isMisplaced } from '../caveats/placement-doubts.ts';
import type { Cell, LabResult, Trial } from '../format/schema.ts';
import { failureOf, nsPerOp, trialValue } from './value.ts';

/** A femtosecond and eleven days. Within these, no ratio of ratios overflows. */
const MIN_NS = 1e-6;
const MAX_NS = 1e15;
const IMPLAUSIBLE = 'A trial has no plausible time per operation.';

/**
 * In the unit of the cell's metric. A trial without an operation counts as if it had finished one: it was at least that
 * slow, and a median does not depend on how much slower.
 */
export function scoreOf(cell: Cell, trial: Trial): number {
  if (trial.ops > 0) return trialValue(cell, trial);
  return cell.metric.unit === 'ns' ? trial.durationNs : 1e9 / trial.durationNs;
}

export function isPlausibleNs(ns: number): boolean {
  return ns >= MIN_NS && ns <= MAX_NS;
}

/** Why a cell's scores cannot be compared, in a sentence; `null` if they can. */
export function whyNoScore(cell: Cell): string | null {
  const implausible = hasPlausibleTimes(cell) ? null : IMPLAUSIBLE;
  return failureOf(cell) ?? (isMisplaced(cell) ? 'Its memory was not on the requested NUMA node.' : implausible);
}

/** Implausible times have no statistics, so a run from elsewhere is summarized with such cases as failed. */
export function withImplausibleFailed(record: LabResult): LabResult {
  if (record.cells.every(hasPlausibleTimes)) return record;
  return {
    ...record,
    cells: record.cells.map((cell) => (hasPlausibleTimes(cell) ? cell : { error: IMPLAUSIBLE, ...cell })),
  };
}

function hasPlausibleTimes(cell: Cell): boolean {
  return cell.trials.every((trial) => isPlausibleNs(nsPerOp(cell, scoreOf(cell, trial))));
}
