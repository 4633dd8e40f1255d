/** The calls of one thread that wait at one event of an object: they spin, then sleep, blocking or async. */
import type { i32, Words } from '../../contract.ts';
import { isReserved } from '../control.ts';
import { recover, type Shared, usersOf } from '../shared.ts';
import { nowMs } from '../threads/host.ts';
import { AsyncSleeper } from './async-sleeper.ts';
import { type Cancel, DEFAULT_TIMEOUT_MS, defaultTimeoutError, requireTimeout } from './limits.ts';
import { Listener } from './listener.ts';
import { publish } from './publish.ts';
import { type Handoff, LONG_SPIN_MS, Poller, signal } from './spin.ts';
import { type Subscriber, type Subscription, TurnSubscription } from './subscription.ts';
import { isTurnDue, Turns, takeTurn } from './turns.ts';
import { type Attempt, type Policy, Wait } from './wait.ts';
import { waitWatcher } from './wait-watcher.ts';
import { hasSleepers, suspendSleepers, TICK_MS } from './watchdog.ts';

/** The attempt of a push. `isAtCall` is true until the push begins to wait. */
export type PutAttempt = (isAtCall?: boolean) => true | undefined;

export interface AsyncCall extends Cancel {
  /** See `Poller.poll`. */
  readonly batchLength?: number;
}

export class Waiters {
  readonly #object: Shared;
  readonly #control: Words;
  readonly #event: i32;
  readonly #policy: Policy;
  readonly #hasTickets: boolean;
  readonly #pollsWithTicket: boolean;
  readonly #handoff: Handoff | undefined;
  readonly #turns = new Turns();
  readonly #poller: Poller;
  #isPaused = false;
  /** A call on the slow path settles a microtask after its turn. It counts until then, so that no fast call settles first. */
  #slowCalls = 0;
  /** The event loop's next turn, while finished pushes wait for it to settle. Later calls must not settle before them. */
  #loopTurn: Promise<void> | undefined;
  #listener: Listener | undefined;
  #sleeper: AsyncSleeper | undefined;

  constructor(object: Shared, event: i32, policy: Policy = {}) {
    this.#object = object;
    this.#control = object.control;
    this.#event = event;
    this.#policy = policy;
    this.#hasTickets = policy.maxBypasses !== undefined;
    this.#pollsWithTicket = this.#hasTickets && !policy.asksForHandoff;
    this.#handoff = policy.asksForHandoff ? createHandoff(this.#control, event, policy) : undefined;
    this.#poller = new Poller(policy);
  }

  /** Whether a new async call would be the first in line. */
  get isIdle(): boolean {
    return this.#turns.isIdle && !this.#isPaused;
  }

  /** Whether a call that has to wait now should not poll. */
  get skipsPolling(): boolean {
    return this.#policy.backoff?.replacesPolling ?? false;
  }

  /** Async calls make no attempts until `resume`: the last one has left something for its caller to finish. */
  pause(): void {
    this.#isPaused = true;
  }

  resume(): void {
    if (!this.#isPaused) return;
    this.#isPaused = false;
    signal(this.#control, this.#event);
  }

  /**
   * Blocks this thread until `attempt` returns something else than undefined. Returns undefined after `timeoutMs`.
   *
   * @param call - the caller's name, for errors: `pop()`.
   * @param batchLength - see `Poller.poll`.
   */
  block<T>(attempt: Attempt<T>, timeoutMs: number | undefined, call: string, batchLength?: number): T | undefined {
    requireTimeout(timeoutMs);
    publish();
    recover();
    if (timeoutMs === 0) return attempt();
    suspendSleepers(this.#control);
    // Without a ticket, polling needs no Wait. Most calls end here, and then leave no garbage.
    const pollsHere = !this.#pollsWithTicket && !this.skipsPolling;
    const polled = pollsHere ? this.#poller.poll(attempt, timeoutMs, this.#handoff, batchLength) : undefined;
    return polled === undefined ? this.#blockInWait(attempt, timeoutMs, call) : polled;
  }

  #blockInWait<T>(attempt: Attempt<T>, timeoutMs: number | undefined, call: string): T | undefined {
    const wait = new Wait(this.#control, this.#event, this.#policy, attempt);
    const watcher = timeoutMs === undefined ? waitWatcher.current : undefined;
    try {
      const soon = this.#pollsWithTicket ? this.#poller.poll(wait.attempt, timeoutMs) : undefined;
      if (soon !== undefined) return soon;
      const startMs = nowMs();
      const deadline = startMs + (timeoutMs ?? DEFAULT_TIMEOUT_MS);
      const check = watcher && ((): void => watcher.check(call, nowMs() - startMs, () => usersOf(this.#object)));
      do {
        const result = wait.next(true);
        if (result !== undefined) return result;
      } while (wait.backoffMs === undefined ? this.#sleep(wait, deadline, check) : this.#backOff(wait, deadline));
    } finally {
      wait.yield();
      watcher?.end();
    }
    if (timeoutMs === undefined) throw defaultTimeoutError(call);
    return undefined;
  }

  /** `false`: the deadline has passed. */
  #sleep(wait: Wait<unknown>, deadline: number, check: (() => void) | undefined): boolean {
    const timeLeft = (): number => (Number.isFinite(deadline) ? deadline - nowMs() : deadline); // saves reading the clock
    for (let leftMs = timeLeft(); leftMs > 0; leftMs = timeLeft()) {
      const outcome = this.#sleepOnce(wait, leftMs);
      if (outcome === 'ok') wait.woken(true);
      if (outcome === 'timed-out') check?.();
      if (outcome !== 'timed-out' || (leftMs > TICK_MS && wait.tick())) return true;
    }
    return false;
  }

  /** As `sleep`, but an attempt follows even if the deadline has ended the backoff, because no signal reports progress. */
  #backOff(wait: Wait<unknown>, deadline: number): boolean {
    let leftMs = Math.min(wait.backoffMs!, deadline - nowMs());
    if (leftMs <= 0) return false;
    let outcome = this.#sleepOnce(wait, leftMs);
    while (outcome === 'timed-out' && leftMs > TICK_MS) {
      wait.tick();
      leftMs -= TICK_MS;
      outcome = this.#sleepOnce(wait, leftMs);
    }
    wait.woken(outcome !== 'timed-out');
    return true;
  }

  /** Sleeps until the next tick at most. */
  #sleepOnce(wait: Wait<unknown>, limitMs: number): 'ok' | 'not-equal' | 'timed-out' {
    return Atomics.wait(this.#control, wait.word, wait.epoch, Math.min(limitMs, TICK_MS)); // pairs with the wake in event.ts
  }

  /**
   * As `block`, but the thread returns to its event loop meanwhile. Calls proceed in their order. No attempt follows an
   * abort, and the first attempt that succeeds settles the call.
   */
  wait<T>(attempt: Attempt<T>, cancel: AsyncCall): Promise<T> {
    const earlier = this.#turns.enter(cancel.signal, cancel.stop);
    return this.#slowPath(earlier, attempt, cancel, undefined);
  }

  /** As `wait`, with a fast path: a call that can proceed at once returns its result or throws, without a promise. */
  attemptOrWait<T>(attempt: Attempt<T>, cancel: AsyncCall): T | Promise<T> {
    // The fast path takes the turn too: an attempt may call back, and a call made there must queue behind this one.
    const earlier = this.#turns.enter(cancel.signal, cancel.stop);
    try {
      if (!earlier && this.#maySettleNow() && !this.#isHeldBack()) {
        throwIfCancelled(cancel);
        const result = attempt();
        if (result !== undefined) {
          this.#turns.leave();
          return result;
        }
      }
    } catch (error) {
      this.#turns.leave();
      throw error;
    }
    return this.#slowPath(earlier, attempt, cancel, undefined);
  }

  /**
   * As `wait`, for a push. It writes at the call if it can, because its caller may go on to reuse the item, close the queue or
   * exit. Only the promise waits for the event loop's turn.
   *
   * @param hasMore - for a call of several steps: whether another one follows. Each waits anew, without losing the turn.
   */
  async put(attempt: PutAttempt, cancel: AsyncCall, hasMore?: () => boolean): Promise<void> {
    const earlier = this.#turns.enter(cancel.signal, cancel.stop);
    let mustWait = false;
    try {
      do {
        if (!earlier) throwIfCancelled(cancel);
        mustWait = earlier !== undefined || this.#isHeldBack() || !attempt(true);
      } while (!mustWait && hasMore?.());
    } finally {
      // A push that throws also yields, or a loop that retries it would starve the event loop.
      if (!mustWait) {
        this.#turns.leave();
        if (!this.#maySettleNow()) await this.#nextLoopTurn();
      }
    }
    if (mustWait) await this.#slowPath(earlier, attempt, cancel, hasMore);
  }

  /**
   * Whether a new call may take the fast path. The shortest calls then make the attempt themselves, so that V8 inlines it, and
   * outside an async function, which would allocate its state. That attempt must respect a reservation and must not call back.
   */
  mayAttemptNow(): boolean {
    return this.isIdle && this.#maySettleNow();
  }

  #maySettleNow(): boolean {
    return this.#slowCalls === 0 && this.#loopTurn === undefined && !isTurnDue();
  }

  /** Whether even the first call in line needs the slow path. Only a ticket can tell whether a reservation still holds. */
  #isHeldBack(): boolean {
    return this.#isPaused || (this.#hasTickets && isReserved(this.#control));
  }

  #nextLoopTurn(): Promise<void> {
    if (this.#loopTurn) return this.#loopTurn;
    this.#loopTurn = takeTurn();
    void this.#loopTurn.then(() => {
      this.#loopTurn = undefined;
    });
    return this.#loopTurn;
  }

  #slowPath<T>(
    earlier: Promise<void> | undefined,
    attempt: Attempt<T>,
    cancel: AsyncCall,
    hasMore: (() => boolean) | undefined,
  ): Promise<T> {
    const unlessPaused = (): T | undefined => (this.#isPaused ? undefined : attempt());
    return this.#waitInTurn(earlier, unlessPaused, cancel, hasMore);
  }

  readonly #endSlowCall = (): void => {
    this.#slowCalls--;
  };

  async #waitInTurn<T>(
    earlier: Promise<void> | undefined,
    attempt: Attempt<T>,
    cancel: AsyncCall,
    hasMore: (() => boolean) | undefined,
  ): Promise<T> {
    if (earlier) await earlier;
    this.#slowCalls++;
    try {
      for (;;) {
        const wait = new Wait(this.#control, this.#event, this.#policy, attempt);
        let sleeper: AsyncSleeper | undefined;
        try {
          if (this.#loopTurn) await this.#loopTurn;
          else if (isTurnDue()) await takeTurn();
          throwIfCancelled(cancel);
          let result = this.#pollAsync(wait, cancel.batchLength);
          while (result === undefined) {
            sleeper ??= this.#beginSleeping(wait, cancel);
            result = this.#prepareAsync(wait, sleeper, cancel);
            if (result !== undefined) break;
            const { backoffMs } = wait;
            // Pairs with the wake in event.ts.
            const outcome = await Atomics.waitAsync(this.#control, wait.word, wait.epoch, backoffMs).value;
            if (outcome !== 'not-equal') wait.woken(outcome === 'ok');
            throwIfCancelled(cancel);
          }
          if (!hasMore?.()) return result;
        } finally {
          sleeper?.end();
          wait.yield();
        }
      }
    } finally {
      this.#turns.leave();
      // V8 ends an async stack trace at a promise with two reactions, so this call's own promise must not be used here.
      void Promise.resolve().then(this.#endSlowCall);
    }
  }

  /** For a call that also waits elsewhere, and so does its own sleeping. The policy must have no tickets. */
  subscribe<T>(attempt: Attempt<T>, subscriber: Subscriber): Subscription<T> {
    this.#listener ??= new Listener(this.#control, this.#event, this.#policy.backoff);
    const unlessPaused = (): T | undefined => (this.#isPaused ? undefined : attempt());
    return new TurnSubscription(this.#turns, this.#listener, unlessPaused, subscriber);
  }

  /** What an async call does before it sleeps: it attempts, and then polls. */
  #pollAsync<T>(wait: Wait<T>, batchLength: number | undefined): T | undefined {
    const result = wait.attempt();
    if (result !== undefined) return result;
    publish();
    recover();
    if (hasSleepers() || this.#isPaused || this.skipsPolling) return undefined;
    return this.#poller.poll(wait.attempt, LONG_SPIN_MS, undefined, batchLength);
  }

  #beginSleeping(wait: Wait<unknown>, cancel: Cancel): AsyncSleeper {
    this.#sleeper ??= new AsyncSleeper(this.#object);
    this.#sleeper.begin(wait, cancel);
    return this.#sleeper;
  }

  /** Prepares an async call to sleep, and attempts. Throws if the call must end instead of sleeping. */
  #prepareAsync<T>(wait: Wait<T>, sleeper: AsyncSleeper, cancel: Cancel): T | undefined {
    const result = wait.next(false);
    if (result !== undefined) return result;
    if (sleeper.failure) {
      this.#turns.rejectUnsignalled(sleeper.failure.error);
      throw sleeper.failure.error;
    }
    throwIfCancelled(cancel); // an attempt may call back
    return undefined;
  }
}

function createHandoff(control: Words, event: i32, policy: Policy): Handoff {
  return {
    isReserved: () => isReserved(control),
    request: (attempt) => new Wait(control, event, policy, attempt).awaitHandoff(),
  };
}

function throwIfCancelled({ signal, stop }: Cancel): void {
  signal?.throwIfAborted();
  stop?.throwIfAborted();
}
