/** Something that one thread does while all who need it wait. */

import { threadId } from 'node:worker_threads';
import { OWN, READY } from '../control.ts';
import { codedError } from '../memory/errors.ts';
import { createData, Shared, type SharedData } from '../shared.ts';
import { findSeat, holdsOf, takeSeat } from '../threads/seats.ts';
import { type AwaitOptions, requireTimeout, signalOf } from '../waiting/limits.ts';
import { Waiters } from '../waiting/waiters.ts';
import { callSection, during, type Section, tooLate } from './section.ts';

/** The role of the thread that runs the initialization. Its one seat is the lock, which a thread that ends thus releases. */
const RUNNER = 1;
/** In the control block: 1 once an initialization has returned. */
const DONE = OWN;

/**
 * Create a one-time initialization.
 *
 * @remarks Post it to workers, which call `open` to get their own handle.
 * @example
 * const filled = once();
 * filled.run(() => fill(table)); // in each thread: one fills the table, the others wait for it
 */
export function once(): Once {
  return new Once(createData('once', 'once', { roles: [1], ownWords: 1 }));
}

export class Once extends Shared {
  /** Vacating the seat wakes them. */
  readonly #waiters = new Waiters(this, READY);

  constructor(data: SharedData) {
    super(data);
  }

  /**
   * Run `initialize` unless a thread has already completed it, blocking while another thread runs it. If it throws, the
   * next thread tries its own. Returns whether this call ran it.
   *
   * @throws Error named TimeoutError if the other thread has not finished after `timeoutMs`.
   */
  run(initialize: Section<void>, timeoutMs?: number): boolean {
    requireTimeout(timeoutMs);
    const isMine = this.#begin() ?? this.#block(timeoutMs);
    if (isMine === undefined) throw tooLate('run()', timeoutMs);
    if (!isMine) return false;
    let isDone = false;
    try {
      during(initialize, () => {}, 'runAsync()');
      isDone = true;
    } finally {
      this.#end(isDone);
    }
    return true;
  }

  /** The async form of `run`. The initialization may await anything except this same call. */
  async runAsync(initialize: () => void | PromiseLike<void>, options?: AwaitOptions): Promise<boolean> {
    const signal = signalOf(options);
    if (!(this.#begin() ?? (await this.#waiters.wait(this.#begin, { signal })))) return false;
    let isDone = false;
    try {
      await callSection(initialize);
      isDone = true;
    } finally {
      this.#end(isDone);
    }
    return true;
  }

  /**
   * Abandon an initialization that a terminated thread left unfinished. This has no effect on the calling thread, whose
   * initialization ends only when its function returns or throws.
   */
  override leave(thread: number = threadId): void {
    if (thread !== threadId) super.leave(thread);
  }

  protected vacate(): void {}

  #block(timeoutMs: number | undefined): boolean | undefined {
    if (this.#isRunning())
      throw codedError(
        'ERR_CROSSCORE_DEADLOCK',
        'This thread is already running the initialization. Wait for it with await runAsync().',
      );
    return this.#waiters.block(this.#begin, timeoutMs, 'run()');
  }

  #isRunning(): boolean {
    return findSeat(this.seats[RUNNER]) >= 0;
  }

  #isDone(): boolean {
    return Atomics.load(this.control, DONE) !== 0; // [acquire] sees the initialized data; pairs with end's store
  }

  /** Whether this call must run it; undefined while another one does. */
  readonly #begin = (): boolean | undefined => {
    if (this.#isDone()) return false;
    if (this.#isRunning() || takeSeat(this.seats[RUNNER]) < 0) return undefined;
    // A seat without holds is freed when its handle is collected, without waking the waiters.
    holdsOf(this.seats[RUNNER], 0)[0] = 1; // plain: this thread's own, until it has ended
    if (!this.#isDone()) return true;
    super.leave(); // the last runner finished after the first check
    return false;
  };

  #end(isDone: boolean): void {
    if (isDone) Atomics.store(this.control, DONE, 1); // [release] pairs with isDone's load
    super.leave();
  }
}
