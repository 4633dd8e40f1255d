/** A call of `select` that sleeps. Wake-ups only mark a queue as ready; one loop makes all attempts, so it takes one item. */
import { isInWorker, recover, type Shared } from '../shared.ts';
import { onAbort } from '../waiting/on-abort.ts';
import type { Subscription } from '../waiting/subscription.ts';
import type { Attempt } from '../waiting/wait.ts';
import type { Waiters } from '../waiting/waiters.ts';
import { type Sleeper, unwatch, watch } from '../waiting/watchdog.ts';
import type { End } from './drain.ts';

/** What `select` needs of a ring or a channel: where its async consumers wait, and their attempt. */
export interface Source<T = unknown> {
  readonly waiters: Waiters;
  readonly take: Attempt<T | End>;
}

export interface Case {
  readonly source: Source & { readonly queue: Shared };
  /** In the caller's array. */
  readonly index: number;
}

export interface Taken {
  readonly index: number;
  readonly value: unknown;
}

/** No item is a symbol, and each copy of the package has its own END. */
export function isEnd(value: unknown): value is End {
  return typeof value === 'symbol';
}

export class Selection implements Sleeper {
  readonly hasSignal: boolean;
  readonly #signal: AbortSignal | undefined;
  readonly #cases: readonly Case[];
  /** By index. Undefined: the queue is closed and empty. */
  readonly #subscriptions: (Subscription<unknown> | undefined)[];
  /** The indices at which an attempt is due. */
  readonly #ready: number[] = [];
  #error: unknown;
  #resume: (() => void) | undefined;

  constructor(cases: readonly Case[], signal: AbortSignal | undefined) {
    this.hasSignal = signal !== undefined;
    this.#signal = signal;
    this.#cases = cases;
    this.#subscriptions = new Array(cases.length);
  }

  /** Resolves to undefined once all queues are closed and empty. */
  async wait(): Promise<Taken | undefined> {
    const unsubscribe = onAbort(this.#signal, () => this.#resume?.());
    for (const { source, index } of this.#cases) {
      const onReady = (): void => {
        this.#ready.push(index);
        this.#resume?.();
      };
      const subscriber = { hasSignal: this.hasSignal, onReady, onError: this.fail };
      this.#subscriptions[index] = source.waiters.subscribe(source.take, subscriber);
      this.#ready.push(index);
    }
    const watched = watch(this);
    let failure: unknown;
    try {
      for (;;) {
        this.#signal?.throwIfAborted();
        const taken = this.#takeReady();
        if (taken || !this.#subscriptions.some(Boolean)) return taken;
        failure = this.#error;
        if (failure) throw failure;
        await new Promise<void>((resolve) => {
          this.#resume = resolve;
        });
      }
    } finally {
      unwatch(watched);
      unsubscribe();
      for (const subscription of this.#subscriptions) subscription?.end(failure);
    }
  }

  #takeReady(): Taken | undefined {
    for (const index of this.#ready) {
      const value = this.#subscriptions[index]?.next();
      if (value === undefined) continue;
      if (!isEnd(value)) return { index, value };
      this.#subscriptions[index]!.end();
      this.#subscriptions[index] = undefined;
    }
    this.#ready.length = 0;
    return undefined;
  }

  canEnd(): boolean {
    return this.#cases.some(({ source, index }) => {
      const subscription = this.#subscriptions[index];
      return subscription && (subscription.isBackingOff || isInWorker(source.queue));
    });
  }

  tick(): void {
    try {
      recover();
    } catch (error) {
      this.fail(error);
    }
  }

  /** Consumers make no reservations. */
  suspend(): void {}

  readonly fail = (error: unknown): void => {
    this.#error = error;
    this.#resume?.();
  };
}
