/** The fields that the descriptors of all ways share. */
import { LINE_WORDS } from '../../../src/atomics/layout.ts';
import type { CallSpec } from '../../../src/contract.ts';

export const WAY_FIELDS = {
  kind: 'call',
  family: 'peer',
  callee: 'other-thread',
  progress: 'blocking',
  restrictions: [],
  sources: [],
  layout: {},
  freeRunning: [],
  backends: ['js'],
  sizeWords: () => LINE_WORDS,
  // The benchmark loops connect the threads.
  peer: { wraps: 'thread-pool', isolation: 'visit', connect: () => [], attach() {} },
} satisfies Partial<CallSpec>;

export const UNBOUNDED = 'Requests queue up without limit if the workers fall behind.';
