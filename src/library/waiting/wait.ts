/** One call that waits. `next` is the waiter's half of the protocol in event.ts, for blocking and async calls alike. */
import { pause } from '../../atomics/pause.ts';
import type { i32, Words } from '../../contract.ts';
import { recover } from '../shared.ts';
import type { Backoff } from './backoff.ts';
import { EXCLUSIVE, prepare, SHARED } from './event.ts';
import { type Pace, signal } from './spin.ts';
import { Ticket } from './ticket.ts';

/** Does what a call waits for, if it can. Undefined: not now. It may throw. */
export type Attempt<T> = () => T | undefined;

/** How the calls of one method wait. */
export interface Policy extends Pace {
  /**
   * Present if a signal wakes only one blocked thread. All calls must then wait for the same condition. Returns whether that
   * may still be true when a call has ended; a later change must signal.
   */
  readonly mayOthersProceed?: () => boolean;
  /** Present if the calls take tickets (ticket.ts): the wake-ups in vain after which one reserves the object. */
  readonly maxBypasses?: number;
  /**
   * Whether a blocking call asks for a handoff before it sleeps. It needs `maxBypasses`. Until then the call polls without a
   * ticket, which would cost a cache-line transfer, and defers to every reservation.
   */
  readonly asksForHandoff?: boolean;
  /** Present if a call may back off. For `maxBypasses`, each backoff counts as a wake-up in vain. */
  readonly backoff?: Backoff;
  /** Whether a reservation lapses now and then: see ticket.ts. It needs `maxBypasses`. */
  readonly lapses?: boolean;
  /** Called at every tick of a sleep; throws to end the wait. */
  readonly check?: () => void;
}

const MAX_SUSPENSIONS = 4;

/** About 5 µs. */
const HANDOFF_POLLS = 64; // [explored as 1] affects timing only

export class Wait<T> {
  /** Where to sleep after `next` has failed: on this futex word, while it has this value. */
  word: i32 = 0;
  epoch: i32 = 0;
  readonly #control: Words;
  readonly #event: i32;
  readonly #policy: Policy;
  readonly #attempt: Attempt<T>;
  readonly #ticket: Ticket | undefined;
  #wakeUps = 0;
  #suspensions = 0;
  /** It has used up a wake-up that was meant for one of several waiters. */
  #owesSignal = false;

  constructor(control: Words, event: i32, policy: Policy, attempt: Attempt<T>) {
    this.#control = control;
    this.#event = event;
    this.#policy = policy;
    this.#attempt = attempt;
    this.#ticket = policy.maxBypasses === undefined ? undefined : new Ticket(control, event, policy.lapses);
  }

  readonly attempt: Attempt<T> = () => (this.#ticket?.mustDefer() ? undefined : this.#attempt());

  /** Whether it waits for an older call, which proceeds or loses its reservation in time. */
  get isDeferring(): boolean {
    return this.#ticket?.mustDefer() ?? false;
  }

  /** Present if the next sleep is a backoff: it must end after this time, which counts as being woken. */
  get backoffMs(): number | undefined {
    const { backoff } = this.#policy;
    return this.word === backoff?.event ? backoff.durationMs : undefined;
  }

  /**
   * Polls briefly with a reservation. A holder that locks again at once hardly ever leaves the object free for a poll, and a
   * handoff to a spinning thread costs far less than waking one.
   */
  awaitHandoff(): T | undefined {
    this.#ticket!.reserve();
    try {
      for (let polls = 0; polls < HANDOFF_POLLS && this.#ticket!.hasReserved; polls++) {
        const result = this.#attempt();
        if (result !== undefined) return result;
        pause();
      }
      return undefined;
    } finally {
      this.yield(); // the reservation of a sleeping thread would idle the object
    }
  }

  /** Prepares to sleep, then attempts. */
  next(isBlocking: boolean): T | undefined {
    // The holder of the reservation waits for another condition than those that defer to it, so it gets every signal.
    const isExclusive = isBlocking && this.#policy.mayOthersProceed && !this.#ticket?.hasReserved;
    const kind = isExclusive ? EXCLUSIVE : SHARED;
    const backoffEpoch = this.#beginBackoff();
    this.word = backoffEpoch === undefined ? this.#event + kind : this.#policy.backoff!.event;
    this.epoch = backoffEpoch ?? prepare(this.#control, this.#event, kind);
    const result = this.attempt();
    if (result !== undefined || !this.#ticket || this.#wakeUps < this.#policy.maxBypasses!) return result;
    return this.#reserve() ? this.next(isBlocking) : undefined;
  }

  /** After a backoff, or a sleep that a signal has ended. The caller goes on with `next`, which sets the waiter bit again. */
  woken(isSignalled: boolean): void {
    this.#wakeUps++;
    if (this.backoffMs === undefined) this.#policy.backoff?.skipped?.();
    else this.#policy.backoff!.end(isSignalled);
    if (this.word === this.#event + EXCLUSIVE) this.#owesSignal = true;
  }

  /**
   * After TICK_MS without a wake-up: deals with dead and unresponsive threads, which then signals. It makes no attempt, so it
   * cannot hide a lost wake-up. `true`: call `next`, as the call must sleep on the other word.
   */
  tick(): boolean {
    recover();
    this.#policy.check?.();
    return this.#ticket !== undefined && !this.#ticket.mustDefer() && this.#reserve();
  }

  /**
   * The thread of this async call is about to block. The call gives up its reservation, which would stall others until it
   * expires. For a block at another object it does so only a few times, or a thread that often blocks would starve it.
   */
  suspend(isSameObject: boolean): void {
    if (this.#ticket?.hasReserved && (isSameObject || this.#suspensions++ < MAX_SUSPENSIONS)) this.yield();
  }

  /** Gives up the reservation, and passes on what other waiters have missed because of this one. */
  yield(): void {
    const hadReserved = this.#ticket?.withdraw();
    if ((hadReserved || this.#owesSignal) && (this.#policy.mayOthersProceed?.() ?? true))
      signal(this.#control, this.#event);
  }

  /** A call that has the reservation, or is about to take it, must not let the object idle. */
  #beginBackoff(): i32 | undefined {
    const { backoff, maxBypasses } = this.#policy;
    if (!backoff) return undefined;
    const isReserving = this.#ticket !== undefined && (this.#wakeUps >= maxBypasses! || this.#ticket.hasReserved);
    return isReserving ? undefined : backoff.begin();
  }

  /** `true`: the call has the reservation, but is prepared to sleep as an exclusive waiter. */
  #reserve(): boolean {
    this.#ticket!.reserve();
    return this.word === this.#event + EXCLUSIVE && this.#ticket!.hasReserved;
  }
}
