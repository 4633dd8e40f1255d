/**
 * The CPUs whose pairs a simulated tour visits. In the model, pairs at one distance cost the same, so all pairs of some
 * CPUs show as much as all pairs of the machine, and make a heat map without gaps.
 */
import { DISTANCES, pairsByDistance, usablePlaces } from '../../machine/distance.ts';
import { compactOrder } from '../../machine/placement/placement-order.ts';
import type { Topology } from '../../machine/types.ts';
import type { Effort } from '../spec.ts';

/** Each pair takes the host 1 to 2 ms. */
const SAMPLED_CPUS: Readonly<Record<Effort, number>> = { quick: 24, default: 96, thorough: 256 };
/** Neighbours in the topology that are taken together: two cores with SMT. */
const GROUP_CPUS = 4;

/** The most pairs in a sample, with two more CPUs for each distance that its groups lack. */
export function maxSampledPairs(effort: Effort): number {
  const cpus = SAMPLED_CPUS[effort] + 2 * DISTANCES.length;
  return (cpus * (cpus - 1)) / 2;
}

/** Allows only evenly spaced groups of neighbours, and a pair for each distance that they lack. */
export function withSampledCpus(topology: Topology, effort: Effort): Topology {
  const places = usablePlaces(topology);
  if (places.length <= SAMPLED_CPUS[effort]) return topology;
  const order = compactOrder(topology.cpus.filter(({ allowed }) => allowed)).map(({ id }) => id);
  const groups = SAMPLED_CPUS[effort] / GROUP_CPUS;
  const spaced = Array.from({ length: groups }, (_, group) => {
    const first = GROUP_CPUS * Math.floor((group * order.length) / groups / GROUP_CPUS);
    return order.slice(first, first + GROUP_CPUS);
  }).flat();
  const covered = pairsByDistance(places.filter(({ cpu }) => spaced.includes(cpu))).map(({ distance }) => distance);
  const missing = pairsByDistance(places).filter(({ distance }) => !covered.includes(distance));
  const sampled = new Set([...spaced, ...missing.flatMap(({ example }) => example)]);
  return { ...topology, cpus: topology.cpus.map((cpu) => ({ ...cpu, allowed: sampled.has(cpu.id) })) };
}
