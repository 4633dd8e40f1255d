/** What a run needs for its lines to be in the state that a claim is about. */
import type { Findings } from '../../src/lab/findings.ts';
import { DISTANCE_NAMES, distanceOf } from '../../src/results/cpu-distance.ts';
import { placesByCpu } from '../../src/results/cpu-order.ts';

/** Half of the pool's lines are used (bench/operation/_states.ts), and twice the cache must pass through it until what was there is gone. */
const LEAST_POOL = 4;

/** Between two threads of one core no line is transferred. */
export function lacksSecondCore({ record }: Findings): string | undefined {
  const places = placesByCpu(record.machine.topology.places ?? []);
  const oneCore: readonly (string | null)[] = [DISTANCE_NAMES['same-cpu'], DISTANCE_NAMES['smt-siblings']];
  const pairs = record.cells.filter(({ scenario }) => scenario === 'line-state').map(({ placement }) => placement.cpus);
  const isShared = ([a, b]: (typeof pairs)[number]) =>
    oneCore.includes(distanceOf(places.get(a ?? -1), places.get(b ?? -1)));
  return pairs.length > 0 && pairs.every(isShared) ? 'two cores' : undefined;
}

/** Lines of the states `exclusive` and `memory` come from a pool that no cache holds. */
export function lacksPool(found: Findings): string | undefined {
  const { l3MB = null } = found.record.machine.topology;
  const pool = Math.max(...found.record.cells.map(({ params }) => params.poolMB ?? 0));
  if (l3MB === null) return 'an L3 cache of known size';
  return pool < LEAST_POOL * l3MB
    ? `a pool of lines ${LEAST_POOL} times as large as the L3 cache`
    : lacksSecondCore(found);
}
