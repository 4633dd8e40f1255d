/** lab:latency on large simulated machines. */
import { expect, test } from 'vitest';
import { discover } from '../../src/kernel/registry.ts';
import { findLabs } from '../../src/lab/find.ts';
import { planLab, type RunRequest } from '../../src/lab/measure/measure.ts';
import { measured } from '../../src/lab/measure/measured.ts';
import { Tour } from '../../src/lab/measure/tour.ts';
import { STOP_MS } from '../../src/lab/plan/settings.ts';
import { distance, pairsByDistance, usablePlaces } from '../../src/machine/distance.ts';
import { SimulatedCell } from '../../src/simulate/cell.ts';
import { simulatedHost } from '../../src/simulate/host.ts';
import { presetNames, simulatedMachine } from '../../src/simulate/machine.ts';
import { createRandom } from '../../src/stats/random.ts';

const [registry, labs] = await Promise.all([discover(), findLabs()]);

function quickRun(lab: string, name: string) {
  const machine = simulatedMachine(name);
  const choice = {
    ...{ effort: 'quick', subjects: null, backends: ['wasm'], isSimulated: true, threads: null },
    ...{ pin: 'cores', capacitySlots: 1024 },
  };
  const request = { choice, registry, host: simulatedHost(machine, 1), seed: 1, runs: 1, budgetS: null, label: null };
  const { plan, settings } = planLab(labs.get(lab)!, request as unknown as RunRequest);
  return { machine, plan, settings, cell: plan.cells.find(({ tour }) => tour)! };
}

test.for([...presetNames(), 'package:16 l3:2 core:8 pu:2'])(
  'a quick tour of %s visits all pairs of a few CPUs, at every distance',
  (name) => {
    const { machine, plan, settings, cell } = quickRun('latency', name);
    const tour = new Tour(cell.tour!, createRandom(1), plan.places);
    const passes = Array.from({ length: settings.blocks }, () => tour.next(settings.pairsPerTrial!));
    const visited = [...new Set(passes.flat())].map(({ cpus }) => cpus);
    const cpus = new Set(visited.flat()).size;
    expect(cpus).toBeLessThanOrEqual(28);
    expect(visited).toHaveLength((cpus * (cpus - 1)) / 2);
    expect(new Set(visited.map(([a, b]) => distance(machine.topology, a, b)))).toEqual(
      new Set(pairsByDistance(usablePlaces(machine.topology)).map((one) => one.distance)),
    );
  },
);

test('a short stop agrees with a whole trial at every distance', async () => {
  const { machine, plan, cell } = quickRun('latency', 'epyc-2s');
  for (const { example: cpus } of pairsByDistance(plan.places)) {
    const open = new SimulatedCell({ ...cell, cpus, kernel: null }, machine, 1);
    const trial = measured(await open.trial(1), 0, 0);
    const stop = measured(await open.move(cpus, STOP_MS), 0, 0);
    expect(stop.durationNs).toBeLessThan(100_000);
    expect(stop.durationNs / stop.ops / (trial.durationNs / trial.ops)).toBeCloseTo(1, 1);
  }
});

test('a lab that runs only in JavaScript says so in one sentence', () => {
  expect(() => quickRun('tail', 'laptop')).toThrow(
    /^The lab tail cannot be simulated, since it runs only in JavaScript: run it without --machine\.$/,
  );
});
