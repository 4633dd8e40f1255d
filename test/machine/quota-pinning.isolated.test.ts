import { expect, test, vi } from 'vitest';
import { readQuota } from '../../src/library/cgroups/quota.ts';
import { chooseCpus } from '../../src/machine.ts';

vi.mock('../../src/library/cgroups/quota.ts', () => ({ readQuota: vi.fn() }));

test.for([0.5, 1.5, 10_000, null])('under a quota of %s CPUs, only the option limits the CPUs', (quota, { skip }) => {
  vi.mocked(readQuota).mockReturnValue(quota);
  const { cpus, reason } = chooseCpus('cores');
  skip(reason !== null || cpus.length < 2, 'needs two CPUs to pin to');
  expect(chooseCpus('cores', 'quota').cpus).toEqual(quota !== null && quota < 2 ? cpus.slice(0, 1) : cpus);
});
