/** How long a run has measured, and whether it has time to repeat a trial. */
import type { Settings } from '../plan/settings.ts';

/** Repeats may add this share to the time of a run. The disturbance itself lengthens the run too. */
const MAX_EXTRA_TIME = 0.3;

export class Schedule {
  readonly #now: () => number;
  readonly #budget: Settings['timed'];
  #earlierMs = 0;
  #groupStartMs = 0;
  #blocks = 0;

  /** @param budget - absent: repeats may make the run late. */
  constructor(now: () => number, budget: Settings['timed']) {
    this.#now = now;
    this.#budget = budget;
  }

  /** @param blocks - how many will be done after this group, with a fraction. */
  beginGroup(blocks: number): void {
    this.#groupStartMs = this.#now();
    this.#blocks = blocks;
  }

  /** Returns the group's time. */
  endGroup(): number {
    const tookMs = this.#now() - this.#groupStartMs;
    this.#earlierMs += tookMs;
    return tookMs;
  }

  /** Returns the time of all groups, including the current one. The turns of other runs lie between groups. */
  elapsedMs(): number {
    return this.#earlierMs + this.#now() - this.#groupStartMs;
  }

  /** @param repeatsMs - the part of the elapsed time that went into repeats. */
  allowsRepeat(repeatsMs: number): boolean {
    const plannedMs = this.elapsedMs() - repeatsMs;
    if (repeatsMs >= MAX_EXTRA_TIME * plannedMs) return false;
    if (this.#budget === undefined) return true;
    // A late run can drop any other block.
    const requiredBlocks = Math.max(this.#budget.minBlocks, Math.ceil(this.#blocks));
    return repeatsMs + (plannedMs / this.#blocks) * requiredBlocks < this.#budget.ms;
  }
}
