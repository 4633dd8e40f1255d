import { discover } from '../../src/kernel/registry.ts';
import { measured } from '../../src/lab/measure/measured.ts';
import { SimulatedCell } from '../../src/simulate/cell.ts';
import { countsOf } from '../../src/simulate/check/counts.ts';
import { simulatedMachine } from '../../src/simulate/machine.ts';

const registry = await discover();

/** Simulates a benchmark loop such as `lock.contended` briefly, with a core for each thread. */
export async function simulateLoop(loop: string, name: string, wanted = {}, machine = simulatedMachine('laptop')) {
  const [kind, scenarioName] = loop.split('.') as [Parameters<typeof registry.ofKind>[0], string];
  const subject = registry.ofKind(kind).find(({ spec }) => spec.name === name)!;
  const scenario = registry.scenario(kind, scenarioName);
  const declared = Object.entries({ ...scenario.spec.params, ...subject.spec.tunables });
  const params = { ...Object.fromEntries(declared.map(([param, spec]) => [param, spec.default])), ...wanted };
  const cores = machine.topology.cpus.filter(({ smtRank }) => smtRank === 0);
  const cpus = scenario.spec.roles(params).map((_, rank) => cores[rank].id);
  const perThread = await new SimulatedCell({ subject, scenario, params, cpus, kernel: null }, machine, 1).trial(0.1);
  const { durationNs, ops } = measured(perThread, 0, 0);
  return { ns: durationNs / ops, failedAttempts: countsOf([{ ops, perThread }]).failedAttempts };
}
