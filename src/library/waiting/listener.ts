/**
 * An async wait at an event that outlasts the call that began it. `select` waits at many queues and takes from one; the next
 * call finds the waits at the others still pending, and need not repeat them.
 *
 * No wake-up is lost (event.ts): a pending wait has followed a `prepare`, so either the waiter bit is still set, or a signaller
 * has cleared it and the wake-up is on its way. A pending backoff ends by itself.
 */
import type { i32, Words } from '../../contract.ts';
import type { Backoff } from './backoff.ts';
import { prepare, SHARED, wakeAll } from './event.ts';
import type { Attempt } from './wait.ts';
import { atNextTick } from './watchdog.ts';

export class Listener {
  readonly #control: Words;
  readonly #event: i32;
  readonly #backoff: Backoff | undefined;
  #isPending = false;
  /** The event of the last wait. */
  #awaited: i32;
  #onSignal: (() => void) | undefined;

  constructor(control: Words, event: i32, backoff?: Backoff) {
    this.#control = control;
    this.#event = event;
    this.#backoff = backoff;
    this.#awaited = event;
  }

  get isBackingOff(): boolean {
    return this.#isPending && this.#awaited !== this.#event;
  }

  /** Attempts. If that fails, the next signal calls `onSignal`. */
  next<T>(attempt: Attempt<T>, onSignal: () => void): T | undefined {
    this.#onSignal = onSignal;
    if (this.#isPending) return attempt();
    const backoffEpoch = this.#backoff?.begin();
    const backoff = backoffEpoch === undefined ? undefined : this.#backoff;
    const epoch = backoffEpoch ?? prepare(this.#control, this.#event, SHARED);
    const result = attempt();
    if (result !== undefined) return result;
    this.#isPending = true;
    this.#awaited = backoff?.event ?? this.#event;
    // Pairs with the wake in event.ts.
    const { value } = Atomics.waitAsync(this.#control, this.#awaited + SHARED, epoch, backoff?.durationMs);
    void Promise.resolve(value).then(this.#woken);
    return undefined;
  }

  detach(): void {
    this.#onSignal = undefined;
    if (this.#isPending) atNextTick(this.#endIfUnused);
  }

  readonly #woken = (outcome: string): void => {
    if (this.isBackingOff) this.#backoff!.end(outcome !== 'timed-out');
    this.#isPending = false;
    this.#onSignal?.();
  };

  /** Atomics.waitAsync cannot be cancelled, and keeps its memory alive until it is woken. */
  readonly #endIfUnused = (): void => {
    if (this.#isPending && !this.isBackingOff && !this.#onSignal) wakeAll(this.#control, this.#event + SHARED);
  };
}
