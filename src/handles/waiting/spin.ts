/** Polling before a thread sleeps. */
import { pause } from '../../atomics/pause.ts';

/** Pauses before the first poll. They double from one poll to the next, up to `MAX_PAUSES`. */
const FIRST_PAUSES = 4;
const MAX_PAUSES = 64;

/** Pauses before a thread sleeps: about 10 µs, what sleeping and waking cost together (labs/waiting). */
const SPIN = 320; // [explored as 1] affects timing only

/**
 * Polling is wasted while the other thread needs this CPU. Once it has failed, the next wait sleeps at once, then the next
 * two, four and so on up to this many, until polling succeeds again.
 */
const MAX_SKIPPED = 64;
let skips = 1;
let skipsLeft = 0;

/** Attempts for some microseconds, unless that has failed lately. */
export function poll<T>(attempt: () => T | undefined): T | undefined {
  if (skipsLeft > 0) {
    skipsLeft--;
    return undefined;
  }
  for (let paused = 0, pauses = FIRST_PAUSES; paused < SPIN; pauses = Math.min(2 * pauses, MAX_PAUSES)) {
    for (let i = 0; i < pauses; i++) pause();
    paused += pauses;
    const result = attempt();
    if (result === undefined) continue;
    skips = 1;
    return result;
  }
  skipsLeft = skips;
  skips = Math.min(2 * skips, MAX_SKIPPED);
  return undefined;
}
