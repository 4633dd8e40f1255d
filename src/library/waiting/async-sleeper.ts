/**
 * Lets the watchdog and abort signals end the sleep of an async call. The calls at one event take turns, so one sleeper serves
 * them all: setting one up for each call is a large part of a slow stream's CPU time.
 */
import type { Words } from '../../contract.ts';
import { isInWorker, type Shared } from '../shared.ts';
import { wakeAll } from './event.ts';
import type { Cancel } from './limits.ts';
import { onAbort } from './on-abort.ts';
import type { Wait } from './wait.ts';
import { type Sleeper, unwatch, type Watch, watch } from './watchdog.ts';

export class AsyncSleeper implements Sleeper {
  hasSignal = false;
  /** Why the current call must fail, unless its next attempt succeeds. */
  failure: { readonly error: unknown } | undefined;
  readonly #object: Shared;
  #wait: Wait<unknown> | undefined;
  #watch: Watch | undefined;
  #unsubscribe: (() => void) | undefined;
  #lastStop: AbortSignal | undefined;

  constructor(object: Shared) {
    this.#object = object;
  }

  /** Call it before the first sleep of a call, and `end` after the last. */
  begin(wait: Wait<unknown>, { signal, stop }: Cancel): void {
    this.hasSignal = signal !== undefined;
    this.#wait = wait;
    this.#unsubscribe = signal && onAbort(signal, this.#interrupt);
    // This listener stays until its iterator or stream is collected. At worst, it wakes another call in vain.
    if (stop !== this.#lastStop) onAbort(stop, this.#interrupt);
    this.#lastStop = stop;
    this.#watch = watch(this);
  }

  end(): void {
    unwatch(this.#watch!);
    this.#unsubscribe?.();
    this.#wait = this.#unsubscribe = this.failure = undefined;
  }

  canEnd(): boolean {
    const wait = this.#wait!;
    return wait.isDeferring || wait.backoffMs !== undefined || isInWorker(this.#object);
  }

  suspend(control: Words): void {
    this.#wait!.suspend(control === this.#object.control);
  }

  tick(): void {
    try {
      this.#wait!.tick();
    } catch (error) {
      this.fail(error);
    }
  }

  fail(error: unknown): void {
    this.failure = { error };
    this.#interrupt();
  }

  /** Atomics.waitAsync cannot be cancelled, and keeps its memory alive until it is woken. */
  readonly #interrupt = (): void => {
    if (this.#wait) wakeAll(this.#object.control, this.#wait.word);
  };
}
