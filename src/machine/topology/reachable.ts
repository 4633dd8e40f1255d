import type { Read } from '../read.ts';
import type { Topology } from '../types.ts';
import { readCpuset } from './allowed.ts';
import { orDoubt } from './doubts.ts';

export type Environment = Readonly<Record<string, string | undefined>>;

/** Set in the jobs of Slurm, PBS and LSF. */
const BATCH_JOBS = ['SLURM_JOB_ID', 'PBS_JOBID', 'LSB_JOBID'];

/** CPUs that `taskset` may give: not those outside the cgroup's set, nor those that a batch system gave to others. */
export function reachableCpus({ cpus }: Topology, read: Read, env: Environment): number[] {
  if (BATCH_JOBS.some((name) => env[name])) return cpus.filter(({ allowed }) => allowed).map(({ id }) => id);
  const inGroup = orDoubt(() => readCpuset(read).cpus, 'CPUs of the cgroup', []);
  return cpus.filter(({ id, online }) => online && (inGroup?.includes(id) ?? true)).map(({ id }) => id);
}
