/** What may explain why a machine differs from others: its conditions during the run first, then the machine itself. */
import type { LabResult } from '../../results/format/schema.ts';
import { cpuName } from '../shared/runs/machine-identity.ts';

/** Short texts by key. Machines of equal keys have the trait in common; the texts may hold figures. */
export type Traits = ReadonlyMap<string, string>;

export function traitsOf(record: LabResult): Traits {
  const { machine, config, cells, warnings } = record;
  const { topology, os, runtime } = machine;
  const isPinned = cells.some(({ placement }) => placement.pinned);
  const [nodeMajor] = runtime.node.split('.', 1);
  const processor = processorName(machine);
  const facts: readonly (readonly [name: string, value: string | number | null, text: string])[] = [
    ['pinned', String(isPinned), isPinned ? 'pinned threads' : 'threads not pinned'],
    ['effort', config.effort, `${config.effort} run`],
    ['rosetta', record.environment.rosetta ? 'yes' : null, 'Node.js under Rosetta'],
    ['turbo', record.environment.turbo === false ? 'off' : null, 'turbo off'],
    ['system', os.platform, `system: ${os.platform}`],
    ['virtual', os.virt ?? 'none', os.virt === null ? 'no virtual machine' : `virtual machine (${os.virt})`],
    ['processor', processor, `another processor, ${processor}`],
    ['cpus', topology.cpus, `${topology.cpus} CPUs`],
    ['node', nodeMajor, `Node.js ${nodeMajor}`],
  ];
  return new Map([
    ...warnings
      .filter(({ severity, code }) => severity === 'warn' && code !== 'machine/virtual')
      .map(({ code, message }) => [code, firstClause(message)] as const),
    ...facts.flatMap(([name, value, text]) => (value === null ? [] : [[`${name} ${value}`, text] as const])),
  ]);
}

/** Hypervisors give several generations one name, so the CPUID numbers belong to it. */
function processorName(machine: LabResult['machine']): string | null {
  const { model, family, modelId } = machine.cpu;
  if (model === null) return null;
  return family === null || modelId === null
    ? cpuName(machine)
    : `${cpuName(machine)} (family ${family}, model ${modelId})`;
}

/** `Steal time was 5 %: the hypervisor …` → `steal time was 5 %` */
function firstClause(message: string): string {
  const [clause] = message.split(/[:;,.](?:\s|$)/, 1);
  return clause.charAt(0).toLowerCase() + clause.slice(1);
}
