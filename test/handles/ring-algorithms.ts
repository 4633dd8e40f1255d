/** The algorithms that `ring()` offers. */
import type { RingSpec } from '../../src/contract.ts';
import { discover } from '../../src/kernel/registry.ts';

export const RING_ALGORITHMS: readonly RingSpec[] = (await discover())
  .ofKind('ring')
  .map(({ spec }) => spec as RingSpec)
  .filter(({ overflow, control, peer }) => overflow === 'reject' && !control && !peer);
