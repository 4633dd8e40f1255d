/** A simulation has no noise, so once the first trials of a case agree, further ones would only repeat them. */
import { typicalValue } from '../../stats/paired-blocks.ts';
import type { Cell } from '../format/schema.ts';
import { isSeries } from '../format/series-trial.ts';
import { cellValues, valuesByBlock } from './value.ts';

/** Two trials of a case with several steady states would agree too often by chance. */
export const SETTLING_TRIALS = 3;
const MAX_SPREAD = 1.02;

/** @param values - the times or the rates of a case's trials. */
export function haveSettled(values: readonly number[]): boolean {
  return values.length >= SETTLING_TRIALS && Math.max(...values) / Math.min(...values) <= MAX_SPREAD;
}

export function isSettled(cell: Cell): boolean {
  return cell.simulated === true && !isSeries(cell) && haveSettled(cellValues(cell));
}

/**
 * Returns a case's values by block, for pairing with those of `others`. A settled case takes part in the blocks that it
 * skipped with its typical value, so that a ratio uses all trials of the cases that vary.
 */
export function valuesBeside(cell: Cell, others: readonly Cell[]): Map<number, number[]> {
  const values = valuesByBlock(cell);
  if (!isSettled(cell)) return values;
  const { estimate } = typicalValue([...values.values()]);
  for (const { block } of others.flatMap(({ trials }) => trials)) if (!values.has(block)) values.set(block, [estimate]);
  return values;
}
