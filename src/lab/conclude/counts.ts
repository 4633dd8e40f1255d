/** Events that a run counts in the same trials as its times. A table shows the one that explains its rows. */

import { twoDigits } from '../../io/quantity.ts';
import type { Trial } from '../../results/format/schema.ts';
import { exceedsTie } from '../../results/values/contest.ts';
import { cpusBusyIn, hasUncountedThreads, maxCpusBusy } from '../../results/values/cpus-busy.ts';
import type { Ratio, SummaryRow } from '../../results/values/summary.ts';
import { perOperation } from '../../results/values/thread-time.ts';
import { type Compared, medianOf, type Quantity, unpaired } from './quantities.ts';

export interface Count {
  /** The head of its column. */
  readonly name: string;
  readonly quantity: Quantity;
  /** Defines it below the table, without a final full stop. @param operation - such as `acquisition`. */
  meaning(operation: string): string;
  /** Gets the count of each row that has a case, or `undefined` where it is unknown. Absent: any count is worth a column. */
  isWorthShowing?(counts: readonly (number | undefined)[]): boolean;
}

export const HANDOFFS: Count = {
  name: 'changes hands',
  quantity: medianOf('changed-hands', 'share', ({ figures }) => figures?.changedHands ?? Number.NaN),
  meaning: (operation) => `“Changes hands” is the share of ${operation}s in which the lock passed to another thread`,
};

/** Only Linux reports a thread's context switches. */
export const SLEEPS: Count = {
  name: 'sleeps',
  quantity: eventsPerOperation('sleeps', ({ voluntarySwitches }) => voluntarySwitches),
  meaning: (operation) => `Sleeps are voluntary context switches per ${operation}`,
};

const FAILED_TRIES = eventsPerOperation('failed-attempts', ({ failedTries }) => failedTries);

/** An algorithm that reports no failure has no count, because V8 may retry inside its atomic operations. */
export const RETRIES: Count = {
  name: 'retries',
  quantity: {
    ...FAILED_TRIES,
    measure(found, row, than) {
      const retries = FAILED_TRIES.measure(found, row, than);
      return retries?.estimate === 0 ? null : retries;
    },
  },
  meaning: (operation) => `Retries are failed attempts per ${operation}`,
};

/** It gets a column only if it is known for all rows, and they differ in it. */
export const CPUS_BUSY: Count = {
  name: 'CPUs busy',
  quantity: {
    id: 'cpus-busy',
    unit: '',
    format: twoDigits,
    measure(found, row, than) {
      const own = cpusBusyOf(found, row);
      return than === undefined ? own : unpaired(own, cpusBusyOf(found, than));
    },
  },
  meaning: () => '“CPUs busy” is CPU time divided by elapsed time',
  isWorthShowing(counts) {
    const known = counts.filter((count) => count !== undefined);
    return known.length === counts.length && exceedsTie(Math.max(...known) / Math.min(...known));
  },
};

function cpusBusyOf(found: Compared, row: SummaryRow): Ratio | null {
  const { record } = found;
  const { cell } = row;
  if (cell.simulated || hasUncountedThreads(cell, record)) return null;
  const cpusBusy = medianOf('cpus-busy', '', (trial) => cpusBusyIn(trial, cell, record), maxCpusBusy(cell, record));
  const figure = cpusBusy.measure(found, row, undefined);
  return figure && figure.estimate > 0 ? figure : null;
}

function eventsPerOperation(id: string, eventsOf: (thread: Trial['perThread'][number]) => number | null): Quantity {
  return {
    id,
    unit: '',
    measure(_found, { cell }) {
      const estimate = perOperation(cell, eventsOf);
      return estimate === null ? null : { estimate, low: null, high: null };
    },
  };
}
