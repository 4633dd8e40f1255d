/** The pairs of CPUs on which the lab compares distances, and their names. */
import {
  type Cell,
  distanceSites,
  type Findings,
  lacksPlaces,
  type Site,
  type SummaryRow,
  type SweepContext,
} from '../../src/lab.ts';
import { usablePlaces } from '../../src/machine/distance.ts';
import { place } from '../../src/machine/placement.ts';
import { pairName, shownDistance } from '../../src/results/text/cpu-distance.ts';
import { placesByCpu } from '../../src/results/values/cpu-order.ts';

export const UNPINNED = { policy: 'none', name: 'unpinned' } as const satisfies Site;
/** The policy of the lab's other pairs, whose cases the sections by distance share. */
export const NEIGHBOURS = 'cores';

/** Returns a pair of CPUs for each distance that the machine has, nearest first. */
export function pinnedPairs(context: SweepContext): Site[] {
  if (context.cpus < 2 || lacksPlaces(context)) return [];
  const { topology } = context;
  const places = placesByCpu(usablePlaces(topology));
  const siteOf = (policy: string): Site => {
    const [a, b] = place(topology, policy, 2).cpus.map((cpu) => places.get(cpu ?? -1));
    return { policy, name: shownDistance(pairName(a, b, topology.kinds.length), topology) ?? 'pinned' };
  };
  const neighbours = siteOf(NEIGHBOURS);
  const [first, ...others] = place(topology, NEIGHBOURS, places.size).cpus.flatMap(
    (cpu) => places.get(cpu ?? -1) ?? [],
  );
  const otherKind = others.find(({ kind }) => kind !== first.kind);
  const policies = [
    ...distanceSites(topology).flatMap(({ policy, name }) => (name === undefined ? [] : policy)),
    ...(otherKind ? [`${first.cpu},${otherKind.cpu}`] : []),
    NEIGHBOURS,
  ];
  const byName = Map.groupBy(policies.map(siteOf), ({ name }) => name);
  return [...byName.values()].map(([site]) => (site.name === neighbours.name ? neighbours : site));
}

export function isPinned({ cell }: SummaryRow): boolean {
  return cell.placement.verified && cell.placement.policy !== UNPINNED.policy;
}

export function placementName({ record: { machine } }: Findings, { placement }: Cell): string {
  if (placement.policy === UNPINNED.policy) return UNPINNED.name;
  const places = placesByCpu(machine.topology.places ?? []);
  const [a, b] = placement.cpus.map((cpu) => places.get(cpu ?? -1));
  return shownDistance(pairName(a, b, machine.cpu.kinds.length), machine.topology) ?? 'pinned';
}
