/** Whether an open loop kept up with its load. */
import { median } from '../../stats/median.ts';
import type { Cell } from '../format/schema.ts';

/** The parameter that holds the offered load. */
export const OFFERED_LOAD = 'itemsPerSecond';

/** A case that delivers less of its offered load is saturated: its latency grows for as long as the trial lasts. */
export const MIN_DELIVERED_SHARE = 0.95;

export function hasOfferedLoad({ latency, params }: Cell): boolean {
  return latency?.correctedForOmission === true && OFFERED_LOAD in params;
}

/** In the median trial. */
export function deliveredPerSecond({ trials }: Cell): number {
  return median(trials.map(({ ops, durationNs }) => (1e9 * ops) / durationNs));
}

/** @param cell - with a score. */
export function isSaturated(cell: Cell): boolean {
  return hasOfferedLoad(cell) && deliveredPerSecond(cell) < MIN_DELIVERED_SHARE * cell.params[OFFERED_LOAD];
}
