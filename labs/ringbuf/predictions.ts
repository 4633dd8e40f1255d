import type { RingSpec } from '../../src/contract.ts';
import type { Rows } from '../../src/lab/conclude/findings.ts';
import { eachOf, type Predictions } from '../../src/lab/conclude/predictions.ts';
import { COST } from '../../src/lab/conclude/quantities.ts';
import { named } from '../../src/lab/subject-predicates.ts';
import { USUAL_PAUSES } from './singles.ts';
import { isRaw, takesLock } from './subjects.ts';
import { LOCKED_RING, TEXTBOOK_RING } from './versus-lock.ts';

const THREE = ['spsc-lamport', 'spsc-cached', 'spsc-adaptive'];
const TECHNIQUES = { padding: 'spsc-padded', caching: 'spsc-cached-packed', both: 'spsc-cached' };
const BOTH_RINGS = [LOCKED_RING, TEXTBOOK_RING];
const ONE_AT_A_TIME = { section: 'one-at-a-time', backend: 'js' } as const;
const CACHED = { subjects: named('spsc-cached'), backend: 'js' } as const;
const hasNoLock = (ring: RingSpec) => isRaw(ring) && !takesLock(ring);

const afterPauses = (pauses: number): Rows => ({ ...CACHED, section: 'stay-away', params: { pauses } });

export default {
  1: Object.entries(TECHNIQUES).map(([part, ring]) => ({
    part,
    asks: 'factor',
    of: {
      rows: { section: 'one-at-a-time', subjects: named(ring), backend: 'wasm' },
      than: { subjects: named(TEXTBOOK_RING) },
    },
  })),
  2: [
    {
      asks: 'factor',
      of: { rows: { ...ONE_AT_A_TIME, subjects: named(...THREE) }, than: { subjects: named('post-message') } },
    },
  ],
  3: [
    {
      asks: 'factor',
      of: {
        rows: { ...CACHED, section: 'batching', params: { batch: 256 } },
        than: { section: 'one-at-a-time', params: { pauses: USUAL_PAUSES } },
      },
    },
  ],
  4: [
    {
      asks: 'factor',
      of: { rows: { ...CACHED, section: 'round-trip' }, than: { section: 'one-at-a-time' }, quantity: COST },
    },
  ],
  5: [
    { part: 'pauses', asks: 'fastest', among: { 1: afterPauses(1), 32: afterPauses(32) } },
    { part: 'factor', asks: 'factor', of: { rows: afterPauses(32), than: { params: { pauses: 1 } } } },
  ],
  6: [
    {
      asks: 'factor',
      of: {
        rows: { section: 'many-to-one', subjects: hasNoLock, backend: 'js' },
        than: { subjects: named('mpmc-mutex') },
      },
    },
  ],
  7: [
    { part: 'throughput', asks: 'fastest', among: eachOf(BOTH_RINGS, { section: 'one-at-a-time', backend: 'wasm' }) },
    { part: 'round trip', asks: 'fastest', among: eachOf(BOTH_RINGS, { section: 'lock-round-trip', backend: 'wasm' }) },
    { part: 'JavaScript', asks: 'fastest', among: eachOf(BOTH_RINGS, ONE_AT_A_TIME) },
  ],
} satisfies Predictions;
