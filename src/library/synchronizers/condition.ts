/** Lets threads wait until data that a mutex protects is as they need it. */

import type { i32 } from '../../contract.ts';
import { OWN, READY } from '../control.ts';
import { codedError, typeError } from '../memory/errors.ts';
import { createData, handleOf, isHandle, recovered, Shared, type SharedData } from '../shared.ts';
import { isThenable } from '../thenable.ts';
import { nowMs } from '../threads/host.ts';
import { type AwaitOptions, requireTimeout, signalOf } from '../waiting/limits.ts';
import { publish } from '../waiting/publish.ts';
import { polling, signal } from '../waiting/spin.ts';
import type { Attempt } from '../waiting/wait.ts';
import { Waiters } from '../waiting/waiters.ts';
import { Mutex } from './mutex.ts';

/** In the control block: the number of notifications, which wraps. */
const SEQUENCE = OWN;

interface ConditionData extends SharedData {
  readonly mutex: Mutex;
}

/**
 * Create a condition variable for data that `mutex` protects. Post it to workers, which call `open` to get their own
 * handle of it and of its mutex.
 *
 * @example
 * const filled = condition(mutex());
 * filled.mutex.run(() => {
 *   filled.wait(() => stock[0] > 0); // releases the mutex while it waits
 *   stock[0]--;
 * });
 * // and in another thread
 * filled.mutex.run(() => stock[0]++);
 * filled.notifyAll();
 */
export function condition(mutex: Mutex): Condition {
  if (!(isHandle(mutex) && mutex.kind === 'mutex'))
    throw typeError('condition() needs a mutex. Pass the result of mutex() or open().');
  return new Condition({ ...createData('condition', 'condition', { ownWords: 1 }), mutex });
}

export class Condition extends Shared {
  /** The mutex that protects the data. */
  readonly mutex: Mutex;
  readonly #waiters = new Waiters(this, READY, { pollsLong: 'for-answers' });

  constructor(data: ConditionData) {
    // First: if the mutex cannot be opened, no handle of the condition must be left.
    const mutex = (handleOf(data.mutex.id) as Mutex | undefined) ?? recovered(new Mutex(data.mutex));
    super(data);
    this.mutex = mutex;
  }

  /**
   * Block until the predicate `isTrue` returns true. Call it with the mutex held: the mutex is released during the
   * wait, and held while the predicate runs and after the call. Returns false on a timeout.
   */
  wait(isTrue: () => boolean, timeoutMs?: number): boolean {
    requireTimeout(timeoutMs);
    const deadline = nowMs() + (timeoutMs ?? 0);
    // With a timeout, the main thread's default one must not apply to the mutex either.
    const lockTimeoutMs = timeoutMs === undefined ? undefined : Number.POSITIVE_INFINITY;
    const { suspendBlocking } = this.mutex.constructor as typeof Mutex; // as in waitAsync
    let leftMs = timeoutMs;
    while (!this.#check(isTrue)) {
      const isNotified = this.#prepare();
      const notified = suspendBlocking(
        this.mutex,
        () => this.#waiters.block(isNotified, leftMs, 'wait()'),
        lockTimeoutMs,
      );
      if (timeoutMs !== undefined) leftMs = Math.max(0, deadline - nowMs());
      if (!notified || leftMs === 0) return this.#check(isTrue);
    }
    return true;
  }

  /** The async form of `wait`, for use inside `mutex.runAsync`. */
  async waitAsync(isTrue: () => boolean, options?: AwaitOptions): Promise<void> {
    const abort = signalOf(options);
    const { suspend } = this.mutex.constructor as typeof Mutex; // it may come from another copy of the package
    while (!this.#check(isTrue)) {
      const isNotified = this.#prepare();
      await suspend(this.mutex, () => this.#waiters.wait(isNotified, { signal: abort }));
      abort?.throwIfAborted();
    }
  }

  /**
   * Wake all waiters, which test their predicates again. Call it after every change that they may wait for. The
   * change needs the mutex, but this call does not.
   */
  notifyAll(): void {
    publish();
    polling.hasSent = true;
    Atomics.add(this.control, SEQUENCE, 1); // [seq-cst] before the signal; pairs with the loads in prepare
    signal(this.control, READY);
  }

  /**
   * Wake at least one waiter. It wakes all of them, because a single one might time out, be aborted or have another
   * predicate.
   */
  notifyOne(): void {
    this.notifyAll();
  }

  protected vacate(): void {}

  #check(isTrue: () => boolean): boolean {
    if (typeof isTrue !== 'function')
      throw typeError('wait() needs a predicate function, such as wait(() => stock[0] > 0).');
    if (!this.mutex.isHeld)
      throw codedError(
        'ERR_CROSSCORE_INVALID_STATE',
        'This thread does not hold the mutex: wait inside mutex.run(), or waitAsync inside runAsync().',
      );
    const answer: unknown = isTrue();
    if (isThenable(answer))
      throw typeError('The predicate is an async function or returns a promise. Pass a synchronous function.');
    return Boolean(answer);
  }

  /** Returns what is true after the next notification. The mutex is held, so the change that it announces comes later. */
  #prepare(): Attempt<true> {
    const sequence = (): i32 => Atomics.load(this.control, SEQUENCE); // [seq-cst] pairs with notifyAll's add
    const seen = sequence();
    return () => sequence() !== seen || undefined;
  }
}
