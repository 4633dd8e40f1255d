import { compactOrder } from './placement/placement-order.ts';
import type { Cpu, CpuPlace, Topology } from './types.ts';

/**
 * How far apart two CPUs are, nearest first: the innermost level that they share. A level that the machine lacks or
 * does not report never occurs; its pairs count at the next level that they share.
 */
export const DISTANCES = [
  'same-cpu',
  'smt-siblings',
  'same-l2',
  'same-cluster',
  'same-l3',
  'same-node',
  'same-package',
  'other-package',
] as const;

export type Distance = (typeof DISTANCES)[number];

/** A CPU and what is known of its place: a `CpuPlace` of a result file, or part of one. */
export type Located = Pick<CpuPlace, 'cpu'> & Partial<Omit<CpuPlace, 'cpu'>>;

/** The pairs of CPUs at one distance. */
export interface DistancePairs {
  readonly distance: Distance;
  /** Unordered pairs of different CPUs; at least 1. */
  readonly pairs: number;
  /** The first pair in compact order. */
  readonly example: readonly [number, number];
}

/** The group of a place at a level; `undefined`: unknown. */
type GroupOf = (place: Located) => number | string | undefined;

const LEVELS: readonly (readonly [Distance, GroupOf])[] = [
  ['smt-siblings', (place) => place.core],
  ['same-l2', (place) => place.l2],
  ['same-cluster', (place) => place.cluster],
  ['same-l3', (place) => place.l3],
  // A node may span packages if some have no memory of their own; its CPUs in different packages are still far apart.
  ['same-node', ({ numa, package: inPackage }) => (numa === undefined ? undefined : `${numa} in ${inPackage}`)],
  ['same-package', (place) => place.package],
];

/** The distance of two CPUs by number; `undefined` if it is unknown or a CPU is offline or does not exist. */
export function distance(topology: Topology, a: number, b: number): Distance | undefined {
  const [x, y] = [a, b].map((id) => topology.cpus.find((cpu) => cpu.id === id && cpu.online));
  return x && y && distanceOf(placeOf(x, topology), placeOf(y, topology));
}

/** The distance of two places; `undefined` if they share no known level and a package is unknown. */
export function distanceOf(a: Located, b: Located): Distance | undefined {
  if (a.cpu === b.cpu) return 'same-cpu';
  const nearest = LEVELS.find(([, groupOf]) => groupOf(a) !== undefined && groupOf(a) === groupOf(b));
  if (nearest) return nearest[0];
  return a.package !== undefined && b.package !== undefined ? 'other-package' : undefined;
}

/** The places of the CPUs that this process may use, ascending. */
export function usablePlaces(topology: Topology): CpuPlace[] {
  return topology.cpus.filter((cpu) => cpu.allowed).map((cpu) => placeOf(cpu, topology));
}

/**
 * The distances that occur between different CPUs, nearest first. Pairs at an unknown distance are left out.
 *
 * Counts groups instead of visiting each pair: 1,024 CPUs have 523,776 pairs. Levels need not nest (an L3 cache may
 * span nodes), so the count uses inclusion and exclusion over the levels.
 */
export function pairsByDistance(places: readonly Located[]): DistancePairs[] {
  const order = inCompactOrder(places);
  const packaged = order.filter((place) => place.package !== undefined);
  const levels = LEVELS.map(([, groupOf]) => groupOf);
  const counts: [Distance, GroupOf, number][] = [
    ...LEVELS.map(([name, groupOf], i): [Distance, GroupOf, number] => [
      name,
      groupOf,
      pairsSharing(order, [groupOf], levels.slice(0, i)),
    ]),
    ['other-package', anywhere, pairsSharing(packaged, [], levels)],
  ];
  return counts
    .filter(([, , pairs]) => pairs > 0)
    .map(([name, groupOf, pairs]) => ({ distance: name, pairs, example: firstPair(order, name, groupOf) }));
}

const anywhere: GroupOf = () => 0;

/**
 * Pairs that share every level of `all` and no level of `none`: those that share `all`, minus those that also share the
 * first of `none`.
 */
function pairsSharing(places: readonly Located[], all: readonly GroupOf[], none: readonly GroupOf[]): number {
  if (none.length > 0) {
    const [first, ...others] = none;
    return pairsSharing(places, all, others) - pairsSharing(places, [...all, first], others);
  }
  const sizes = new Map<string, number>();
  for (const place of places) {
    const groups = all.map((groupOf) => groupOf(place));
    if (groups.includes(undefined)) continue;
    const key = groups.join();
    sizes.set(key, (sizes.get(key) ?? 0) + 1);
  }
  let pairs = 0;
  for (const size of sizes.values()) pairs += (size * (size - 1)) / 2;
  return pairs;
}

/** The first pair at a distance that occurs. Only CPUs that share the level are searched. */
function firstPair(order: readonly Located[], name: Distance, groupOf: GroupOf): readonly [number, number] {
  const groups = Map.groupBy(order, groupOf);
  for (const a of order) {
    // A partner before `a` would already have found `a`, so this one comes after it.
    const partner = groups.get(groupOf(a))!.find((b) => distanceOf(a, b) === name);
    if (partner) return [a.cpu, partner.cpu];
  }
  throw new Error(`Expected a pair of CPUs at the distance ${name}, found none: this is a bug in pairsByDistance.`);
}

function inCompactOrder(places: readonly Located[]): Located[] {
  const known = new Map(places.map((place) => [place.cpu, place]));
  const cpus = places.map(
    ({ cpu, ...place }): Cpu => ({
      id: cpu,
      online: true,
      allowed: true,
      isolated: false,
      smtRank: 0,
      ...place,
      core: place.core ?? NO_CORE + cpu, // unknown: treated as a core of its own
    }),
  );
  return compactOrder(cpus).map((cpu) => known.get(cpu.id)!);
}

/** Above every core number. */
const NO_CORE = 2 ** 20;

/** Where the CPU numbers are not the system's own, as on macOS, no two of them have a distance. */
export function placeOf({ id, online: _, ...place }: Cpu, { trust }: Pick<Topology, 'trust'>): CpuPlace {
  if (trust !== 'unknown') return { cpu: id, ...place };
  return { cpu: id, allowed: place.allowed, isolated: place.isolated, core: id, smtRank: 0 };
}
