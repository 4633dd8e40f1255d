/** Mutual exclusion between threads, and between the async calls of each. */

import { threadId } from 'node:worker_threads';
import { createWithSpare } from '../../arena.ts';
import type { i32, LockSpec, Words } from '../../contract.ts';
import futex from '../../locks/futex.ts';
import { type Algorithm, algorithmOf, type Calls, compiled } from '../algorithm.ts';
import { BROKEN, isReserved, READY } from '../control.ts';
import { DEFAULT_ALGORITHMS, defaultThreads } from '../defaults.ts';
import { codedError } from '../memory/errors.ts';
import { requireOptions } from '../options.ts';
import { createData, HOLDERS, recover, Shared, type SharedData } from '../shared.ts';
import { isThenable } from '../thenable.ts';
import { type Departure, holdingThreads, holdsOf, takeSpacedSeat } from '../threads/seats.ts';
import type { Exit } from '../threads/threads.ts';
import { type AwaitOptions, DEFAULT_TIMEOUT_MS, requireTimeout, signalOf } from '../waiting/limits.ts';
import { signal } from '../waiting/spin.ts';
import { MAX_BYPASSES } from '../waiting/ticket.ts';
import { Waiters } from '../waiting/waiters.ts';
import { during, duringAsync, Guard, type GuardPromise, type Section, tooLate } from './section.ts';

/** The role of the threads that lock. The words of a seat are 1 while its thread holds the mutex, and while it is in a lock's own queue. */
const LOCKERS = 1;

export interface MutexOptions {
  /** How many threads may use the mutex. Default: 64, or four per CPU if that is more. */
  readonly threads?: number | undefined;
  /**
   * A name from the catalogue, or an imported algorithm (your own runs in JavaScript). With `recoverable`, other
   * threads can `repair` the mutex after its holder has ended. Default: `futex`.
   */
  readonly algorithm?: string | LockSpec | undefined;
}

interface MutexData extends SharedData {
  readonly threads: number;
}

/**
 * Create a mutual-exclusion lock. It is not reentrant.
 *
 * @remarks Post it to workers, which call `open` to get their own handle.
 * @example
 * const total = mutex();
 * total.run(() => sums[0]++); // and so in each worker, after open(workerData)
 */
export function mutex(options: MutexOptions = {}): Mutex {
  requireOptions('mutex', options, 'threads', 'algorithm');
  const { threads = defaultThreads(), algorithm = DEFAULT_ALGORITHMS.mutex } = options;
  const { spec } = lockOf(algorithm);
  const create = (spare: number): Words => createWithSpare(spec, [threads], spare);
  const data = createData('mutex', spec.name, { roles: [threads], create, kernelRole: LOCKERS });
  return new Mutex({ ...data, threads }, algorithm);
}

function lockOf(asked: string | LockSpec): Algorithm<LockSpec> {
  return algorithmOf<LockSpec>('lock', asked);
}

/** The functions of mutex-kernel.ts, compiled if they can be. The plain accesses are those of that file. */
function lockCalls(algorithm: Algorithm<LockSpec>, data: SharedData): Calls<'acquire' | 'release'> {
  const { words, control } = data;
  const seats = data.seats[LOCKERS];
  const lock = algorithm.spec;
  // Here a thread can be terminated at each atomic operation, and a queue lock may make another one after it has acquired.
  const mayBeTorn = lock.family === 'queue';
  return (
    compiled(algorithm, data.memory) ?? {
      acquire(_, __, heldAt, self, barges) {
        const held = (heldAt - seats.byteOffset) / 4;
        if (!barges && isReserved(control)) return 0;
        if (mayBeTorn) seats[held + 1] = 1;
        const isAcquired = lock.tryLock?.(words, self);
        if (isAcquired) seats[held] = 1;
        seats[held + 1] = 0;
        return isAcquired ? 1 : 0;
      },
      release(_, __, heldAt, self) {
        const held = (heldAt - seats.byteOffset) / 4;
        lock.unlock(words, self);
        seats[held] = 0;
        return 1;
      },
    }
  );
}

const LEFT_HOLDING =
  "A thread left while it held a mutex, so no thread can acquire it any more. Use run(), or mutex({ algorithm: 'recoverable' }).";
const NOT_AWAITED = 'A critical section ended before its waitAsync() did. Await the call, inside runAsync().';

/** A section of `runAsync`, or of `run`, which is over before anything that it awaits. */
interface Held {
  isOver: boolean;
}
const BLOCKING: Held = { isOver: true };

/** The mutexes that this thread holds. They must not be collected: they report a thread that ends without unlocking. */
const pinned: Mutex[] = []; // a Set takes 50 ns more

/** No waiting call starves: see ticket.ts. `tryLock` and a timeout of 0 take a free mutex even if calls wait. */
export class Mutex extends Shared<LockSpec> {
  /** How many threads may use the mutex. */
  readonly threads: number;
  readonly #lock = this.chosen.spec;
  readonly #calls = lockCalls(this.chosen, this);
  readonly #at = this.words.byteOffset;
  readonly #controlAt = this.control.byteOffset;
  readonly #waiters = new Waiters(this, READY, {
    mayOthersProceed: () => !this.isHeld,
    maxBypasses: MAX_BYPASSES,
    asksForHandoff: true,
    pollsLong: 'never',
  });
  /** This thread's seat; -1: none yet. */
  #self: i32 = -1;
  /** Plain accesses: only this thread uses the words of its seat, until it has ended. */
  #held: Words = new Int32Array(1);
  #heldAt = 0;
  /** A copy of the seat's first word. Seats may share a cache line, which a read would take away from the holder. */
  #isHeld = false;
  /** The section of `run` or `runAsync` that holds the mutex. */
  #section: Held | undefined;
  /** The guard whose acquisition holds the mutex. */
  #guard: Guard | undefined;

  constructor(data: MutexData, algorithm: string | LockSpec = data.algorithm) {
    super(data, lockOf(algorithm));
    this.threads = data.threads;
  }

  /** Whether this thread holds the mutex. */
  get isHeld(): boolean {
    return this.#isHeld;
  }

  /** Acquire the mutex, blocking until it is free. Returns false on a timeout. */
  lock(timeoutMs?: number): boolean {
    if (!this.#acquire(timeoutMs, 'lock()')) return false;
    this.#checkOwner();
    return true;
  }

  /** Acquire the mutex without waiting. Returns false if it is held. */
  tryLock(): boolean {
    if (this.isHeld) return false;
    if (this.#self < 0) this.#enter();
    if (!(this.#tryFairly() || this.#barge() || (recover() && this.#barge()))) return false;
    this.#checkOwner();
    return true;
  }

  /**
   * The async form of `lock`. Afterwards call `unlock`, or release the guard.
   *
   * @example using guard = await lock.lockAsync();
   */
  lockAsync<G = Guard>(options?: AwaitOptions): GuardPromise<G>;
  lockAsync(options?: AwaitOptions): Promise<Guard> {
    try {
      const abort = signalOf(options);
      const mayAttempt = this.#self >= 0 && !this.isHeld && this.#waiters.mayAttemptNow();
      if (!(mayAttempt && this.#tryFairly())) return this.#lockInTurn(abort);
      this.#checkOwner();
      return Promise.resolve(this.#newGuard());
    } catch (error) {
      return Promise.reject(error);
    }
  }

  /**
   * Acquire the mutex as `lock` does, and return a guard for `using`.
   *
   * @throws Error named TimeoutError if another thread still holds the mutex after `timeoutMs`.
   * @example using guard = lock.guard();
   */
  guard(timeoutMs?: number): Guard {
    if (!this.lock(timeoutMs)) throw tooLate('guard()', timeoutMs);
    return this.#newGuard();
  }

  /** Release the mutex. Throws if this thread does not hold it. */
  unlock(): void {
    if (!this.isHeld)
      throw codedError(
        'ERR_CROSSCORE_INVALID_STATE',
        'This thread does not hold the mutex: call lock() before unlock().',
      );
    const maySleep = this.#calls.release(this.#at, this.#controlAt, this.#heldAt, this.#self) !== 0;
    this.#isHeld = false;
    if (maySleep) signal(this.control, READY);
    this.#guard = undefined;
    this.#unpin();
  }

  /**
   * Run the critical section with the mutex held, and release it even if the section throws. Returns what the section
   * returns.
   *
   * @throws Error named TimeoutError if another thread still holds the mutex after `timeoutMs`.
   */
  run<T>(section: Section<T>, timeoutMs?: number): T {
    if (!this.lock(timeoutMs)) throw tooLate('run()', timeoutMs);
    this.#section = BLOCKING;
    return during(section, this.#end, 'runAsync()');
  }

  /** The async form of `run`, whose section may await. A section that awaits the same mutex again deadlocks. */
  async runAsync<T>(section: () => T | PromiseLike<T>, options?: AwaitOptions): Promise<T> {
    await this.#lockAsync(signalOf(options));
    const held = { isOver: false };
    this.#section = held;
    return duringAsync(section, () => {
      held.isOver = true;
      if (this.#section !== held) throw codedError('ERR_CROSSCORE_INVALID_STATE', NOT_AWAITED);
      this.#end();
    });
  }

  /** Releases a mutex while `wait` blocks: for conditions. */
  static suspendBlocking<T>(mutex: Mutex, wait: () => T, lockTimeoutMs: number | undefined): T {
    const guard = mutex.#guard;
    mutex.unlock();
    try {
      return wait();
    } finally {
      mutex.lock(lockTimeoutMs);
      mutex.#guard = guard;
    }
  }

  /** Releases a mutex while `wait` runs: for conditions. */
  static async suspend(mutex: Mutex, wait: () => Promise<unknown>): Promise<void> {
    const [section, guard] = [mutex.#section, mutex.#guard];
    if (section === BLOCKING) throw codedError('ERR_CROSSCORE_INVALID_STATE', NOT_AWAITED);
    mutex.#section = undefined;
    mutex.unlock();
    await wait().finally(async () => {
      await mutex.#lockAsync(undefined);
      mutex.#section = section;
      mutex.#guard = guard;
      if (!section?.isOver) return;
      mutex.#section = undefined;
      mutex.unlock();
      throw codedError('ERR_CROSSCORE_INVALID_STATE', NOT_AWAITED);
    });
  }

  /**
   * For the algorithm `recoverable`: after a thread has ended while it held the mutex, `lock` throws until `section`
   * has made the data consistent. If several threads call `repair`, only one runs its section.
   */
  repair(section: Section<void>): void {
    this.#acquire(undefined, 'repair()');
    try {
      if (!this.#lock.ownerDied?.(this.words)) return;
      during(section, () => {}, 'a function that returns when the data is consistent');
      this.#lock.repaired?.(this.words, this.#self);
    } finally {
      this.unlock();
    }
  }

  /**
   * Give up this thread's slot, so that another can use the mutex. A thread that ends does so by itself; with the algorithm
   * `recoverable`, that also releases the mutex.
   */
  override leave(thread: number = threadId): void {
    if (thread === threadId && this.isHeld && !this.#lock.abandon)
      throw codedError('ERR_CROSSCORE_THREAD_ENDED', LEFT_HOLDING);
    super.leave(thread);
  }

  protected [HOLDERS](): number[] {
    return holdingThreads(this.seats[LOCKERS], (holds) => holds[0] !== 0); // plain: see holdingThreads
  }

  protected override exit(exit: Exit): void {
    const isLost = this.isHeld && !this.#lock.abandon;
    super.exit(exit);
    if (isLost) throw codedError('ERR_CROSSCORE_THREAD_ENDED', LEFT_HOLDING);
  }

  protected vacate(role: number, seat: i32, _: Departure, isOwn: boolean): void {
    if (role !== LOCKERS) return;
    if (this.#lock.abandon) this.#lock.abandon(this.words, seat);
    // plain: the owner is this thread or has ended. [seq-cst] before the wake-ups; pairs with the load in requireIntact
    else if (holdsOf(this.seats[LOCKERS], seat).includes(1)) Atomics.store(this.control, BROKEN, 1);
    if (!isOwn) return;
    if (this.isHeld) this.#unpin();
    this.#guard = undefined;
    this.#isHeld = false;
    this.#self = -1;
    this.#held = new Int32Array(1);
  }

  #newGuard(): Guard {
    this.#guard = new Guard(this.#releaseGuard);
    return this.#guard;
  }

  readonly #releaseGuard = (guard: Guard): void => {
    if (this.#guard === guard) this.unlock();
  };

  readonly #end = (): void => {
    this.#section = undefined;
    this.unlock();
  };

  #acquire(timeoutMs: number | undefined, call: string): boolean {
    requireTimeout(timeoutMs);
    if (this.isHeld)
      throw codedError(
        'ERR_CROSSCORE_DEADLOCK',
        'This thread already holds the mutex, which is not reentrant. Call unlock() first, or use lockAsync().',
      );
    if (this.#self < 0) this.#enter();
    return this.#tryFairly() || this.#block(timeoutMs, call);
  }

  #block(timeoutMs: number | undefined, call: string): boolean {
    const hasTimeout = Number.isFinite(timeoutMs);
    // A thread cannot leave an algorithm's own queue, not even after the main thread's default timeout.
    const mayQueue = !Number.isFinite(timeoutMs ?? DEFAULT_TIMEOUT_MS) && this.#lock.fairness !== 'none';
    const mustQueue = !hasTimeout && !this.#lock.tryLock;
    if (mayQueue || mustQueue) return this.#queue(call);
    // A call with a timeout reports a dead holder as it reports a live one.
    const attempt = hasTimeout ? this.#bargeOrWait : this.#bargeIfIntact;
    return this.#waiters.block(attempt, timeoutMs, call) ?? false;
  }

  readonly #bargeOrWait = (): true | undefined => this.#barge() || undefined;
  readonly #bargeIfIntact = (): true | undefined => this.#barge() || this.#requireIntact();

  /** Waits as the algorithm does, and so in its order, once no older call has reserved the mutex. */
  #queue(call: string): true {
    this.#waiters.block(() => this.#requireIntact() ?? true, Number.POSITIVE_INFINITY, call);
    this.#held[1] = 1; // plain, as all here: see #held
    this.#lock.lock(this.words, this.#self);
    this.#held[0] = 1;
    this.#held[1] = 0;
    this.#isHeld = true;
    pinned.push(this);
    return true;
  }

  async #lockInTurn(abort: AbortSignal | undefined): Promise<Guard> {
    const locked = this.#lockAsync(abort);
    if (isThenable(locked)) await locked;
    return this.#newGuard();
  }

  #lockAsync(abort: AbortSignal | undefined): true | Promise<true> {
    return this.#waiters.attemptOrWait(this.#attempt, { signal: abort });
  }

  readonly #attempt = (): true | undefined => this.tryLock() || this.#requireIntact();

  #tryFairly(): boolean {
    if (this.#calls.acquire(this.#at, this.#controlAt, this.#heldAt, this.#self, 0) === 0) return false;
    this.#isHeld = true;
    pinned.push(this);
    return true;
  }

  /** Ignores a reservation: a waiter has checked that with its ticket. */
  #barge(): boolean {
    if (!this.#lock.tryLock)
      throw codedError(
        'ERR_CROSSCORE_INVALID_STATE',
        `${this.algorithm} can only block: use the default algorithm, or lock().`,
      );
    if (this.#calls.acquire(this.#at, this.#controlAt, this.#heldAt, this.#self, 1) === 0) return false;
    this.#isHeld = true;
    pinned.push(this);
    return true;
  }

  #unpin(): void {
    if (pinned.at(-1) === this) pinned.pop();
    else pinned.splice(pinned.indexOf(this), 1);
  }

  #requireIntact(): undefined {
    if (Atomics.load(this.control, BROKEN) !== 0) throw codedError('ERR_CROSSCORE_THREAD_ENDED', LEFT_HOLDING); // [seq-cst] pairs with vacate's store
  }

  #checkOwner(): void {
    if (!this.#lock.ownerDied?.(this.words)) return;
    this.unlock();
    throw codedError(
      'ERR_CROSSCORE_THREAD_ENDED',
      'A thread ended while it held the mutex: call repair() to make the data consistent.',
    );
  }

  #enter(): void {
    // Adjacent seats would add a cache-line transfer to each handoff. Other algorithms may give a seat's number a meaning.
    if (this.#lock === futex) takeSpacedSeat(this.seats[LOCKERS]);
    this.#self = this.seat(
      LOCKERS,
      () => `The mutex has reached its thread limit of ${this.threads}. Raise it with mutex({ threads }).`,
    );
    this.#held = holdsOf(this.seats[LOCKERS], this.#self);
    this.#heldAt = this.#held.byteOffset;
  }
}
