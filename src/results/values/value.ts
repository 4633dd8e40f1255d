import { median } from '../../stats/median.ts';
import type { Cell, Trial } from '../format/schema.ts';

/**
 * What a trial measured, in the unit of the cell's metric: operations per second, or nanoseconds per operation.
 *
 * A trial without an operation is worth 0 ops/s, or Infinity ns.
 */
export function trialValue(cell: Cell, trial: Trial): number {
  if (trial.value !== undefined) return trial.value;
  return cell.metric.unit === 'ops/s' ? (trial.ops / trial.durationNs) * 1e9 : trial.durationNs / trial.ops;
}

/** Nanoseconds per operation, whatever the cell's unit. */
export function nsPerOp(cell: Cell, value: number): number {
  return cell.metric.unit === 'ops/s' ? 1e9 / value : value;
}

/** Whether a trial has no logarithm, and so no ratio: it finished no operation, or one took less than a tick of the clock. */
export function isEmpty({ ops, value }: Trial): boolean {
  return ops === 0 || (value !== undefined && value <= 0);
}

/** For statistics. An operation that did not finish took at least the whole trial; leaving it out would flatter the subject. */
function finiteValue(cell: Cell, trial: Trial): number {
  const value = trialValue(cell, trial);
  return trial.ops === 0 && !Number.isFinite(value) ? trial.durationNs : value;
}

/** The cell's values in measured order; those of trials without an operation are finite too. */
export function cellValues(cell: Cell): number[] {
  return cell.trials.map((trial) => finiteValue(cell, trial));
}

/** The cell's values by block number, in measured order within each block. */
export function valuesByBlock(cell: Cell): Map<number, number[]> {
  const blocks = new Map<number, number[]>();
  for (const trial of cell.trials) {
    const block = blocks.get(trial.block);
    if (block) block.push(finiteValue(cell, trial));
    else blocks.set(trial.block, [finiteValue(cell, trial)]);
  }
  return blocks;
}

/**
 * Why a cell has no score, in a sentence; `null` where it has one. A failed invariant outweighs any number of
 * good trials.
 */
export function failureOf(cell: Cell): string | null {
  if (cell.error !== undefined) return cell.error;
  if (!cell.checks.invariantsHeld) return cell.checks.details[0] ?? 'An invariant failed.';
  if (cell.trials.length === 0) return 'No trial was finished.';
  return cell.trials.filter(isEmpty).length * 2 < cell.trials.length ? null : emptyTrialsText(cell);
}

/** `2 of 6 trials finished no operation.`; `null` where no trial is empty. */
export function emptyTrialsText(cell: Cell): string | null {
  const empty = cell.trials.filter(isEmpty);
  if (empty.length === 0) return null;
  const what = empty.every(({ ops }) => ops === 0) ? 'finished no operation' : 'measured no time';
  return `${empty.length} of ${cell.trials.length} trials ${what}.`;
}

export function medianTrialNs({ trials }: Cell): number {
  return median(trials.map(({ durationNs }) => durationNs));
}
