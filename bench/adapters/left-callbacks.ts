/**
 * Counts the timers and I/O requests that a function's calls leave behind. Its hook slows every promise of the thread for good,
 * so no timed thread may use it.
 */
import { createHook } from 'node:async_hooks';
import { nowMs, realTimers } from '../../src/lab/harness/real-clock.ts';

/** A slow job of the thread pool, such as hashing a password, calls back within this time. */
const MAX_WAIT_MS = 500;
const POLL_MS = 5;
/** Ticks and microtasks run between the calls, and timers are counted by themselves. */
const NO_REQUESTS = ['PROMISE', 'TickObject', 'Microtask', 'Timeout'];

/** Nothing waits for an unreferenced timer, such as that of `AbortSignal.timeout`, and Node.js lists none. */
function activeTimers(): number {
  return process.getActiveResourcesInfo().filter((type) => type === 'Timeout').length;
}

export class LeftCallbacks {
  /** By type, the async ids of the resources that have not called back. A synchronous call of zlib or crypto leaves one too. */
  readonly #pending = new Map<string, Set<number>>();
  /** A type that calls back between the calls does not pile up: the function waits for it. */
  readonly #served = new Set<string>();
  readonly #timersBefore = activeTimers();
  /** The type of each resource that has called back after the last call. */
  #late: string[] | undefined;
  readonly #hook = createHook({
    init: (id, type) => {
      if (this.#late || this.#served.has(type) || NO_REQUESTS.includes(type)) return;
      this.#pending.set(type, (this.#pending.get(type) ?? new Set<number>()).add(id));
    },
    before: (id) => {
      const type = this.#forget(id);
      if (type === undefined) return;
      if (this.#late) this.#late.push(type);
      else {
        this.#served.add(type);
        this.#pending.delete(type);
      }
    },
    destroy: (id) => this.#forget(id),
  }).enable();

  /** This is an upper bound. Counting the timers is too slow to do after each call. */
  get size(): number {
    return this.#timers + this.requests;
  }

  /** The callbacks that may be work for the thread pool or the system. */
  get requests(): number {
    return this.#sizeOf(() => true);
  }

  get #timers(): number {
    return activeTimers() - this.#timersBefore;
  }

  #sizeOf(isCounted: (type: string) => boolean): number {
    let size = 0;
    for (const [type, ids] of this.#pending) if (isCounted(type)) size += ids.size;
    return size;
  }

  #forget(id: number): string | undefined {
    for (const [type, ids] of this.#pending) if (ids.delete(id)) return type;
    return undefined;
  }

  /** Call it after the last call. It lets the event loop run, and returns how many were really left. */
  async count(): Promise<number> {
    const timers = this.#timers;
    const late: string[] = [];
    this.#late = late;
    const deadlineMs = nowMs() + MAX_WAIT_MS;
    // A request is still running if another of its type has called back.
    const running = (): number => this.#sizeOf((type) => late.includes(type));
    do await new Promise((resolve) => realTimers.setTimeout(resolve, POLL_MS));
    while (this.requests > 0 && running() === 0 && nowMs() < deadlineMs);
    return late.length + running() + timers;
  }

  close(): void {
    this.#hook.disable();
  }
}
