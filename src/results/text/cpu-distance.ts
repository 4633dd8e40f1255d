/** What a report calls the distance between two CPUs. */
import * as machine from '../../machine/distance.ts';
import type { CpuPlace } from '../values/cpu-order.ts';

export const DISTANCE_NAMES: Readonly<Record<machine.Distance, string>> = {
  'same-cpu': 'same CPU',
  'smt-siblings': 'SMT siblings',
  'same-l2': 'same L2',
  'same-cluster': 'same cluster',
  'same-l3': 'same L3',
  'same-node': 'same node',
  'same-package': 'same package',
  'other-package': 'other package',
};

/** All names, nearest first. */
export const DISTANCES: readonly string[] = machine.DISTANCES.map((distance) => DISTANCE_NAMES[distance]);

/** `null`: the place of one of them is not known, or nothing is told that they share or do not. */
export function distanceOf(a: CpuPlace | undefined, b: CpuPlace | undefined): string | null {
  // A record's absent levels may be typed as undefined, too.
  const distance = a && b && machine.distanceOf(a as machine.Located, b as machine.Located);
  return distance === undefined ? null : DISTANCE_NAMES[distance];
}

/**
 * What a screen calls a pair of CPUs: the nearest cache that they share, or else the boundary between them. On a hybrid
 * machine it also names any efficiency core.
 *
 * @param kinds - how many kinds of core the machine has; the fastest has the highest number.
 */
export function pairName(a: CpuPlace | undefined, b: CpuPlace | undefined, kinds: number): string | null {
  const distance = a && b && machine.distanceOf(a as machine.Located, b as machine.Located);
  if (a === undefined || b === undefined || distance === undefined) return null;
  const efficient = [a, b].filter(({ kind }) => kind !== undefined && kind < kinds - 1).length;
  if (efficient === 1) return 'P-core and E-core';
  const boundaries: Partial<Record<machine.Distance, string>> = {
    ...(a.l3 !== undefined && { 'same-node': 'another L3' }),
    'same-package': 'another NUMA node',
    'other-package': 'another socket',
  };
  const name = boundaries[distance] ?? DISTANCE_NAMES[distance];
  return efficient === 2 ? `E-cores, ${name}` : name;
}

/** A guest is told that its CPUs share an L3 cache wherever the host runs them, so only the measured round trip is stated. */
export function shownDistance(name: string | null, { trust }: { readonly trust: string }): string | null {
  return trust === 'virtual' && name === DISTANCE_NAMES['same-l3'] ? 'two cores' : name;
}
