/** Which benchmark cases may share workers. */
import { join } from 'node:path';
import { PROJECT, pathWithin } from '../../io/paths.mjs';
import type { FoundSubject } from '../../kernel/registry.ts';

const OWN_FOLDERS = ['src', 'bench'].map((folder) => join(PROJECT, folder));
const ADAPTERS = join(PROJECT, 'bench/adapters');

/** A kept worker may never collect the memory of its visits. */
const MAX_KEPT_MIB = 4;

/** A user's module may do anything to its thread. @param megabytes - of the subject's words. */
export function needsFreshWorkers({ path, spec }: FoundSubject, megabytes: number): boolean {
  const isUsers = OWN_FOLDERS.every((folder) => pathWithin(folder, path) === null);
  return isUsers || spec.peer?.isolation === 'visit' || megabytes > MAX_KEPT_MIB;
}

/** Returns whether the subject calls a user's file, or is a baseline that is called in the same way. */
export function isAdapterSubject({ path }: FoundSubject): boolean {
  return pathWithin(ADAPTERS, path) !== null;
}

/**
 * The name of each thread's worker in a pool. A worker stays on its CPU, so its heap stays on that NUMA node.
 *
 * @param moves - the case moves its threads between CPUs, so it must not share them with one that stays.
 */
export function workerNames({ spec }: FoundSubject, cpus: readonly (number | null)[], moves: boolean): string[] {
  const owner = spec.peer?.isolation === 'subject' ? spec.name : '';
  const counts = new Map<number | null, number>();
  return cpus.map((cpu) => {
    counts.set(cpu, (counts.get(cpu) ?? 0) + 1);
    return `${owner} ${moves} ${cpu} ${counts.get(cpu)}`;
  });
}
