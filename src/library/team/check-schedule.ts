/**
 * Decides after which loops the threads check the team's data for writes: after the first loop of each function, and then
 * whenever the loops have taken ten times as long as a check.
 */
import { nowMs } from '../threads/host.ts';
import type { DataCopy } from './data-copy.ts';

const LOOPS_PER_CHECK_RATIO = 10;

export class CheckSchedule {
  /** Whether a thread may have run a loop that it has not checked. One that sits out a checked loop checks nothing. */
  hasUncheckedLoops = false;
  readonly #threadCheckMs: Float64Array;
  readonly #isTimed: boolean;
  readonly #checkedBodies = new Set<number>();
  #checkMs = 0;
  /** The time of the last checked loop and of those after it. */
  #loopMs = 0;
  #startMs = 0;
  #isDue = true;

  /** @param threadCheckMs - that of the team's memory. */
  constructor(data: DataCopy, threadCheckMs: Float64Array) {
    this.#isTimed = !data.isTiny;
    this.#threadCheckMs = threadCheckMs;
  }

  /** Returns whether the loop is to be checked. */
  beforeLoop(body: number): boolean {
    if (!this.#isTimed) return true;
    this.#isDue = !this.#checkedBodies.has(body) || this.#loopMs >= LOOPS_PER_CHECK_RATIO * this.#checkMs;
    if (this.#isDue) {
      this.#checkedBodies.add(body);
      this.#threadCheckMs.fill(0); // plain: between two rounds
    } else this.hasUncheckedLoops = true;
    this.#startMs = nowMs();
    return this.#isDue;
  }

  afterLoop(): void {
    if (!this.#isTimed) return;
    const elapsedMs = nowMs() - this.#startMs;
    if (this.#isDue) {
      this.#checkMs = Math.max(...this.#threadCheckMs); // plain: after the join
      this.#loopMs = elapsedMs - this.#checkMs;
    } else this.#loopMs += elapsedMs;
  }
}
