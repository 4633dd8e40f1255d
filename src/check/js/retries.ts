/**
 * Detects a busy wait that writes, such as a loop that locks a queue, finds it empty and unlocks it. Polling cannot skip
 * its rounds, so the thread yields after each. To go on instead counts as a preemption.
 */
import { wordLow } from '../explore/hash.ts';
import type { Operation } from './history.ts';

export class Retries {
  /** A hash of the steps since the last loop iteration began, and whether they let the other threads run anyway. */
  #segment = 0;
  #hasBlocked = false;
  /** By its hash, when each segment last occurred. Time counts segments. */
  readonly #times = new Map<number, number>();
  #now = 0;
  /** Of the last segment that was new or has blocked. */
  #lastProgress = 0;

  record({ kind, cell = 0, value = 0 }: Operation, response: number): void {
    this.#segment = wordLow(response, wordLow(value, wordLow(cell, this.#segment)));
    this.#hasBlocked ||= kind === 'sleep' || kind === 'idle' || kind === 'spin';
  }

  /** Ends a segment that has written. Returns whether nothing new has happened since it last occurred. */
  isRepeating(): boolean {
    const last = this.#hasBlocked ? undefined : this.#times.get(this.#segment);
    this.#times.set(this.#segment, ++this.#now);
    if (last === undefined) this.#lastProgress = this.#now;
    this.#segment = 0;
    this.#hasBlocked = false;
    return last !== undefined && last >= this.#lastProgress;
  }
}
