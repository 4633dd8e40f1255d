import { expect, test } from 'vitest';
import { findLabs } from '../../src/lab/find.ts';
import { memoryNeeds } from '../../src/lab/plan/memory-need.ts';
import type { LabSpec } from '../../src/lab/spec.ts';
import { freeMemory } from '../../src/machine/doctor/memory.ts';
import { maxCaseWorkers, WORKER_MIB } from '../../src/machine/threads/worker-memory.ts';
import { registry } from '../labs/invented-runs.ts';
import { examination } from '../machine/doctor-examination.ts';
import { syntheticTopology } from '../machine/synthetic-machine.ts';

const found = await findLabs();
const labs = ['locks', 'numa'].map((name) => found.get(name) as LabSpec);
const small = syntheticTopology({ coresPerL3: 2 });
const large = syntheticTopology({ packages: 2, l3PerNode: 8, coresPerL3: 8, threadsPerCore: 2 });

test('the need grows with parked workers, with the CPUs and with the L3 cache', () => {
  const need = (topology = small, limits = {}) =>
    memoryNeeds(labs, registry, topology, { maxParked: 0, ...limits }).default;
  expect(need(small, { maxParked: 100 }).megabytes).toBeGreaterThan(need().megabytes);
  expect(need(large).lab).toBe('locks');
  expect(need(large).megabytes).toBeGreaterThan(256 * WORKER_MIB);
  expect(need(small, { l3MB: 300 }).lab).toBe('numa');
  expect(need(small, { l3MB: 300 }).megabytes).toBeGreaterThan(1024);
});

test('the workers of a large machine fit into a container of 2 GiB', () => {
  const maxWorkers = maxCaseWorkers(2 ** 31, () => undefined);
  const needs = memoryNeeds(labs.slice(0, 1), registry, large, { maxWorkers, maxParked: maxWorkers });
  expect(needs.thorough.megabytes).toBeLessThan(2048);
});

test.for([
  [8192, 'fine', '4096 MB of memory is available; a thorough lab:numa needs 2000 MB.'],
  [1024, 'note', '1024 MB of memory is available; a thorough lab:numa needs 2000 MB.'],
  [512, 'disturbs', 'Only 512 MB of memory is available; lab:locks needs 900 MB.'],
] as const)('doctor states the need with a limit of %i MB', ([memoryLimitMB, verdict, sentence]) => {
  const what = 'free memory (the labs need up to 900 MB)';
  expect(freeMemory(examination({ seen: { memoryLimitMB } }))).toMatchObject({ verdict, sentence, what });
});
