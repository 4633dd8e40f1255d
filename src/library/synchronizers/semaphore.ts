/** Permits that threads take and return: at most so many do something at once. */

import { scheduler } from 'node:timers/promises';
import { createWithSpare } from '../../arena.ts';
import raw from '../../atomics/synchronizers/semaphore.ts';
import type { i32, Words } from '../../contract.ts';
import { algorithmOf, compiled } from '../algorithm.ts';
import { isReserved, OWN, READY } from '../control.ts';
import { codedError, typeError } from '../memory/errors.ts';
import { createData, MEMBERS, memoryWith, recover, Shared, type SharedData } from '../shared.ts';
import { isThenable } from '../thenable.ts';
import { type Departure, holdsOf } from '../threads/seats.ts';
import { type Exit, hasCommunicated, wasOwnWorker } from '../threads/threads.ts';
import { type AwaitOptions, requireTimeout, signalOf } from '../waiting/limits.ts';
import { publish } from '../waiting/publish.ts';
import { polling, signal } from '../waiting/spin.ts';
import { MAX_BYPASSES } from '../waiting/ticket.ts';
import { Waiters } from '../waiting/waiters.ts';
import { during, duringAsync, Guard, type GuardPromise, type Section, tooLate } from './section.ts';

/**
 * The words of a member's seat: the permits that it holds for a section or for `guard()`, those that it has acquired and that
 * any thread may release, and 1 once it has released one of the latter itself. Plain accesses: only this thread uses them,
 * until it has ended.
 */
const [SCOPED, UNSCOPED, RELEASES_OWN] = [0, 1, 2];

/** In the control block. 1 once a thread has released a permit that it had not acquired: unscoped ones then have no owner. */
const HANDED_OVER = OWN;
/** How many permits of dead threads were returned. See `#isRepeated`. */
const RECLAIMED = OWN + 1;
/** How many threads have asked for an unscoped permit, which another thread might release. */
const ACQUIRERS = OWN + 2;

interface SemaphoreData extends SharedData {
  readonly permits: number;
}

/**
 * Create a counting semaphore.
 *
 * @remarks Post it to workers, which call `open` to get their own handle.
 * @param permits - the initial number of permits. With 0, each `release` adds one, so threads can signal each other.
 * @example
 * const downloads = semaphore(3);
 * await downloads.runAsync(() => fetch(url)); // at most three at once, in all threads together
 */
export function semaphore(permits: number): Semaphore {
  const create = (spare: number): Words => createWithSpare(raw, [permits], spare);
  const data = createData('semaphore', raw.name, { ownWords: 3, create, kernelRole: MEMBERS });
  return new Semaphore({ ...data, permits });
}

/** No waiting call starves: see ticket.ts. `tryAcquire` and a timeout of 0 take a free permit even if calls wait. */
export class Semaphore extends Shared {
  /** The initial number of permits. */
  readonly permits: number;
  readonly #calls = compiled<'acquire' | 'release'>(algorithmOf('semaphore', raw), memoryWith(this.holds, this));
  readonly #at = this.words.byteOffset;
  readonly #freeAt = this.words.byteOffset + 4 * raw.layout.PERMITS;
  readonly #controlAt = this.control.byteOffset;
  /** The words that the kernel writes. They are no longer `holds` once this thread has begun to exit. */
  readonly #seat = this.holds;
  readonly #seatAt = this.holds.byteOffset;
  readonly #waiters = new Waiters(this, READY, {
    mayOthersProceed: () => this.#free > 0,
    maxBypasses: MAX_BYPASSES,
  });
  /** Permits of this thread's dead workers that it has yet to return: see `vacate`. */
  #orphans = 0;
  /** How many of them it has returned, and ACQUIRERS at that time: see `#isRepeated`. */
  #returned = 0;
  #acquirersAtReturn = 0;
  /** Advances when `release` returns the last permit in use. Earlier guards then hold nothing. */
  #generation = 0;
  #isAcquirer = false;

  constructor(data: SemaphoreData) {
    super(data);
    this.permits = data.permits;
  }

  /** The number of permits that can be acquired now. */
  get available(): number {
    this.#reclaimOrphans();
    return this.#free;
  }

  /** Take a permit, blocking until there is one. Returns false on a timeout. */
  acquire(timeoutMs?: number): boolean {
    return this.#acquire(UNSCOPED, timeoutMs);
  }

  /** Take a permit without waiting. Returns false if there is none. */
  tryAcquire(): boolean {
    if (this.#try(UNSCOPED)) return true;
    recover();
    this.#reclaimOrphans();
    return this.#try(UNSCOPED) ?? false;
  }

  /**
   * The async form of `acquire`. Afterwards call `release`, or release the guard.
   *
   * @example using permit = await downloads.acquireAsync();
   */
  acquireAsync<G = Guard>(options?: AwaitOptions): GuardPromise<G>;
  async acquireAsync(options?: AwaitOptions): Promise<Guard> {
    const acquired = this.#waiters.attemptOrWait(() => this.#try(UNSCOPED), { signal: signalOf(options) });
    if (isThenable(acquired)) await acquired;
    const generation = this.#generation;
    return new Guard(() => {
      if (generation === this.#generation) this.release();
    });
  }

  /**
   * Take a permit as `acquire` does, and return a guard for `using`.
   *
   * @throws Error named TimeoutError if there is still no permit after `timeoutMs`.
   */
  guard(timeoutMs?: number): Guard {
    if (!this.#acquire(SCOPED, timeoutMs)) throw tooLate('guard()', timeoutMs);
    const generation = this.#generation;
    return new Guard(() => {
      if (generation === this.#generation) this.#endScope();
      else if (this.holds[SCOPED] > 0) this.holds[SCOPED]--;
    });
  }

  /** Return one permit. Any thread may do so, once for each `acquire`. */
  release(permits: 1 = 1): void {
    if (permits !== 1) throw typeError(`release() returns one permit, not ${permits}: call it once for each.`);
    const isOwn = this.holds[UNSCOPED] > 0;
    if (!isOwn && this.#isRepeated()) return;
    const isLast = this.permits > 0 && this.#free === this.permits - 1;
    this.#release(isOwn ? UNSCOPED : undefined);
    if (isOwn) this.holds[RELEASES_OWN] = 1;
    if (isLast) this.#generation++;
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
    await this.#waiters.attemptOrWait(() => this.#try(SCOPED), { signal: signalOf(options) });
    return duringAsync(section, this.#endScope);
  }

  /** Only its parent knows whether a thread has posted a message, so the parent decides about unscoped permits. */
  protected override exit(exit: Exit): void {
    if (exit === 'finished' || this.holds[UNSCOPED] === 0) super.exit(exit);
  }

  /**
   * Returns a dead thread's scoped permits. An unscoped one may have gone to another thread together with a job, unless the
   * dead thread has released its own before, or has not communicated.
   */
  protected vacate(role: number, seat: i32, departure: Departure, _isOwn: boolean, thread: number): void {
    const holds = holdsOf(this.seats[role], seat);
    this.#reclaimScoped(holds);
    // plain, as all here: the owner is this thread or has ended
    if (departure !== 'crashed' || holds[UNSCOPED] === 0 || (!holds[RELEASES_OWN] && hasCommunicated(thread))) return;
    this.#orphans += holds[UNSCOPED];
    holds[UNSCOPED] = 0;
    // The parent's `exit` listeners come first: they may release these permits themselves.
    if (wasOwnWorker(thread)) void scheduler.yield().then(() => this.#reclaimOrphans());
    else this.#reclaimOrphans();
  }

  get #free(): number {
    return Atomics.load(this.words, raw.layout.PERMITS); // [seq-cst] pairs with the updates in acquire and release
  }

  #reclaimScoped(holds: Words): void {
    // plain: the owner is this thread or has ended
    while (holds[SCOPED] > 0 && !this.#isFull()) {
      this.#addPermit();
      holds[SCOPED]--;
      if (this.#hasOwners()) Atomics.add(this.control, RECLAIMED, 1); // [relaxed] pairs with takeReclaimed's exchange
    }
  }

  #reclaimOrphans(): void {
    if (this.#orphans === 0) return;
    if (this.#acquirersAtReturn !== this.#acquirers) this.#returned = 0;
    this.#acquirersAtReturn = this.#acquirers;
    for (; this.#orphans > 0 && this.#hasOwners() && !this.#isFull(); this.#orphans--) {
      this.#addPermit();
      this.#returned++;
      Atomics.add(this.control, RECLAIMED, 1); // [relaxed] pairs with takeReclaimed's exchange
    }
    this.#orphans = 0;
    signal(this.control, READY);
  }

  #acquire(kind: number, timeoutMs: number | undefined): boolean {
    requireTimeout(timeoutMs);
    return this.#try(kind, 0) ?? this.#block(kind, timeoutMs);
  }

  #block(kind: number, timeoutMs: number | undefined): boolean {
    this.#reclaimOrphans();
    return this.#waiters.block(() => this.#try(kind), timeoutMs, 'acquire()') ?? false;
  }

  /** @param barges - 0: fail if the semaphore is reserved. A waiter has checked that with its ticket. */
  #try(kind: number, barges = 1): true | undefined {
    const { holds } = this;
    if (kind === UNSCOPED && !this.#isAcquirer) this.#announce();
    if (this.#calls !== undefined && holds === this.#seat)
      return this.#calls.acquire(this.#at, this.#controlAt, this.#seatAt, kind, barges) !== 0 || undefined;
    if ((!barges && isReserved(this.control)) || !raw.tryAcquire(this.words, 0)) return undefined;
    holds[kind]++;
    return true;
  }

  #announce(): void {
    this.#isAcquirer = true;
    Atomics.add(this.control, ACQUIRERS, 1); // [relaxed] precedes any handover; pairs with the load of #acquirers
  }

  get #acquirers(): number {
    return Atomics.load(this.control, ACQUIRERS); // [relaxed] pairs with announce's add
  }

  readonly #endScope = (): void => {
    if (this.holds[SCOPED] > 0) this.#release(SCOPED); // otherwise it was returned when the thread began to exit
  };

  /** @param kind - of this thread's permit. Undefined: it has none. */
  #release(kind: number | undefined): void {
    publish();
    polling.hasSent = true;
    if (this.#releaseInKernel(kind) ?? this.#releaseInJavaScript(kind)) signal(this.control, READY);
  }

  /** Returns whether the caller must signal, or undefined if the kernel has not released the permit. */
  #releaseInKernel(kind: number | undefined): boolean | undefined {
    if (kind === undefined || this.#calls === undefined || this.holds !== this.#seat) return undefined;
    const result = this.#calls.release(this.#freeAt, this.#controlAt, this.#seatAt, kind, this.permits);
    return result < 0 ? undefined : result > 0;
  }

  /** It also handles the permits of other threads, and a release too many. The caller must signal. */
  #releaseInJavaScript(kind: number | undefined): true {
    const isSurplus = this.#isFull();
    if (isSurplus && !this.#takeReclaimed())
      throw codedError(
        'ERR_CROSSCORE_INVALID_STATE',
        `No permit of ${this.permits} is in use: call release() once after each acquire(), or begin with semaphore(0).`,
      );
    const { holds } = this;
    if (kind === undefined) Atomics.store(this.control, HANDED_OVER, 1); // [relaxed] pairs with hasOwners' load
    if (!isSurplus) this.#addPermit();
    if (kind !== undefined) holds[kind]--;
    return true;
  }

  /** Not the algorithm's `release`, which goes on after the addition: the caller's record must follow at once. */
  #addPermit(): void {
    // [seq-cst] publishes the caller's writes, and precedes the signal; pairs with tryAcquire's exchange
    Atomics.add(this.words, raw.layout.PERMITS, 1);
  }

  #isFull(): boolean {
    return this.permits > 0 && this.#free >= this.permits;
  }

  /** Whether every permit is released by the thread that acquired it, as far as that is known. */
  #hasOwners(): boolean {
    return this.permits > 0 && Atomics.load(this.control, HANDED_OVER) === 0; // [relaxed] pairs with release's store
  }

  /**
   * A supervisor may release its dead worker's permit itself, which must not return it twice. A release is that if no unscoped
   * permit was ever acquired, or if none is in use (see `#release`). It also is if this thread has returned the permit, and
   * no thread has begun to acquire since, which might hand its permits over.
   */
  #isRepeated(): boolean {
    recover();
    const acquirers = this.#acquirers;
    if (acquirers === 0) return this.#takeReclaimed();
    if (this.#returned === 0 || acquirers !== this.#acquirersAtReturn) return false;
    this.#returned--;
    return this.#takeReclaimed();
  }

  #takeReclaimed(): boolean {
    // [relaxed] pairs with the adds of the reclaim methods. Ends with one or without any; a failed exchange returns the new number.
    for (let left = Atomics.load(this.control, RECLAIMED); left > 0; ) {
      const found = Atomics.compareExchange(this.control, RECLAIMED, left, left - 1); // [relaxed] as above
      if (found === left) return true;
      left = found;
    }
    return false;
  }
}
