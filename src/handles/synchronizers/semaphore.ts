/** Permits that threads take and return: at most so many do something at once. */

import { createWithSpare } from '../../arena.ts';
import raw from '../../atomics/synchronizers/semaphore.ts';
import type { i32, Words } from '../../contract.ts';
import { codedError, typeError } from '../../memory/errors.ts';
import { algorithmOf, callsOf } from '../algorithm.ts';
import { isReserved, OWN, READY } from '../control.ts';
import { createData, recover, Shared, type SharedData } from '../shared.ts';
import { type Departure, holdsOf } from '../threads/seats.ts';
import { signal } from '../waiting/event.ts';
import { type AwaitOptions, requireTimeout, signalOf } from '../waiting/limits.ts';
import { publish } from '../waiting/publish.ts';
import { MAX_BYPASSES } from '../waiting/ticket.ts';
import { markPeerLost, Waiters } from '../waiting/waiters.ts';
import { during, duringAsync, Guard, type OptionalGuard, type Section, tooLate } from './section.ts';

/**
 * The words of a member's seat: the permits that it holds for a section or for `guard()`, and those that it has acquired and that
 * any thread may release. Plain accesses: only this thread uses them, until it has ended.
 */
const [SCOPED, UNSCOPED] = [0, 1];

/** In the control block. 1 once a thread has released a permit that it had not acquired: unscoped ones then have no owner. */
const HANDED_OVER = OWN;
/** Two words: the scoped and the unscoped permits of dead threads that were returned. See `#isForDeadThread`. */
const RECLAIMED = OWN + 1;
/** 1 once a thread has acquired an unscoped permit, which another thread might release. */
const HAS_UNSCOPED = OWN + 3;

interface SemaphoreData extends SharedData {
  readonly permits: number;
}

/**
 * Create a counting semaphore. Post it to workers, which call `open` to get their own handle.
 *
 * @param permits - the initial number of permits. With 0, each `release` adds one, so threads can signal each other.
 * @example
 * const downloads = semaphore(3);
 * await downloads.runAsync(() => fetch(url)); // at most three at once, in all threads together
 */
export function semaphore(permits: number): Semaphore {
  const create = (spare: number): Words => createWithSpare(raw, [permits], spare);
  return new Semaphore({ ...createData('semaphore', raw.name, { ownWords: 4, create }), permits });
}

/** No waiting call starves: see ticket.ts. `tryAcquire` and a timeout of 0 take a free permit even if calls wait. */
export class Semaphore extends Shared {
  /** The initial number of permits. */
  readonly permits: number;
  readonly #calls = callsOf(algorithmOf('semaphore', raw), this, 'tryAcquire');
  readonly #at = this.words.byteOffset;
  readonly #waiters = new Waiters(this.control, READY, {
    mayOthersProceed: () => this.available > 0,
    maxBypasses: MAX_BYPASSES,
    isSelfServed: () => this.#hasSupplied || this.holds[SCOPED] > 0 || (this.holds[UNSCOPED] > 0 && this.#hasOwners()),
  });
  /** This thread has released a permit that it had not acquired. */
  #hasSupplied = false;
  #hasUnscoped = false;

  constructor(data: SemaphoreData) {
    super(data);
    this.permits = data.permits;
  }

  /** The number of permits that can be acquired now. */
  get available(): number {
    return Atomics.load(this.words, raw.layout.PERMITS); // [seq-cst] pairs with the updates in acquire and release
  }

  /** Take a permit, blocking until there is one. Returns false on a timeout. */
  acquire(timeoutMs?: number): boolean {
    return this.#acquire(UNSCOPED, timeoutMs);
  }

  /** Take a permit without waiting. Returns false if there is none. */
  tryAcquire(): boolean {
    return this.#try(UNSCOPED) ?? (recover() && this.#try(UNSCOPED) === true);
  }

  /**
   * The async form of `acquire`. Afterwards call `release`, or release the guard.
   *
   * @example using permit = await downloads.acquireAsync();
   */
  async acquireAsync(options?: AwaitOptions): Promise<OptionalGuard> {
    await this.#waiters.wait(() => this.#try(UNSCOPED), { signal: signalOf(options) });
    return new Guard(() => this.release()) as OptionalGuard;
  }

  /**
   * Take a permit as `acquire` does, and return a guard for `using`.
   *
   * @throws Error named TimeoutError if there is still no permit after `timeoutMs`.
   */
  guard(timeoutMs?: number): Guard {
    if (!this.#acquire(SCOPED, timeoutMs)) throw tooLate('guard()', timeoutMs);
    return new Guard(this.#endScope);
  }

  /** Return one permit. Any thread may do so, once for each `acquire`. */
  release(permits: 1 = 1): void {
    if (permits !== 1) throw typeError(`release() returns one permit, not ${permits}: call it once for each.`);
    const isOwn = this.holds[UNSCOPED] > 0;
    if (!isOwn && this.#isForDeadThread()) return;
    this.#release(isOwn ? UNSCOPED : undefined);
    this.#hasSupplied ||= !isOwn;
  }

  /**
   * Run the section while holding a permit, and return the permit even if the section throws. Returns what the section
   * returns.
   *
   * @throws Error named TimeoutError if there is still no permit after `timeoutMs`.
   */
  run<T>(section: Section<T>, timeoutMs?: number): T {
    if (!this.#acquire(SCOPED, timeoutMs)) throw tooLate('run()', timeoutMs);
    return during(section, this.#endScope, 'runAsync()');
  }

  /** The async form of `run`, whose section may await. */
  async runAsync<T>(section: () => T | PromiseLike<T>, options?: AwaitOptions): Promise<T> {
    await this.#waiters.wait(() => this.#try(SCOPED), { signal: signalOf(options) });
    return duringAsync(section, this.#endScope);
  }

  /** A thread that finishes with unscoped permits may have left them to another one; one that crashes has not. */
  protected vacate(role: number, seat: i32, departure: Departure): void {
    const holds = holdsOf(this.seats[role], seat);
    const hasOwners = this.#hasOwners();
    // plain: the owner is this thread or has ended
    for (const kind of hasOwners && departure === 'crashed' ? [SCOPED, UNSCOPED] : [SCOPED])
      while (holds[kind] > 0 && !this.#isFull()) {
        this.#addPermit();
        holds[kind]--;
        if (hasOwners) Atomics.add(this.control, RECLAIMED + kind, 1); // [relaxed] pairs with takeReclaimed's exchange
      }
    // Others may wait for permits that this thread has left to another one, or for releases that it was to make.
    const isMissed = departure === 'crashed' ? !hasOwners : this.permits > 0 && holds[UNSCOPED] > 0; // plain: as above
    if (isMissed) markPeerLost(this.control);
  }

  #acquire(kind: number, timeoutMs: number | undefined): boolean {
    requireTimeout(timeoutMs);
    if (!isReserved(this.control) && this.#try(kind)) return true;
    return this.#waiters.block(() => this.#try(kind), timeoutMs, 'acquire()') ?? false;
  }

  #try(kind: number): true | undefined {
    const { holds } = this;
    if (this.#calls.tryAcquire(this.#at, 0) === 0) return undefined;
    holds[kind]++;
    if (kind === UNSCOPED && !this.#hasUnscoped) this.#announceUnscoped();
    return true;
  }

  #announceUnscoped(): void {
    this.#hasUnscoped = true;
    Atomics.store(this.control, HAS_UNSCOPED, 1); // [relaxed] precedes any handover; pairs with isForDeadThread's load
  }

  readonly #endScope = (): void => {
    if (this.holds[SCOPED] > 0) this.#release(SCOPED); // otherwise it was returned when the thread began to exit
  };

  /** @param kind - of this thread's permit. Undefined: it has none. */
  #release(kind: number | undefined): void {
    const isSurplus = this.#isFull();
    if (isSurplus && !this.#takeReclaimed(SCOPED))
      throw codedError(
        'ERR_CROSSCORE_INVALID_STATE',
        `No permit of ${this.permits} is in use: call release() once after each acquire(), or begin with semaphore(0).`,
      );
    publish();
    const { holds } = this;
    if (kind === undefined) Atomics.store(this.control, HANDED_OVER, 1); // [relaxed] pairs with hasOwners' load
    if (!isSurplus) this.#addPermit();
    if (kind !== undefined) holds[kind]--;
    signal(this.control, READY);
  }

  /** Not the algorithm's `release`, which goes on after the addition: the caller's record must follow at once. */
  #addPermit(): void {
    // [seq-cst] publishes the caller's writes, and precedes the signal; pairs with tryAcquire's exchange
    Atomics.add(this.words, raw.layout.PERMITS, 1);
  }

  #isFull(): boolean {
    return this.permits > 0 && this.available >= this.permits;
  }

  /** Whether every permit is released by the thread that acquired it, as far as that is known. */
  #hasOwners(): boolean {
    return this.permits > 0 && Atomics.load(this.control, HANDED_OVER) === 0; // [relaxed] pairs with release's store
  }

  /**
   * A program may release a dead worker's permit itself, which must not return it twice. A release by a thread that holds none
   * counts as that, unless the permit was scoped and the release may be a handover. If that guess is wrong, a later release
   * finds the semaphore full, and is ignored instead.
   */
  #isForDeadThread(): boolean {
    recover();
    if (this.#takeReclaimed(UNSCOPED)) return true;
    // [relaxed] pairs with announceUnscoped's store
    return Atomics.load(this.control, HAS_UNSCOPED) === 0 && this.#takeReclaimed(SCOPED);
  }

  #takeReclaimed(kind: number): boolean {
    // [relaxed] pairs with vacate's add. Ends with one or without any; a failed exchange returns the new number.
    for (let left = Atomics.load(this.control, RECLAIMED + kind); left > 0; ) {
      const found = Atomics.compareExchange(this.control, RECLAIMED + kind, left, left - 1); // [relaxed] as above
      if (found === left) return true;
      left = found;
    }
    return false;
  }
}
