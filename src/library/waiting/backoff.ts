/**
 * A backoff is a short sleep on an event that the other end of a queue signals seldom, so that many items share one wake-up:
 * see sender-backoff.ts and receiver-delay.ts. It ends by itself, and the usual protocol of event.ts follows. So it can postpone
 * an attempt, but it cannot lose a wake-up.
 */
import type { i32 } from '../../contract.ts';

export interface Backoff {
  /** A backoff sleeps on the SHARED word of this event. */
  readonly event: i32;
  /** The longest time that a backoff lasts. */
  readonly durationMs: number;
  /** Whether the next wait goes to its backoff without polling. */
  readonly replacesPolling: boolean;
  /** Returns what `prepare` of event.ts returns for `event`, or undefined if the call must sleep as usual. */
  begin(): i32 | undefined;
  /** A backoff was ended by a signal, or else by its timer. */
  end(isSignalled: boolean): void;
  /** A call was woken from a usual sleep. */
  skipped?(): void;
}
