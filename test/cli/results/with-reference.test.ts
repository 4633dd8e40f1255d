import { expect, test } from 'vitest';
import { describeReferences } from '../../../src/cli/results/with-reference.ts';
import { recordedRun } from '../../results/recorded-runs.ts';

test.for([
  ['0-1', ', 2 virtual CPUs, measured'],
  ['1', ', 1 of 2 virtual CPUs, measured'],
])('a bundled machine whose run could use the CPUs %s ends with "%s"', ([cpus, ending]) => {
  const run = recordedRun('latency');
  const record = { ...run, machine: { ...run.machine, allowed: { ...run.machine.allowed, cpus } } };
  expect(describeReferences([{ path: '', sha256: '', record }])[0]).toContain(ending);
});
