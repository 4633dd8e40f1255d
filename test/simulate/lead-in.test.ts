/** What threads do before their operations count must not enter the values per operation. */
import { expect, test } from 'vitest';
import type { Kind, Params } from '../../src/contract.ts';
import { discover } from '../../src/kernel/registry.ts';
import { measured } from '../../src/lab/measured.ts';
import { SimulatedCell } from '../../src/simulate/cell.ts';
import { simulatedMachine } from '../../src/simulate/machine.ts';

const registry = await discover();

async function simulate(kind: Kind, name: string, scenarioName: string, asked: Params) {
  const subject = registry.ofKind(kind).find(({ spec }) => spec.name === name)!;
  const scenario = registry.scenario(kind, scenarioName);
  const defaults = Object.entries(scenario.spec.params).map(([param, spec]) => [param, spec.default]);
  const params = { ...Object.fromEntries(defaults), ...asked };
  const setup = { subject, scenario, params, cpus: [0, 1], kernel: null };
  const cell = new SimulatedCell(setup, simulatedMachine('xeon-2s'), 1);
  return { ...measured(await cell.trial(1), 0, 0), lines: cell.lines() };
}

test('a compare-and-swap handoff takes one transfer', async () => {
  const { ops, lines } = await simulate('signal', 'cas-one-line', 'ping-pong', {});
  expect(lines[0].transfers / ops).toBeCloseTo(1, 1);
});

test('the thread that computes the expected result first has no more CPU time than the trial lasts', async () => {
  const { threads, durationNs } = await simulate('dispatch', 'shared-index', 'mandelbrot', { threads: 2, rows: 64 });
  for (const { times } of threads) expect(Number(times.cpuNs) / durationNs).toBeCloseTo(1, 1);
});
