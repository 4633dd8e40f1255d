/** Fairness within a thread: among its async calls, and between them and its event loop. */
import { scheduler } from 'node:timers/promises';
import { idleMs, nowMs } from '../threads/host.ts';
import { onAbort } from './on-abort.ts';
import { type Entry, Queue } from './queue.ts';

export interface Queued {
  readonly hasSignal: boolean;
  start(): void;
  reject(error: unknown): void;
}

/** Lets async calls go one after the other, in the order in which they came. */
export class Turns {
  readonly #queued = new Queue<Queued>();
  #isTaken = false;

  get isIdle(): boolean {
    return !this.#isTaken;
  }

  /** Returns a promise if earlier calls are pending. Call `leave` afterwards, unless it rejects. */
  enter(signal: AbortSignal | undefined, stop: AbortSignal | undefined): Promise<void> | undefined {
    if (this.#isTaken) return this.#queue(signal, stop);
    this.#isTaken = true;
    return undefined;
  }

  /** As `enter`, with callbacks. If it returns an entry, the call must `withdraw` that once it starts or ends. */
  request(call: Queued): Entry<Queued> | undefined {
    if (this.#isTaken) return this.#queued.push(call);
    this.#isTaken = true;
    return undefined;
  }

  withdraw(entry: Entry<Queued>): void {
    this.#queued.remove(entry);
  }

  leave(): void {
    const next = this.#queued.first?.value;
    if (next) next.start();
    else this.#isTaken = false;
  }

  /** The first call has waited in vain: so would the others, one after the other. */
  rejectUnsignalled(error: unknown): void {
    for (const queued of [...this.#queued]) if (!queued.hasSignal) queued.reject(error);
  }

  #queue(signal: AbortSignal | undefined, stop: AbortSignal | undefined): Promise<void> {
    return new Promise((resolve, reject) => {
      const dequeue = (): void => {
        this.#queued.remove(entry);
        for (const unsubscribe of subscriptions) unsubscribe();
      };
      const queued: Queued = {
        hasSignal: signal !== undefined,
        start() {
          dequeue();
          resolve();
        },
        reject(error) {
          dequeue();
          reject(error);
        },
      };
      const entry = this.#queued.push(queued);
      const subscriptions = [signal, stop].map((each) => onAbort(each, () => queued.reject(each?.reason)));
    });
  }
}

/** How long a thread may go on taking what is there without returning to its event loop. */
const TURN_MS = 0.5;
let since = nowMs();

/** Reading the clock takes as long as the rest of a call: where calls follow each other closely, only each eighth does. */
const READ_EVERY = 8;
let unread = 0;
let readAt = 0;
let idleSeenMs = 0;

/** Whether the event loop may have waited for `TURN_MS`. */
export function isTurnDue(): boolean {
  if (--unread > 0) return false;
  const now = nowMs();
  const hasPaused = now - readAt > TURN_MS / (4 * READ_EVERY);
  if (hasPaused) skipIdleTime(now);
  const due = now - since >= TURN_MS;
  unread = due || hasPaused ? 0 : READ_EVERY;
  readAt = now;
  return due;
}

/** An event loop that was idle has had its turn. That ended no earlier than if all the idle time had followed the last reading. */
function skipIdleTime(now: number): void {
  const totalMs = idleMs();
  if (totalMs > idleSeenMs) since = Math.min(now, Math.max(since, readAt) + totalMs - idleSeenMs);
  idleSeenMs = totalMs;
}

/** A program that awaits one item after the other would never let its event loop go on if all are there already. */
export async function takeTurn(): Promise<void> {
  await scheduler.yield(); // fake timers replace setImmediate, but not this
  since = nowMs();
  idleSeenMs = idleMs();
}
