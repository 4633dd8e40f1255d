import { expect, onTestFinished, test } from 'vitest';
import { discover } from '../../../src/kernel/registry.ts';
import { OpenCell } from '../../../src/lab/harness/cell.ts';
import { canPin } from '../../../src/machine/affinity.ts';
import { ALLOWED_CPUS } from '../../allowed-cpus.ts';
import { TIMEOUT_MS } from '../../timeout.ts';

test('a producer and a consumer each run on the CPU of their rank', async ({ skip }) => {
  skip(!canPin() || ALLOWED_CPUS.length < 2, 'This process cannot pin threads to two CPUs.');
  const registry = await discover();
  const subject = registry.subjects.find(({ spec }) => spec.name === 'spsc-cached')!;
  const scenario = registry.scenario('ring', 'throughput');
  const params = Object.fromEntries(Object.entries(scenario.spec.params).map(([name, param]) => [name, param.default]));
  const cpus = [ALLOWED_CPUS[1], ALLOWED_CPUS[0]];
  const cell = new OpenCell({ subject, scenario, params, cpus, kernel: null }, TIMEOUT_MS);
  onTestFinished(async () => void (await cell.close()));

  const threads = await cell.trial(1);
  expect(threads.map(({ times }) => Number(times.cpu))).toEqual(cpus);
  expect(await cell.report()).toMatchObject([{ verified: true }, { verified: true }]);
});
