import { counted } from '../../io/counted.ts';
import { allowedCpuCount, type MachineCpus } from '../values/usable-cpus.ts';

/** `8 CPUs`, or `2 of 8 CPUs` under taskset or in a cpuset. */
export function cpuCountText(machine: MachineCpus, noun = 'CPU'): string {
  const [allowed, all] = [allowedCpuCount(machine), machine.topology.cpus];
  return `${allowed < all ? `${allowed} of ` : ''}${counted(all, noun)}`;
}
