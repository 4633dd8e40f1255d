import type { Times } from '../lab/harness/task.ts';
import type { Counts } from './run-queues.ts';

/** What a trial took, as the system counts it. */
export type ThreadTimes = Omit<Times, 'cpu'>;

export function threadTimes(
  began: Float64Array,
  ended: Float64Array,
  before: readonly Readonly<Counts>[],
  after: readonly Readonly<Counts>[],
): ThreadTimes[] {
  return after.map(({ ranNs, waitedNs, slept, preempted }, thread) => ({
    startNs: BigInt(Math.round(began[thread])),
    endNs: BigInt(Math.round(ended[thread])),
    cpuNs: BigInt(Math.round(ranNs - before[thread].ranNs)),
    runDelayNs: BigInt(Math.round(waitedNs - before[thread].waitedNs)),
    voluntarySwitches: BigInt(slept - before[thread].slept),
    involuntarySwitches: BigInt(preempted - before[thread].preempted),
    migrations: 0n,
  }));
}
