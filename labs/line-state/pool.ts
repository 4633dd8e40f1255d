/** What a run needs for its lines to be in the state that a finding is about. */
import type { Findings } from '../../src/lab/conclude/findings.ts';
import { lacksSecondCore } from '../../src/lab/plan/placement-needs.ts';

/** Half of the pool's lines are used (bench/operation/_states.ts), and twice the cache must pass through it until what was there is gone. */
const LEAST_POOL = 4;

/** Lines of the states `exclusive` and `memory` come from a pool that no cache holds. */
export function lacksPool(found: Findings): string | undefined {
  const { l3MB = null } = found.record.machine.topology;
  const pool = Math.max(...found.record.cells.map(({ params }) => params.poolMB ?? 0));
  if (l3MB === null) return 'an L3 cache of known size';
  return pool < LEAST_POOL * l3MB
    ? `a pool of lines ${LEAST_POOL} times as large as the L3 cache`
    : lacksSecondCore(found);
}
