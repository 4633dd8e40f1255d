/**
 * Fewer wake-ups for the receivers of a queue with `maxDelayMs`: the mirror image of sender-backoff.ts.
 *
 * A receiver that has emptied the queue sleeps on the event OVERDUE instead of READY, for `maxDelayMs` at most. Senders signal
 * that event only if they find the queue full or close it. If the receiver finds nothing after its delay, it sleeps on READY,
 * so the next item wakes it at once and an idle receiver uses no CPU.
 *
 * A sender at full speed would fill the queue during every delay, and then wait for the receiver to wake. So after a delay that
 * a signal has ended, the receiver waits as usual until RETRY_MS have passed since that delay began.
 */
import type { i32, Words } from '../../contract.ts';
import { OVERDUE } from '../control.ts';
import { nowMs } from '../threads/host.ts';
import type { Backoff } from './backoff.ts';
import { prepare, SHARED } from './event.ts';
import { signal } from './spin.ts';

/** A wake-up in this time costs a sender about 1 % of its speed. */
const RETRY_MS = 10;

export class ReceiverDelay implements Backoff {
  // `declare`: V8 treats a field as constant only if it is written once.
  declare private readonly control: Words;
  declare readonly durationMs: number;
  readonly event: i32 = OVERDUE;
  readonly #isOpenAndEmpty: () => boolean;
  /** Whether this thread has received anything since its last delay began, and when it first did. */
  #hasReceived = false;
  #receivedAtMs = 0;
  #beganAtMs = 0;
  #retryAtMs = 0;

  /** @param isOpenAndEmpty - must load the queue's words atomically. */
  constructor(control: Words, maxDelayMs: number, isOpenAndEmpty: () => boolean) {
    this.control = control;
    this.durationMs = maxDelayMs;
    this.#isOpenAndEmpty = isOpenAndEmpty;
  }

  /** A poll would catch the items of a fast stream one by one, and keep a CPU busy. */
  get replacesPolling(): boolean {
    return this.#isDue();
  }

  begin(): i32 | undefined {
    if (!this.#isDue()) return undefined;
    const epoch = prepare(this.control, OVERDUE, SHARED);
    // An attempt can fail at a full or closed queue while another thread is in its call. That thread signals only READY.
    if (!this.#isOpenAndEmpty()) return undefined;
    this.#hasReceived = false;
    this.#beganAtMs = nowMs();
    return epoch;
  }

  end(isSignalled: boolean): void {
    if (isSignalled) this.#retryAtMs = this.#beganAtMs + RETRY_MS;
  }

  /** For a receiver that has taken an item. Only its first one since a delay reads the clock. */
  received(): void {
    if (this.#hasReceived) return;
    this.#hasReceived = true;
    this.#receivedAtMs = nowMs();
  }

  /** For a sender that has found the queue full or has closed it: ends the delays of all receivers. */
  cutShort(): void {
    if (this.durationMs > 0) signal(this.control, OVERDUE);
  }

  #isDue(): boolean {
    if (this.durationMs === 0 || !this.#hasReceived) return false;
    const now = nowMs();
    // A receiver that was busy for longer than a delay has now looked again, and has found nothing.
    if (now - this.#receivedAtMs > this.durationMs) this.#hasReceived = false;
    return this.#hasReceived && now >= this.#retryAtMs;
  }
}
