/** A call's place among the async waiters of one event, while it waits at several. */
import type { Listener } from './listener.ts';
import type { Entry } from './queue.ts';
import type { Queued, Turns } from './turns.ts';
import type { Attempt } from './wait.ts';

export interface Subscriber {
  readonly hasSignal: boolean;
  /** An attempt may succeed now. It must not be made inside this callback. */
  readonly onReady: () => void;
  readonly onError: (error: unknown) => void;
}

export interface Subscription<T> {
  /** Whether a timer will end the current sleep. */
  readonly isBackingOff: boolean;
  /** Attempts, if it is this call's turn. After a failure, `onReady` says when to call it again. */
  next(): T | undefined;
  /** Call it once. @param error - of the watchdog, which also ends the calls behind this one. */
  end(error?: unknown): void;
}

export class TurnSubscription<T> implements Subscription<T>, Queued {
  readonly #turns: Turns;
  readonly #listener: Listener;
  readonly #attempt: Attempt<T>;
  readonly #subscriber: Subscriber;
  /** Undefined once it has the turn. */
  #entry: Entry<Queued> | undefined;

  constructor(turns: Turns, listener: Listener, attempt: Attempt<T>, subscriber: Subscriber) {
    this.#turns = turns;
    this.#listener = listener;
    this.#attempt = attempt;
    this.#subscriber = subscriber;
    this.#entry = turns.request(this);
  }

  get hasSignal(): boolean {
    return this.#subscriber.hasSignal;
  }

  get isBackingOff(): boolean {
    return this.#listener.isBackingOff;
  }

  start(): void {
    this.#turns.withdraw(this.#entry!);
    this.#entry = undefined;
    this.#subscriber.onReady();
  }

  reject(error: unknown): void {
    this.#subscriber.onError(error);
  }

  next(): T | undefined {
    return this.#entry ? undefined : this.#listener.next(this.#attempt, this.#subscriber.onReady);
  }

  end(error?: unknown): void {
    if (this.#entry) {
      this.#turns.withdraw(this.#entry);
      return;
    }
    if (error) this.#turns.rejectUnsignalled(error);
    this.#listener.detach();
    this.#turns.leave();
  }
}
