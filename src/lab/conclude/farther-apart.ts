import type { Cell } from '../../results/format/schema.ts';
import { DISTANCES, distanceOf } from '../../results/text/cpu-distance.ts';
import { placesByCpu } from '../../results/values/cpu-order.ts';
import type { Findings } from './findings.ts';

/** Returns whether distance can explain that one pair of CPUs is slower: it is farther apart, and its cores are of the same kind. */
export function isFartherApart(slower: Cell, faster: Cell, { record }: Findings): boolean {
  const places = placesByCpu(record.machine.topology.places ?? []);
  const pairs = [slower, faster].map(({ placement }) => placement.cpus.map((cpu) => places.get(cpu ?? -1)));
  const kinds = new Set(pairs.flat().map((place) => place?.kind));
  const [slowerRank, fasterRank] = pairs.map(([a, b]) => DISTANCES.indexOf(distanceOf(a, b) ?? ''));
  return kinds.size === 1 && fasterRank >= 0 && slowerRank > fasterRank;
}
