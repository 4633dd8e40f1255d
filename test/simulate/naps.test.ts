import { expect, test } from 'vitest';
import { discover } from '../../src/kernel/registry.ts';
import { SimulatedCell } from '../../src/simulate/cell.ts';
import { simulatedMachine } from '../../src/simulate/machine.ts';

const registry = await discover();

test('a simulated spinner with a CPU of its own never sleeps, as on a real machine', async () => {
  const subject = registry.ofKind('eventcount').find(({ spec }) => spec.name === 'pause')!;
  const scenario = registry.scenario('eventcount', 'wake-up');
  const setup = { subject, scenario, params: { gapUs: 1000, waiters: 1 }, cpus: [0, 2], kernel: null };
  const [, waiter] = await new SimulatedCell(setup, simulatedMachine('laptop'), 1).trial(2);
  expect(waiter.items).toBeGreaterThan(0);
  expect(Number(waiter.times.voluntarySwitches)).toBe(0);
});
