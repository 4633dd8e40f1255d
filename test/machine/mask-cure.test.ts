import { expect, onTestFinished, test, vi } from 'vitest';
import { maskCure } from '../../src/machine/placement/mask-cure.ts';
import { place } from '../../src/machine/placement.ts';
import type { Topology } from '../../src/machine/types.ts';
import { ALLOWED_CPUS } from '../allowed-cpus.ts';

function liveMachine(ids: readonly number[], allowed: readonly number[]): Topology {
  const cpus = ids.map((id, core) => ({
    id,
    online: true,
    allowed: allowed.includes(id),
    isolated: false,
    core,
    smtRank: 0,
  }));
  return { cpus, numa: [], kinds: [], nohzFull: [], source: 'sysfs', trust: 'bare', doubts: [] };
}

const CONTAINER: Record<string, string> = {
  '/proc/mounts': 'cgroup2 /sys/fs/cgroup cgroup2 rw 0 0\n',
  '/proc/self/cgroup': '0::/\n',
  '/sys/fs/cgroup/cgroup.controllers': 'cpuset\n',
  '/sys/fs/cgroup/cpuset.cpus.effective': '0-2\n',
};

test.for([
  ['a mask', 3, {}, {}, 'taskset -c 0-3'],
  ['a mask inside a container', 2, CONTAINER, {}, 'taskset -c 0-2'],
  ['a container', 3, CONTAINER, {}, 'container'],
  ['a batch job', 3, {}, { SLURM_JOB_ID: '7' }, 'batch job'],
] as const)('a CPU that %s excludes', ([, cpu, files, env, advice]) => {
  const read = (path: string) => (files as Record<string, string>)[path];
  expect(maskCure(liveMachine([0, 1, 2, 3], [0, 1]), [cpu], 'choose others', read, env)).toContain(advice);
});

test('a placement gives that advice only for a CPU that exists', () => {
  for (const name of ['SLURM_JOB_ID', 'PBS_JOBID', 'LSB_JOBID']) vi.stubEnv(name, '');
  onTestFinished(() => void vi.unstubAllEnvs());
  const machine = liveMachine([ALLOWED_CPUS[0], 9998], [9998]);
  expect(() => place(machine, String(ALLOWED_CPUS[0]), 1)).toThrow('taskset -c');
  expect(() => place(machine, '9999', 1)).toThrow(/does not exist: choose others/);
});
