/** A point that threads pass only together. */

import { threadId } from 'node:worker_threads';
import type { i32, Words } from '../../contract.ts';
import { type Calls, compiled } from '../algorithm.ts';
import { ownQuota } from '../cgroups/own-quota.ts';
import { BARRIER_KERNEL } from '../compiled.ts';
import { READY } from '../control.ts';
import { codedError } from '../memory/errors.ts';
import { requireWhole } from '../memory/whole-number.ts';
import { requireOptions } from '../options.ts';
import { createData, MEMBERS, Shared, type SharedData } from '../shared.ts';
import { nowMs } from '../threads/host.ts';
import { availableCpus } from '../threads/pinning.ts';
import { type Departure, holdsOf, seatedThreads } from '../threads/seats.ts';
import { hasFailed, maxThreadId } from '../threads/threads.ts';
import { type AwaitOptions, CHECKS_ALL, DEFAULT_TIMEOUT_MS, requireTimeout, signalOf } from '../waiting/limits.ts';
import { onAbort } from '../waiting/on-abort.ts';
import { publish } from '../waiting/publish.ts';
import { notePollSuccess, polling, signal } from '../waiting/spin.ts';
import { waitWatcher } from '../waiting/wait-watcher.ts';
import { Waiters } from '../waiting/waiters.ts';
import {
  ARRIVALS,
  arrive,
  COUNT_MASK,
  CRASHED,
  FAILED_EARLY,
  isInRound,
  nextRound,
  poll,
  WAITS_IN,
} from './barrier-kernel.ts';

/** The role of the threads that wait. */
const PARTIES = 1;
/** In the control block: 1 if all parties can run at once. The creator counts the CPUs, as a pinned thread sees only one. */
const FITS_CPUS = FAILED_EARLY + 1;

/** `wait` polls in the kernel for this many pauses, about 2 µs, before it waits as all other calls do. */
const KERNEL_PAUSES = 24; // [explored as 1] affects timing only
/** A thread whose range has thrown never arrives, so a party in a team's loop checks for that after this time. */
const LOOP_CHECK_MS = 10_000;

export interface BarrierOptions {
  /**
   * A party that crashes may have left its phase half done, so the others throw. This is how long they first wait for a thread
   * to replace it. Default: 3,000. `Infinity` waits for a replacement however late it comes.
   */
  readonly replacementTimeoutMs?: number | undefined;
}

interface BarrierData extends SharedData {
  readonly threads: number;
  readonly replacementTimeoutMs: number;
}

/**
 * Create a reusable barrier for this number of threads.
 *
 * @remarks Post it to workers, which call `open` to get their own handle.
 * @example
 * const step = barrier(4);
 * for (const phase of phases) { // in each of the four threads, after open(workerData)
 *   phase();
 *   step.wait(); // what all have written is now visible to all
 * }
 */
export function barrier(threads: number, options: BarrierOptions = {}): Barrier {
  requireWhole('threads', threads, 1, 2 ** 16, 'pass the number of threads that will use it');
  // Anything else is the index that `sizes.map(barrier)` passes.
  if (typeof options === 'object') requireOptions('barrier', options, 'replacementTimeoutMs');
  const { replacementTimeoutMs = 3000 } = options;
  requireTimeout(replacementTimeoutMs);
  const data = createData('barrier', 'parking', { roles: [threads], ownWords: 4, kernelRole: PARTIES });
  const cpus = Math.min(availableCpus(), ownQuota()); // [explored as 2] affects timing only
  data.control[FITS_CPUS] = Number(threads <= cpus); // plain: not shared yet
  return new Barrier({ ...data, threads, replacementTimeoutMs });
}

export class Barrier extends Shared {
  /** The number of threads that must arrive. */
  readonly threads: number;
  /** How long the others wait for a thread to replace a party that has crashed. */
  readonly replacementTimeoutMs: number;
  readonly #calls: Calls<'arrive' | 'poll'> = compiled(BARRIER_KERNEL, this.memory) ?? {
    arrive: (_, __, threads) => +arrive(this.control, this.#seat!, threads),
    poll: (_, __, pauses) => poll(this.control, this.#seat!, pauses),
  };
  readonly #controlAt = this.control.byteOffset;
  readonly #waiters = new Waiters(this, READY, {
    check: () => this.#requireParties(),
    pollsLong: this.control[FITS_CPUS] ? 'always' : 'never', // plain: constant
  });
  /** The words of this thread's seat, if it has one. */
  #seat: Words | undefined;
  #seatAt = 0;
  /** Since when this call knows that a crashed thread is missing. */
  #missingSince: number | undefined;

  constructor(data: BarrierData) {
    super(data);
    this.threads = data.threads;
    this.replacementTimeoutMs = data.replacementTimeoutMs;
  }

  /**
   * Block until all threads have called `wait` or `waitAsync`. Returns false on a timeout. A call that times out or
   * throws withdraws its arrival, and the others keep waiting.
   *
   * @throws Error if a party has crashed and no other thread has taken its place in time; on the main thread also if after 10 s
   *   some thread has not opened the barrier yet, or has ended.
   */
  wait(timeoutMs?: number): boolean {
    requireTimeout(timeoutMs);
    const seat = this.#arrive();
    return this.#poll(timeoutMs) || this.#block(seat, timeoutMs);
  }

  #poll(timeoutMs: number | undefined): boolean {
    const pauses = timeoutMs === 0 || polling.wasSkipped ? 0 : KERNEL_PAUSES;
    const paused = this.#calls.poll(this.#controlAt, this.#seatAt, pauses);
    if (paused > 0) notePollSuccess();
    return paused >= 0;
  }

  #block(seat: Words, timeoutMs: number | undefined): boolean {
    const tryPass = (): true | undefined => this.#tryPass(seat);
    const watcher = waitWatcher.current;
    const limitMs = timeoutMs ?? (watcher ? LOOP_CHECK_MS : DEFAULT_TIMEOUT_MS);
    try {
      while (!tryPass() && !this.#waiters.block(tryPass, limitMs, 'wait()')) {
        if (timeoutMs !== undefined) break;
        if (watcher?.isLoopStopped())
          throw codedError('ERR_CROSSCORE_TIMEOUT', 'wait() has given up, because its parallel loop has stopped.');
        if (Number.isFinite(DEFAULT_TIMEOUT_MS)) this.#requireMembers();
      }
    } catch (error) {
      if (this.#withdraw(seat)) throw error;
    }
    return !this.#withdraw(seat);
  }

  /** The async form of `wait`. It is fulfilled if the last thread arrives before an abort. */
  async waitAsync(options?: AwaitOptions): Promise<void> {
    const abort = signalOf(options);
    const seat = this.#arrive();
    let isWithdrawn = false;
    const withdraw = (): boolean => (isWithdrawn ||= this.#withdraw(seat));
    const unsubscribe = onAbort(abort, withdraw); // at once, so that no later arrival counts this one
    try {
      await this.#waiters.wait(() => this.#tryPass(seat), { signal: abort });
    } catch (error) {
      if (abort?.aborted ? isWithdrawn : withdraw()) throw error;
    } finally {
      unsubscribe();
    }
  }

  /** Give up this thread's place, unless it is waiting, so that another thread can take it. */
  override leave(thread: number = threadId): void {
    if (thread !== threadId || !this.#seat?.[WAITS_IN]) super.leave(thread);
  }

  protected vacate(role: number, seat: i32, departure: Departure, isOwn: boolean, thread: number): void {
    // If the program has terminated a thread that is no party, nothing is missing.
    // [relaxed] pairs with isPartyMissing's load
    if (departure === 'crashed' && (isOwn || hasFailed(thread))) Atomics.store(this.control, FAILED_EARLY, 1);
    if (role !== PARTIES) return;
    this.#withdraw(holdsOf(this.seats[role], seat));
    // [relaxed] pairs with isPartyMissing's load
    if (departure === 'crashed') Atomics.store(this.control, CRASHED, maxThreadId() + 1);
    if (isOwn) this.#seat = undefined;
  }

  /** Returns the words of this thread's seat. */
  #arrive(): Words {
    const seat = this.#seat ?? this.#enter();
    if (seat[WAITS_IN] !== 0)
      throw codedError(
        'ERR_CROSSCORE_INVALID_STATE',
        'This thread is already waiting at the barrier. Await its previous call first.',
      );
    this.#missingSince = undefined;
    publish();
    polling.hasSent = true;
    if (this.#calls.arrive(this.#controlAt, this.#seatAt, this.threads) !== 0) signal(this.control, READY);
    return seat;
  }

  #enter(): Words {
    const full = (taken: readonly number[]): string =>
      `The barrier is for ${this.threads} threads, and ${taken.join(', ')} already use it. If threads take turns at it, each must call leave() after its last wait. If all of them are to meet, create it for more threads.`;
    this.#seat = holdsOf(this.seats[PARTIES], this.seat(PARTIES, full));
    this.#seatAt = this.#seat.byteOffset;
    return this.#seat;
  }

  #tryPass(seat: Words): true | undefined {
    return poll(this.control, seat, 0) >= 0 || undefined;
  }

  /** Takes back a seat's arrival. `false`: there is none, or the last thread has arrived. */
  #withdraw(seat: Words): boolean {
    // Ends with a success or a complete round; a failed exchange means that another thread has arrived or withdrawn.
    while (seat[WAITS_IN] !== 0) {
      const arrivals = Atomics.load(this.control, ARRIVALS); // [acquire] as in poll
      if (!isInRound(arrivals, seat[WAITS_IN])) break;
      if ((arrivals & COUNT_MASK) === this.threads) {
        nextRound(this.control, arrivals);
        break;
      }
      // [relaxed] success: the round was not complete; pairs with the additions in arrive
      if (Atomics.compareExchange(this.control, ARRIVALS, arrivals, arrivals - 1) !== arrivals) continue;
      seat[WAITS_IN] = 0;
      return true;
    }
    seat[WAITS_IN] = 0;
    return false;
  }

  #isPartyMissing(): boolean {
    const [members, parties] = [seatedThreads(this.seats[MEMBERS]), seatedThreads(this.seats[PARTIES])];
    if (parties.length === this.threads) return false;
    // [relaxed] both are checked again at the next tick; pair with the stores in vacate and nextRound
    const firstNew = Atomics.load(this.control, CRASHED);
    const hasFailedEarly = Atomics.load(this.control, FAILED_EARLY) !== 0;
    if (firstNew !== 0) return !members.some((thread) => thread >= firstNew);
    // The main thread has a handle whether or not it takes part.
    return hasFailedEarly && new Set([...parties, ...members.filter((thread) => thread !== 0)]).size < this.threads;
  }

  #requireParties(): void {
    this.#missingSince = this.#isPartyMissing() ? (this.#missingSince ?? nowMs()) : undefined;
    if (this.#missingSince !== undefined && nowMs() - this.#missingSince >= this.replacementTimeoutMs)
      throw codedError(
        'ERR_CROSSCORE_THREAD_ENDED',
        `A thread that uses the barrier has crashed or was terminated, and no other has taken its place within ${this.replacementTimeoutMs / 1000} s: start one, and wait again.`,
      );
  }

  /** A step may take longer than the default timeout, but all threads must be there. */
  #requireMembers(): void {
    const members = seatedThreads(this.seats[MEMBERS]).length;
    if (members < this.threads || CHECKS_ALL)
      throw codedError(
        'ERR_CROSSCORE_TIMEOUT',
        `wait() has waited for ${DEFAULT_TIMEOUT_MS / 1000} s, and ${members} of ${this.threads} threads have the barrier: find out why the others do not arrive.`,
      );
  }
}
