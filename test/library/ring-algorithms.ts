/** The algorithms that `ring()` offers. */
import type { RingSpec } from '../../src/contract.ts';
import { ALGORITHMS } from '../../src/library/compiled.ts';

export const RING_ALGORITHMS: readonly RingSpec[] = ALGORITHMS.map(({ spec }) => spec)
  .filter((spec) => spec.kind === 'ring')
  .filter(({ overflow }) => overflow === 'reject');
