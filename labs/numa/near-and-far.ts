/** Where threads run to compare the largest distance of a machine with none. */
import { lacksPlaces, type Site, type SweepContext } from '../../src/lab.ts';
import type { Cpu, Topology } from '../../src/machine/types.ts';
import { distancesFrom, list, MOST_RIVALS } from './sites.ts';

/** The cores of one L3 cache and node, and those of the farthest other one. */
interface Ends {
  readonly here: readonly Cpu[];
  readonly there: readonly Cpu[];
}

function farthestEnds(topology: Topology): Ends | undefined {
  const usable = topology.cpus.filter(({ allowed }) => allowed);
  const cores = [...Map.groupBy(usable, ({ core }) => core).values()].map(([first]) => first);
  // With cores of another kind, more than the distance would change.
  const fastestKind = Math.max(...cores.map(({ kind = 0 }) => kind));
  const alike = cores.filter(({ kind = 0 }) => kind === fastestKind);
  const groups = [...Map.groupBy(alike, (cpu) => `${cpu.package} ${cpu.numa} ${cpu.l3}`).values()];
  const here = groups.find(({ length }) => length >= 2);
  if (here === undefined) return undefined;

  const [home] = here;
  const distanceTo = distancesFrom(topology, home.numa ?? 0);
  const socketsTo = (cpu: Cpu): number => Number(cpu.package !== home.package);
  const there = groups
    .filter((group) => group !== here)
    .sort(([a], [b]) => socketsTo(b) - socketsTo(a) || distanceTo(b.numa ?? 0) - distanceTo(a.numa ?? 0))
    .at(0);
  return there && { here, there };
}

export function lacksDistance(context: SweepContext): string | undefined {
  return lacksPlaces(context) ?? lacksFarEnd(context.topology);
}

export function lacksFarEnd(topology: Topology): string | undefined {
  return farthestEnds(topology) ? undefined : '3 equal cores on 2 NUMA nodes or L3 caches';
}

/** Returns the even number of threads for a barrier or a lock. Each has its own core at both sites. */
export function groupSize({ topology }: SweepContext): number {
  const ends = farthestEnds(topology);
  return ends ? 2 * Math.min(Math.floor(ends.here.length / 2), ends.there.length, MOST_RIVALS / 2) : 2;
}

/** A NUMA-aware lock knows nothing of caches, and can stay on a node only if another thread waits there. */
export function suitsNumaLock(context: SweepContext): boolean {
  const ends = farthestEnds(context.topology);
  return ends !== undefined && ends.here[0].numa !== ends.there[0].numa && groupSize(context) >= 4;
}

/** Returns a site with all threads at one end, and one with half of them at each. */
export function nearAndFar({ topology }: SweepContext, threads: number): Site[] {
  const ends = farthestEnds(topology);
  if (ends === undefined) return [];
  const [here, there] = [ends.here, ends.there].map((cpus) => cpus.map(({ id }) => id));
  const across = [...here.slice(0, threads / 2), ...there.slice(0, threads / 2)];
  return [list(here.slice(0, threads), 'near'), list(across, 'far')];
}
