/** How many CPUs a case keeps busy: the CPU time of its threads divided by the elapsed time. */
import { median } from '../../stats/median.ts';
import { sum } from '../../stats/sum.ts';
import type { Cell, LabResult, Trial } from '../format/schema.ts';
import { cpusOf } from './usable-cpus.ts';

/** If the process's other threads keep more CPUs busy than this, they probably do a part of the case's work. */
const MAX_HELPER_CPUS = 0.2;

/** Returns `NaN` if the system does not report the CPU time of a thread. */
export function cpusBusyIn(trial: Trial, cell: Cell, record: LabResult): number {
  // A thread's CPU time is scaled to the part of the trial that counts, which overestimates a thread that started alone.
  return Math.min(threadsCpuNs(trial) / trial.durationNs, maxCpusBusy(cell, record));
}

export function maxCpusBusy(cell: Cell, record: LabResult): number {
  return Math.min(cell.threads, cpusOf(cell, record));
}

/** Returns whether threads that the harness does not time work for the case, such as its own workers or Node.js's thread pool. */
export function hasUncountedThreads(cell: Cell, record: LabResult): boolean {
  if (cell.startsWorkers || cell.limits?.hasOtherThreads) return true;
  const isUserCode = record.subjects.some(({ name, facts }) => name === cell.subject && facts.peer === 'adapter');
  if (!isUserCode || cell.trials.length === 0) return false;

  const hasCpuEach = cell.placement.pinned && cell.threads <= cpusOf(cell, record);
  // On shared CPUs, a thread's rivals include the case's other threads.
  const helperCpus = cell.trials.map(
    (trial) => ((trial.rivalNs ?? 0) - (hasCpuEach ? 0 : threadsCpuNs(trial))) / trial.durationNs,
  );
  return median(helperCpus) > MAX_HELPER_CPUS;
}

function threadsCpuNs({ perThread }: Trial): number {
  return perThread.length > 0 ? sum(perThread.map(({ cpuNs }) => cpuNs ?? Number.NaN)) : Number.NaN;
}
