import { expect, test, vi } from 'vitest';
import { discover } from '../../src/kernel/registry.ts';
import { compilePlan } from '../../src/lab/measure/compile-plan.ts';
import { planControl, RoundTrip } from '../../src/lab/measure/round-trip.ts';
import { liveRead } from '../../src/machine/read.ts';
import { readTopology } from '../../src/machine/topology.ts';
import { syntheticTopology } from '../machine/synthetic-machine.ts';
import { TIMEOUT_MS } from '../timeout.ts';

const registry = await discover();

test('the control runs on two cores that the run may use, or not at all', () => {
  const cpusOf = (machine: Parameters<typeof syntheticTopology>[0]) =>
    planControl(registry, syntheticTopology(machine))?.cpus;
  expect(cpusOf({ coresPerL3: 4, threadsPerCore: 2 })).toEqual([0, 1]);
  expect(cpusOf({ coresPerL3: 4, allowed: '2-3' })).toEqual([2, 3]);
  expect(cpusOf({ coresPerL3: 4, allowed: '2' })).toBeUndefined();
});

test('a round trip takes some time, also after others; a closed control has none', async ({ skip }) => {
  const control = planControl(registry, readTopology(liveRead));
  if (control === undefined) {
    console.warn('The round trip is not measured: this process may use only one core.');
    return skip();
  }
  const progress = { step: () => {}, end: () => {} };
  const kernels = await compilePlan({ cells: [], control }, progress);
  const roundTrip = new RoundTrip(control, kernels.get(control.id) as WebAssembly.Module);
  // A visit has no value if the two threads did not run at the same time; a failed control never has one again.
  for (let visit = 0; visit < 2; visit++)
    expect(await vi.waitUntil(() => roundTrip.measure(), TIMEOUT_MS)).toBeGreaterThan(1);
  await roundTrip.close();
  expect(await roundTrip.measure()).toBeUndefined();
});
