import type { ThreadOutcome, Words } from '../../contract.ts';
import { readOperations } from './item-count.ts';
import * as at from './protocol.ts';

/** What a thread has written to its own words in a trial that has ended. */
export function outcomeOf(own: Words, rank: number, role: string): ThreadOutcome {
  // plain reads: the caller has seen that the thread has finished
  const taken = Math.min(own[at.SAMPLES_TAKEN], at.SAMPLES_CAPACITY);
  const kept = Math.min(own[at.COUNTS_KEPT], at.COUNTS_CAPACITY);
  return {
    rank,
    role,
    ...readOperations(own),
    errors: own[at.ERRORS],
    failedTries: own[at.FAILED_TRIES],
    sum: own[at.SUM],
    items: own[at.ITEMS],
    samples: own.slice(at.SAMPLES, at.SAMPLES + taken),
    ...(kept > 0 && { counts: own.slice(at.COUNTS, at.COUNTS + kept) }),
  };
}
