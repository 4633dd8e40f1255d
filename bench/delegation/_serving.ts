/**
 * Shared by the scenarios with a server: it serves until the asker that checks the invariant has its last answer and
 * dismisses it.
 */
import { serve } from '#subject';
import { relax, STAY_CLOSE } from '../../src/atomics/backoff.ts';
import type { i32, Words } from '../../src/contract.ts';
import { GUARDED, ITEMS, NAP, TRIAL } from '../../src/lab/harness/protocol.ts';

/** Number of the trial in which the server is no longer needed. */
const DISMISSED: i32 = GUARDED;

export function serveUntilDismissed(words: Words, control: Words, mine: Words): void {
  const trial = Atomics.load(control, TRIAL); // [relaxed] published by the start line
  let ran: i32 = 0;
  let paused: i32 = 0;
  // Ends when the last asker has called `dismiss`. [relaxed] publishes no other data
  while (Atomics.load(control, DISMISSED) !== trial) {
    const now = serve(words);
    ran = (ran + now) | 0;
    paused = now === 0 ? relax(mine, NAP, paused, STAY_CLOSE) : 0;
  }
  mine[ITEMS] = ran; // plain: own words, published by the worker's add to FINISHED
}

/** Called when no further request will follow in this trial. */
export function dismiss(control: Words): void {
  // [relaxed] as above
  Atomics.store(control, DISMISSED, Atomics.load(control, TRIAL));
}
