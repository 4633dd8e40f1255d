/**
 * A common calibration for work that any of several threads may execute. The fastest thread's counts: a slow core's steps
 * would take less than their stated time on a fast core. In the kernel dialect, since scenario loops import it.
 */
import type { i32, Words } from '../../contract.ts';

/** Raises `words[at]` to this thread's calibration. The scenario resets that word between trials. */
export function offerSteps(words: Words, at: i32, steps: i32): void {
  let known: i32 = 0;
  // Ends because the word only grows while threads offer.
  while (known < steps) {
    // [relaxed] pairs with the other offers and with the load in fastestSteps; publishes no other data
    const found = Atomics.compareExchange(words, at, known, steps);
    known = found === known ? steps : found;
  }
}

/** Returns the largest offer. The caller must have synchronized with the threads that offer. */
export function fastestSteps(words: Words, at: i32): i32 {
  return Atomics.load(words, at); // [relaxed] pairs with the compare-and-swap in offerSteps
}
