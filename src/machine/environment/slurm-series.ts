import { saltedId } from './salted-id.ts';

/**
 * The id that the tasks of a Slurm array share; `undefined`: there is no array. Each cluster numbers them from 1, and many
 * clusters have the same name.
 */
export function slurmSeries(env: NodeJS.ProcessEnv): string | undefined {
  const { SLURM_ARRAY_JOB_ID: job, SLURM_CLUSTER_NAME: cluster, SLURM_SUBMIT_HOST: host } = env;
  return job && saltedId('series', `${cluster} ${host} ${job}`);
}
