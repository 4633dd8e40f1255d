/**
 * Fewer wake-ups for the senders of a full queue.
 *
 * A sender that every receive wakes sends one message and sleeps again, and the receiver, which is the slower thread, pays
 * for each wake-up. So a sender that has to sleep again backs off: it sleeps on the event HALF_EMPTY instead of ROOM, as a
 * socket's writer waits for its low-water mark. The receiver has half a queue of work meanwhile.
 *
 * A receiver may stop before the queue is half empty, so a backoff lasts BACKOFF_MS at most. If the receiver has stopped, it
 * may have been waiting for the sender: the next sleep is then on ROOM, after another such backoff the next two, then four
 * and so on. Only a sleep on ROOM is unlimited, so an idle sender uses no CPU.
 */
import type { i32, Words } from '../../contract.ts';
import { BACKOFF_ENDS, HALF_EMPTY, LAST_RECEIVE } from '../control.ts';
import { nowMs } from '../threads/host.ts';
import type { Backoff } from './backoff.ts';
import { isAwaited, prepare, SHARED } from './event.ts';
import { signal } from './spin.ts';

const BACKOFF_MS = 10;
/** A receiver that has taken nothing for this long counts as stopped. */
const STOPPED_MS = BACKOFF_MS / 2;
const MAX_SKIPPED = 1024;

export class SenderBackoff implements Backoff {
  // `declare`: V8 treats a field as constant only if it is written once.
  declare private readonly control: Words;
  readonly event: i32 = HALF_EMPTY;
  readonly durationMs: number = BACKOFF_MS;
  readonly replacesPolling: boolean = false;
  readonly #isHalfEmpty: () => boolean;
  #skips = 1;
  #skipsLeft = 1;

  /** @param isHalfEmpty - must load the queue's positions atomically. */
  constructor(control: Words, isHalfEmpty: () => boolean) {
    this.control = control;
    this.#isHalfEmpty = isHalfEmpty;
  }

  begin(): i32 | undefined {
    if (this.#skipsLeft > 0) return undefined;
    // [relaxed] affects timing only; pairs with received's load
    Atomics.store(this.control, BACKOFF_ENDS, (nowMs() + BACKOFF_MS + 1) | 0);
    const epoch = prepare(this.control, HALF_EMPTY, SHARED);
    return this.#isHalfEmpty() ? undefined : epoch;
  }

  skipped(): void {
    if (this.#skipsLeft > 0) this.#skipsLeft--;
  }

  end(): void {
    // [relaxed] affects timing only; pairs with received's store
    const hasStopped = ((nowMs() - Atomics.load(this.control, LAST_RECEIVE)) | 0) > STOPPED_MS;
    this.#skipsLeft = hasStopped ? this.#skips : 0;
    this.#skips = hasStopped ? Math.min(2 * this.#skips, MAX_SKIPPED) : 1;
  }

  /** For a receiver, after it has made room. */
  received(): void {
    const { control } = this;
    if (!isAwaited(control, HALF_EMPTY)) return;
    const now = nowMs() | 0;
    Atomics.store(control, LAST_RECEIVE, now); // [relaxed] affects timing only; pairs with end's load
    // A sender that its timer has woken leaves the waiter bit set, and the signal clears it.
    // [relaxed] affects timing only; pairs with begin's store
    const hasEnded = ((now - Atomics.load(control, BACKOFF_ENDS)) | 0) > 0;
    if (hasEnded || this.#isHalfEmpty()) signal(control, HALF_EMPTY);
  }
}
