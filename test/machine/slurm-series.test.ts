import { expect, test } from 'vitest';
import { slurmSeries } from '../../src/machine/environment/slurm-series.ts';

test('the tasks of an array are a series, and arrays of one number in two clusters are two', () => {
  const task = {
    SLURM_ARRAY_JOB_ID: '7',
    SLURM_ARRAY_TASK_ID: '1',
    SLURM_CLUSTER_NAME: 'cluster',
    SLURM_SUBMIT_HOST: 'one',
  };
  const series = slurmSeries(task);
  expect(series).toMatch(/^[0-9a-f]{12}$/);
  expect(slurmSeries({ ...task, SLURM_ARRAY_TASK_ID: '2' })).toBe(series);
  expect(slurmSeries({ ...task, SLURM_SUBMIT_HOST: 'other' })).not.toBe(series);
  expect(slurmSeries({ SLURM_JOB_ID: '7' })).toBeUndefined();
});
