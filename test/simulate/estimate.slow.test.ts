/** The duration of a simulated run. The clock ticks once per reading, which a trial takes every 2,000 events. */
import { expect, test } from 'vitest';
import { discover } from '../../src/kernel/registry.ts';
import { findLabs } from '../../src/lab/find.ts';
import { type PlannedCell, planRun } from '../../src/lab/plan/plan.ts';
import { SETTLING_TRIALS } from '../../src/results/values/settled.ts';
import { SimulatedCell } from '../../src/simulate/cell.ts';
import { estimateCells } from '../../src/simulate/estimate.ts';
import { simulatedHost } from '../../src/simulate/host.ts';
import { simulatedMachine } from '../../src/simulate/machine.ts';

const [registry, labs] = await Promise.all([discover(), findLabs()]);
const machine = simulatedMachine('node:2 core:4');
const SILENT = { step() {}, end() {} };

function planned(lab: string, subject: string, threads: number) {
  const plan = planRun(labs.get(lab)!, registry, machine.topology, {
    ...{ effort: 'quick', subjects: [subject], backends: ['wasm'], isSimulated: true, threads: [threads] },
    ...{ pin: 'cores', capacitySlots: 1024 },
  });
  const cell = plan.cells.find((one) => one.threads === threads)!;
  return { cell, settings: simulatedHost(machine, 1).settings('quick', plan) };
}

async function ticksOf(cell: PlannedCell, trialMs: number): Promise<number> {
  let ticks = 0;
  const open = new SimulatedCell({ ...cell, cpus: cell.placement.cpus, kernel: null }, machine, 2);
  await open.trial(trialMs, () => ++ticks < 0);
  return ticks;
}

test.for([
  ['counters', 'striped', 8],
  ['locks', 'ticket', 8],
] as const)(
  '%s, %s with %i threads: pilots of a part of a trial predict all blocks',
  async ([lab, subject, threads]) => {
    const { cell, settings } = planned(lab, subject, threads);
    const longer = { ...settings, trialMs: 2 };
    let ticks = 0;
    const costs = await estimateCells([cell], machine, longer, SILENT, () => 2 * ticks++);
    const trialTicks = await ticksOf(cell, longer.trialMs);
    expect(ticks).toBeLessThan(trialTicks);
    const ratio = costs.get(cell)! / (2 * trialTicks * SETTLING_TRIALS);
    expect(ratio).toBeGreaterThan(0.9);
    expect(ratio).toBeLessThan(1.1);
  },
);

test('a case that fails is left for the run to report, and counts as one visit', async () => {
  const { cell, settings } = planned('locks', 'ticket', 2);
  const init = () => {
    throw new Error('broken');
  };
  const broken = { ...cell, scenario: { ...cell.scenario, spec: { ...cell.scenario.spec, init } } };
  let ticks = 0;
  expect(await estimateCells([broken], machine, settings, SILENT, () => ticks++)).toEqual(new Map([[broken, 1]]));
});
