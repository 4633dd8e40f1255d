/** What a finished run lacked for a finding about cache lines that move between cores. */

import type { Cell } from '../../results/format/schema.ts';
import { DISTANCE_NAMES, distanceOf } from '../../results/text/cpu-distance.ts';
import { placesByCpu } from '../../results/values/cpu-order.ts';
import type { Findings } from '../conclude/findings.ts';

export const PINNING = 'pinned threads and a known topology';

/** Without both, no case has a known distance or NUMA node. */
export function lacksPinning({ record }: Findings): string | undefined {
  const isUnpinned = record.cells.every(({ placement }) => placement.policy === 'none' || !placement.pinned);
  return isUnpinned || record.machine.topology.trust === 'unknown' ? PINNING : undefined;
}

/** The distance between a case's first two threads; `null`: not known. */
export function distanceIn({ record }: Findings, { placement }: Cell): string | null {
  const places = placesByCpu(record.machine.topology.places ?? []);
  const [a, b] = placement.cpus.map((cpu) => places.get(cpu ?? -1));
  return distanceOf(a, b);
}

const ONE_CORE: readonly (string | null)[] = [DISTANCE_NAMES['same-cpu'], DISTANCE_NAMES['smt-siblings']];

/** Between the threads of one core no cache line is transferred. */
export function lacksSecondCore(found: Findings): string | undefined {
  if (found.cpus < 2) return 'two cores';
  const pairs = found.record.cells.filter((cell) => cell.threads === 2 && cell.pairs === undefined);
  return pairs.length > 0 && pairs.every((cell) => ONE_CORE.includes(distanceIn(found, cell)))
    ? 'two cores'
    : undefined;
}
