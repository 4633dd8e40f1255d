/**
 * How a pool and its threads wait for messages: the waiter's half of the protocol in event.ts. They never block, so timers
 * and I/O go on, and a sleep has no timeout, so an idle thread uses no CPU.
 */
import type { i32, Words } from '../../contract.ts';
import { allocateWords } from '../memory/blocks.ts';
import { prepare, SHARED, WAITER_BIT, wakeAll } from '../waiting/event.ts';
import { LONG_SPIN_MS, type Pace, Poller } from '../waiting/spin.ts';

/** Where the event lies in the words of `createEvent`. */
export const EVENT: i32 = 0;

export function createEvent(): Words {
  return allocateWords(2);
}

export class Waiter {
  readonly #event: Words;
  readonly #isReady: () => true | undefined;
  readonly #poller: Poller;
  /** Whether a `waitAsync` is pending. One cannot be cancelled, so the next sleep uses it again. */
  #isRegistered = false;
  #resume: (() => void) | undefined;

  /** @param isReady - whoever makes it true then signals `event`, or causes a call of `wake` in this thread. */
  constructor(event: Words, pollsLong: Required<Pace>['pollsLong'], isReady: () => boolean) {
    this.#poller = new Poller({ pollsLong, maxPauses: 1 });
    this.#event = event;
    this.#isReady = () => isReady() || undefined;
  }

  /** Polls for the condition, unless that has been in vain lately. Returns whether it holds. */
  poll(mayBlock = false): boolean {
    // What holds already is no success of polling: the other thread may have run on this CPU.
    if (this.#isReady()) return true;
    return this.#poller.poll(this.#isReady, mayBlock ? undefined : LONG_SPIN_MS) ?? false;
  }

  /** Returns a promise to sleep on, unless the condition holds. Check it again afterwards. */
  sleep(): Promise<void> | undefined {
    const epoch = prepare(this.#event, EVENT, SHARED);
    if (this.#isReady()) {
      this.wake();
      return undefined;
    }
    if (!this.#isRegistered) {
      const wait = Atomics.waitAsync(this.#event, EVENT + SHARED, epoch); // pairs with the wake in event.ts
      if (!wait.async) return undefined;
      this.#isRegistered = true;
      void wait.value.then(this.#onNotified);
    }
    return new Promise((resolve) => {
      this.#resume = resolve;
    });
  }

  /** For a team, whose threads have nothing else to do. The profiler knows this name, and counts the wait as idle. */
  blockUntilReady(): void {
    while (!this.#isReady()) {
      const epoch = prepare(this.#event, EVENT, SHARED);
      if (!this.#isReady()) Atomics.wait(this.#event, EVENT + SHARED, epoch); // pairs with the wake in event.ts
    }
  }

  /** Ends a sleep from within this thread. */
  readonly wake = (): void => {
    // [relaxed] only tells senders that this side is awake; pairs with the load of isAwaited. No other waiter needs the bit
    Atomics.and(this.#event, EVENT + SHARED, ~WAITER_BIT);
    this.#resume?.();
    this.#resume = undefined;
  };

  /** Call it when a thread has ended, which may have owed a signal. It also frees a pending `waitAsync`. */
  interrupt(): void {
    wakeAll(this.#event, EVENT + SHARED);
  }

  readonly #onNotified = (): void => {
    this.#isRegistered = false;
    this.wake();
  };
}
