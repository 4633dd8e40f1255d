/** Keeps the loop around a slow function in V8's final tier, which it would reach by itself only after a long time. */
import { isInFinalTier, optimizeOnNextCall } from '../../src/lab/harness/final-tier.ts';

/** By this trial, even a function with one call per trial has type feedback. */
export const OPTIMIZING_TRIAL = 16;
/** With longer calls, the warm-up makes too few for V8 to optimize the loop by itself. */
const MAX_HOT_CALL_MS = 0.002;
/** Code that never stays optimized must not pay for the compiler in every trial. */
const MAX_OPTIMIZATIONS = 12;

export class LoopOptimizer {
  #optimizations = 0;

  /** Whether V8 has discarded a forced optimization. It does so when `map()` is first inlined, and makes another kind of array. */
  get hasRepeated(): boolean {
    return this.#optimizations > 1;
  }

  /**
   * Call it between trials. Returns whether the next one will compile the loop.
   *
   * @param callMs - the mean length of a call in the last trial.
   */
  prepare(loop: object, nextTrial: number, callMs: number): boolean {
    if (!this.#isDue(loop, nextTrial, callMs)) return false;
    this.#optimizations++;
    optimizeOnNextCall(loop);
    return true;
  }

  #isDue(loop: object, nextTrial: number, callMs: number): boolean {
    if (this.#optimizations === 0) return nextTrial === OPTIMIZING_TRIAL && callMs > MAX_HOT_CALL_MS;
    return this.#optimizations < MAX_OPTIMIZATIONS && !isInFinalTier(loop);
  }
}
