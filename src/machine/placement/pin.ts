/** What `--pin` means: a policy, or the CPUs that a run may choose from. */
import { isCpuList, isPart, place } from '../placement.ts';
import type { Topology } from '../types.ts';

/** The default: where the OS does not report its topology, no CPU can be chosen. */
export function usualPin({ trust }: Pick<Topology, 'trust'>): string {
  return trust === 'unknown' ? 'none' : 'cores';
}

/** Does it say which CPUs there are to choose from, rather than which of them to take? */
export function isSelection(pin: string): boolean {
  return isCpuList(pin) || isPart(pin);
}

/** The machine as `--pin` leaves it: with a list of CPUs, a kind of core or a NUMA node, the others count as not allowed. */
export function restrict(topology: Topology, pin: string): Topology {
  if (!isSelection(pin)) return topology;
  const listed = new Set(place(topology, pin, topology.cpus.length).cpus);
  return { ...topology, cpus: topology.cpus.map((cpu) => ({ ...cpu, allowed: cpu.allowed && listed.has(cpu.id) })) };
}
