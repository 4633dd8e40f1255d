import { koffiCure } from '../koffi.ts';
import type { Environment, MachineInfo, MachineWarning } from '../types.ts';

/** Other programs that use more of the CPUs show up in results; an idle desktop stays below. */
export const NOTABLE_LOAD_PCT = 10;
const STEAL_PCT = 1;

/** Warnings about the machine and its condition, in a fixed order. */
export function machineWarnings(machine: MachineInfo, environment: Environment): MachineWarning[] {
  const { governor, turbo, power, lowPowerMode = null, otherLoadPct = null, after } = environment;
  const { cpus, cgroupCpuMax } = machine.allowed;
  return [
    governorWarning(governor),
    virtualWarning(machine.os.virt, machine.topology.trust),
    turboWarning(turbo),
    batteryWarning(power),
    lowPowerWarning(lowPowerMode),
    loadWarning(otherLoadPct),
    stealWarning(after.stealPct),
    quotaWarning(cgroupCpuMax, cpus),
  ].filter((warning) => warning !== null);
}

/** What Windows or macOS did not report or grant. Each argument is `null`, or the reason as a sentence. */
export function systemWarnings(topologyFailure: string | null, speedFailure: string | null): MachineWarning[] {
  return [topologyWarning(topologyFailure), fullSpeedWarning(speedFailure)].filter((warning) => warning !== null);
}

function topologyWarning(reason: string | null): MachineWarning | null {
  if (reason === null) return null;
  return {
    code: 'machine/topology',
    severity: 'warn',
    message: `The topology could not be read, so threads are not placed by cores and caches: ${reason}`,
    evidence: { reason },
    cure: koffiCure(reason),
  };
}

export function fullSpeedWarning(reason: string | null): MachineWarning | null {
  if (reason === null) return null;
  return {
    code: 'machine/power-saving',
    severity: 'warn',
    message: `The system's power saving could not be turned off, so it may slow down threads or lengthen timed waits: ${reason}`,
    evidence: { reason },
    cure: koffiCure(reason),
  };
}

/** Each rule takes the value read (`null`: unknown) and returns its warning, or `null` if all is well. */
export function governorWarning(governor: string | null): MachineWarning | null {
  if (governor === null || governor === 'performance') return null;
  return {
    code: 'machine/governor',
    severity: 'warn',
    message: `The frequency governor is ${governor}: clocks follow the load, so short trials run slower.`,
    evidence: { governor },
    cure: 'sudo cpupower frequency-set -g performance',
  };
}

export function virtualWarning(virt: string | null, trust: MachineInfo['topology']['trust']): MachineWarning | null {
  if (virt === null) return null;
  return {
    code: 'machine/virtual',
    severity: 'warn',
    message:
      'This is a virtual machine: the hypervisor may hide the real topology, and other guests may disturb measurements.',
    evidence: { virt, trust },
    cure: null,
  };
}

export function turboWarning(turbo: boolean | null): MachineWarning | null {
  if (turbo !== true) return null;
  return {
    code: 'machine/turbo',
    severity: 'info',
    message: 'Turbo is on: clocks drop as more cores are busy, so algorithms appear to scale worse than they do.',
    evidence: { turbo },
    cure: 'echo 0 | sudo tee /sys/devices/system/cpu/cpufreq/boost (intel_pstate: 1 to no_turbo)',
  };
}

export function batteryWarning(power: Environment['power']): MachineWarning | null {
  if (power !== 'battery') return null;
  return {
    code: 'machine/battery',
    severity: 'warn',
    message: 'The machine is on battery power, which limits its clocks.',
    evidence: { power },
    cure: 'Plug it in.',
  };
}

export function lowPowerWarning(lowPowerMode: boolean | null): MachineWarning | null {
  if (!lowPowerMode) return null;
  return {
    code: 'machine/low-power-mode',
    severity: 'warn',
    message: 'The machine is in Low Power Mode, which limits its clocks.',
    evidence: { lowPowerMode },
    cure: 'sudo pmset -a lowpowermode 0',
  };
}

export function loadWarning(otherLoadPct: number | null): MachineWarning | null {
  if (otherLoadPct === null || otherLoadPct <= NOTABLE_LOAD_PCT) return null;
  return {
    code: 'noise/load',
    severity: 'warn',
    message: `Other programs used ${otherLoadPct} % of the CPUs.`,
    evidence: { otherLoadPct },
    cure: 'Stop them, or repeat the run later.',
  };
}

export function stealWarning(stealPct: number | null): MachineWarning | null {
  if (stealPct === null || stealPct <= STEAL_PCT) return null;
  return {
    code: 'noise/steal',
    severity: 'warn',
    message: `Steal time was ${stealPct} %: the hypervisor ran other guests on this machine's CPUs.`,
    evidence: { stealPct },
    cure: 'Repeat at a quieter time, or on dedicated hardware.',
  };
}

/** @param allowed the CPUs that the process may use, as a list. */
export function quotaWarning(cgroupCpuMax: number | null, allowed: string): MachineWarning | null {
  if (cgroupCpuMax === null) return null;
  return {
    code: 'machine/quota',
    severity: 'warn',
    message: `A quota limits this process to the CPU time of ${cgroupCpuMax} CPUs; when it is used up, all threads stop until the next period.`,
    evidence: { cgroupCpuMax, allowed },
    cure: 'Remove the CPU limit (containers: --cpus).',
  };
}
