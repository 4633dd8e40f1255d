import type { Cell, LabResult } from '../format/schema.ts';

/** How many CPUs the run's threads could have: those that it chose from; where the record does not tell, those that it was allowed to use; else all. */
export function usableCpus({ config, machine }: LabResult): number {
  return config.cpus ?? allowedCpuCount(machine);
}

export interface MachineCpus {
  readonly allowed: { readonly cpus: string | null };
  readonly topology: { readonly cpus: number };
}

export function allowedCpuCount(machine: MachineCpus): number {
  const list = machine.allowed.cpus ?? '';
  if (!/^\d+(-\d+)?(,\d+(-\d+)?)*$/.test(list)) return machine.topology.cpus;
  return list
    .split(',')
    .map((part) => part.split('-').map(Number))
    .reduce((sum, [first, last = first]) => sum + last - first + 1, 0);
}

/** How many CPUs the threads of a cell had: those that they were pinned to; else all that the run could use. */
export function cpusOf({ placement }: Cell, record: LabResult): number {
  const pinned = placement.cpus.filter((cpu) => cpu !== null);
  return pinned.length > 0 ? new Set(pinned).size : usableCpus(record);
}
