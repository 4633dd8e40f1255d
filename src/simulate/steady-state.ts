/**
 * The measurement window of a simulated trial whose scenario has a steady state.
 *
 * A simulated trial is so short that cold caches, and threads that stop one by one, would dominate it. So the threads
 * see GATHERED only after a warm-up, and poll STOP after every operation. They thus count exactly the operations that
 * begin within the window, and complete the last ones outside it. The simulator runs in one thread, so all accesses
 * here are plain.
 */
import type { Words } from '../contract.ts';
import { GATHERED, GATHERED_NS, STOP, TRIAL } from '../lab/harness/protocol.ts';

/** Of the trial's duration. */
const WARMUP_SHARE = 0.1;
/** Operations per thread, on average, in the warm-up and in the window. A slow case runs for longer to reach them. */
const MIN_WARMUP_OPERATIONS = 2;
const MIN_OPERATIONS = 32;

/** Times are whole nanoseconds, as in a result file. */
export interface WindowObserver {
  open(now: number): void;
  close(now: number): void;
}

export class SteadyState {
  readonly #control: Words;
  readonly #threads: number;
  readonly #observers: readonly WindowObserver[];
  readonly #durationNs: number;
  #warmAtNs = Number.POSITIVE_INFINITY;
  #dueAtNs = Number.POSITIVE_INFINITY;
  #phase: 'warm-up' | 'open' | 'closed' = 'warm-up';
  #isWarm = false;
  #openedAtNs = Number.POSITIVE_INFINITY;
  /** Polls of STOP since the last thread started. */
  #operations = 0;
  #minOperations: number;

  constructor(control: Words, threads: number, durationNs: number, observers: readonly WindowObserver[]) {
    this.#control = control;
    this.#threads = threads;
    this.#observers = observers;
    this.#durationNs = durationNs;
    this.#minOperations = threads * (MIN_WARMUP_OPERATIONS + MIN_OPERATIONS);
  }

  /** The warm-up begins. */
  allStarted(now: number): void {
    this.#warmAtNs = now + WARMUP_SHARE * this.#durationNs;
    this.#dueAtNs = now + this.#durationNs;
    this.#operations = 0;
  }

  /** Infinity during the warm-up. */
  get openedAtNs(): number {
    return this.#openedAtNs;
  }

  /** How long the trial needs for its minimum of operations, at the rate of its first `ns`. */
  neededNs(ns: number): number {
    return (ns * this.#minOperations) / Math.max(1, this.#operations);
  }

  /** For a warm-up that is expensive to simulate. */
  endWarmup(): void {
    this.#isWarm = true;
  }

  /** Loads of these control words take no time: a real trial has too few of them to matter. */
  isPolled(word: number): boolean {
    return word === STOP || word === TRIAL || word === GATHERED || word === GATHERED_NS;
  }

  /** The value that a thread loads from such a word. */
  poll(word: number, now: number): number {
    if (word === STOP) this.#endOperation(now);
    if (word === GATHERED && this.#phase === 'warm-up' && !this.#tryOpen(now)) return 0;
    return this.#control[word];
  }

  #tryOpen(now: number): boolean {
    const control = this.#control;
    this.#isWarm ||= now >= this.#warmAtNs && this.#operations >= this.#threads * MIN_WARMUP_OPERATIONS;
    if (!this.#isWarm || control[GATHERED] !== control[TRIAL] || control[STOP] !== 0) return false;
    this.#phase = 'open';
    this.#openedAtNs = now;
    this.#minOperations = this.#operations + this.#threads * MIN_OPERATIONS;
    for (const observer of this.#observers) observer.open(Math.round(now));
    return true;
  }

  #endOperation(now: number): void {
    this.#operations++;
    if (this.#phase !== 'open') return;
    if (now >= this.#dueAtNs && this.#operations >= this.#minOperations) this.#control[STOP] = 1;
    if (this.#control[STOP] === 0) return;
    this.#phase = 'closed';
    for (const observer of this.#observers) observer.close(Math.round(now));
  }
}
