import { jainIndex } from '../../stats/jain.ts';
import { median } from '../../stats/median.ts';
import { medianOperations } from '../caveats/model-error.ts';
import type { Cell, Trial } from '../format/schema.ts';

/** With fewer, even round robin can have a Jain's index below 0.99, since counts are whole numbers. */
export const MIN_OPERATIONS_PER_THREAD = 5;

export function isTooShortForFairness(cell: Cell): boolean {
  return cell.trials.length > 0 && medianOperations(cell) < MIN_OPERATIONS_PER_THREAD * cell.threads;
}

/** How the operations of a trial were shared among its threads, in no particular order. */
export function threadOps({ rankedOps, perThread }: Trial): number[] {
  return rankedOps?.slice() ?? perThread.map(({ ops }) => ops);
}

/**
 * Returns whether a case's rate adds up the operations of several threads, so that its inverse is less than one operation takes.
 * A producer and its consumer handle the same items, and a single reader among writers completes all counted operations.
 */
export function sumsThreads({ metric, trials }: Cell): boolean {
  return metric.unit === 'ops/s' && trials.some(isSumOfThreads);
}

function isSumOfThreads({ perThread, ops }: Trial): boolean {
  const active = perThread.filter((thread) => thread.ops > 0);
  const groups = [active, ...Map.groupBy(active, ({ role }) => role).values()];
  return groups.some((group) => group.length > 1 && group.reduce((sum, thread) => sum + thread.ops, 0) === ops);
}

/** Jain's index of what the threads got, for each trial with an operation: 1 is fair, 1/n is all for one thread. */
function jainsOf(cell: Cell): number[] {
  return cell.trials.filter((trial) => trial.ops > 0).map((trial) => jainIndex(threadOps(trial)));
}

/** The median of the trials' indices; 0 where no trial finished an operation. */
export function jainOf(cell: Cell): number {
  const indices = jainsOf(cell);
  return indices.length === 0 ? 0 : median(indices);
}
