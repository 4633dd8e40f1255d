import type { Findings } from '../../src/lab/conclude/findings.ts';
import type { Predictions } from '../../src/lab/conclude/predictions.ts';
import { COST } from '../../src/lab/conclude/quantities.ts';
import { lacksPinning } from '../../src/lab/plan/placement-needs.ts';
import { topologyOf } from '../../src/lab/plan/stored-request.ts';
import { named } from '../../src/lab/subject-predicates.ts';
import type { Figure } from '../../src/results/format/schema.ts';
import { distanceRatio } from './distance-findings.ts';
import { CACHED_STREAM, ROUND_TRIP } from './distance-table.ts';
import { lacksFarEnd } from './near-and-far.ts';
import { lacksNodes, locksOn, remoteOverLocal } from './nodes.ts';

const READ = { section: 'bandwidth', subjects: named('sequential-read') };

export default {
  1: [{ asks: 'time', of: { rows: { section: 'latency' } } }],
  2: [
    {
      asks: 'number',
      of: { rows: { section: 'latency' }, than: { ...READ, threads: 1 }, quantity: COST },
      notModelled: 'memory bandwidth',
    },
  ],
  3: [{ asks: 'factor', within: 1.5, of: allOverOne, notModelled: 'memory bandwidth' }],
  4: [{ asks: 'factor', within: 1.5, lacks: lacksNodes, of: (found) => remoteOverLocal(found, 'latency', 'chase') }],
  5: [{ asks: 'factor', lacks: lacksNodes, of: hmcsOverMcs }],
  6: [
    { part: 'round trip', asks: 'factor', lacks: lacksFarCores, of: (found) => distanceRatio(found, ROUND_TRIP) },
    { part: 'stream', asks: 'factor', lacks: lacksFarCores, of: (found) => distanceRatio(found, CACHED_STREAM) },
  ],
} satisfies Predictions;

function lacksFarCores(found: Findings): string | undefined {
  return lacksPinning(found) ?? lacksFarEnd(topologyOf(found.record));
}

/** With many threads, each reads less memory. */
function allOverOne(found: Findings): Figure[] {
  const [all, one] = (['one-per-cpu', 1] as const).map(
    (threads) => found.select({ ...READ, threads }, 'bandwidth', 'wasm')[0],
  );
  return one ? found.figure(all, one) : [];
}

function hmcsOverMcs(found: Findings): Figure[] {
  const [hmcs, mcs] = ['hmcs', 'mcs'].map((name) =>
    locksOn(found, 'contended', 2).find(({ cell }) => cell.subject === name),
  );
  return mcs ? found.figure(hmcs, mcs) : [];
}
