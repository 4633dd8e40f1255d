/** Which runs are of one machine, and what it is called. */

import { counted } from '../../../io/counted.ts';
import { machineKey, processorKey, withoutTopology } from '../../../results/format/machine-key.ts';
import type { LabResult } from '../../../results/format/schema.ts';

type Machine = LabResult['machine'];

/** Equal for the runs of one machine. Labels tell apart machines that were cloned from one image and so share an id. */
export function machineIdentity(machine: Machine): string {
  const { label, memory } = machine;
  return JSON.stringify([machineKey(machine) ?? [hostKey(machine), memory.totalMB], label]);
}

/** As `machineIdentity`, whatever the label. */
export function hostKey(machine: Machine): string {
  const { os, profile, cpu } = machine;
  return machineKey(machine) ?? `${os.platform === 'linux' ? profile : withoutTopology(profile)} ${processorKey(cpu)}`;
}

/** Whether the processors, topologies and ids are equal, also if none has an id. Labels do not matter. */
export function isOneHost(machines: readonly Machine[]): boolean {
  return new Set(machines.map(hostKey)).size === 1;
}

/** Whether the processors and topologies are equal. */
export function haveEqualHardware(machines: readonly Machine[]): boolean {
  return isOneHost(machines.map((machine) => ({ ...machine, id: null })));
}

/** The label, else the CPU's name. */
export function machineName(machine: Machine): string {
  return machine.label ?? cpuName(machine);
}

export function cpuName({ cpu, os }: Machine): string {
  return shortModel(cpu.model ?? cpu.vendor ?? os.platform);
}

/** Returns the name of each machine's CPU. Different processors with one name also get their CPUID family or model. */
export function distinctCpuNames(machines: readonly Machine[]): string[] {
  const namesakes = Map.groupBy(machines, cpuName);
  return machines.map((machine) => {
    const cpus = (namesakes.get(cpuName(machine)) ?? []).map(({ cpu }) => cpu);
    const { family, modelId } = machine.cpu;
    // A model number means something only within its family.
    const hasOtherModel = cpus.some((other) => other.family === family && other.modelId !== modelId);
    const hasOtherFamily = cpus.some((other) => other.family !== family);
    const parts = [
      cpuName(machine),
      family !== null && (hasOtherFamily || hasOtherModel) && `family ${family}`,
      modelId !== null && hasOtherModel && `model ${modelId}`,
    ];
    return parts.filter(Boolean).join(' ');
  });
}

/** `AMD EPYC, 2 sockets, 44 cores, 88 CPUs, virtualized (kvm)`; without the model where the name has it. */
export function machineSummary(machine: Machine, name: string, model: string): string {
  const {
    topology: { packages, cores, cpus },
    os,
  } = machine;
  return [
    !name.includes(model) && model,
    packages !== null && packages > 1 && counted(packages, 'socket'),
    cores !== null && counted(cores, 'core'),
    cores !== cpus && counted(cpus, 'CPU'),
    os.virt !== null && `virtualized (${os.virt})`,
  ]
    .filter(Boolean)
    .join(', ');
}

/** `Intel(R) Xeon(R) CPU E5-2695 v4 @ 2.10GHz` → `Intel Xeon E5-2695 v4`; `Simulated: laptop, 4 cores` → `Simulated laptop` */
function shortModel(model: string): string {
  const short = model
    .replace(/^Simulated: (.+?)(?:,.*| with .*)?$/, 'Simulated $1')
    .replaceAll(/\((?:R|TM)\)| CPU\b| Processor\b| \d+-Core\b| @ .*| with Radeon.*/gi, '');
  return short.replaceAll(/\s+/g, ' ').trim() || model;
}
