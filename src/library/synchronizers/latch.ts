/** A number of tasks, and threads that wait until all are done. */

import { createWithSpare } from '../../arena.ts';
import raw from '../../atomics/synchronizers/latch.ts';
import type { Words } from '../../contract.ts';
import { READY } from '../control.ts';
import { codedError } from '../memory/errors.ts';
import { requireWhole } from '../memory/whole-number.ts';
import { createData, Shared, type SharedData } from '../shared.ts';
import { type AwaitOptions, requireTimeout, signalOf } from '../waiting/limits.ts';
import { publish } from '../waiting/publish.ts';
import { signal } from '../waiting/spin.ts';
import { Waiters } from '../waiting/waiters.ts';

interface LatchData extends SharedData {
  readonly count: number;
}

/**
 * Create a countdown latch, which opens after `count` calls of `countDown` and stays open.
 *
 * @remarks Post it to workers, which call `open` to get their own handle.
 * @example
 * const done = latch(files.length);
 * await done.waitAsync(); // and in a worker, after each file: open(workerData).countDown()
 */
export function latch(count: number): Latch {
  const create = (spare: number): Words => createWithSpare(raw, [count], spare);
  return new Latch({ ...createData('latch', raw.name, { create }), count });
}

export class Latch extends Shared {
  /** The initial count. */
  readonly count: number;
  readonly #waiters = new Waiters(this, READY);

  constructor(data: LatchData) {
    super(data);
    this.count = data.count;
  }

  /** Whether the count has reached zero. */
  get isOpen(): boolean {
    return raw.isOpen(this.words);
  }

  /**
   * Decrease the count by `tasks` (default: 1). Waiters then see everything that this thread wrote before. If the count
   * would become negative, it throws and changes nothing.
   */
  countDown(tasks = 1): void {
    requireWhole('tasks', tasks, 1, 2 ** 31 - 1);
    publish();
    const { words } = this;
    let left = Atomics.load(words, raw.layout.COUNT); // [relaxed] a guess, validated by the exchange
    // Ends with a success or an error; a failed exchange means that another thread has counted down.
    for (let expected = -1; expected !== left; ) {
      if (tasks > left) throw this.#tooMany(left);
      expected = left;
      // [seq-cst] publishes the caller's writes, and precedes the signal; pairs with isOpen's load
      left = Atomics.compareExchange(words, raw.layout.COUNT, expected, expected - tasks);
    }
    if (left === tasks) signal(this.control, READY);
  }

  /** Block until the latch is open. Returns false on a timeout. */
  wait(timeoutMs?: number): boolean {
    requireTimeout(timeoutMs);
    return this.isOpen || (this.#waiters.block(this.#tryPass, timeoutMs, 'wait()') ?? false);
  }

  /** The async form of `wait`. */
  async waitAsync(options?: AwaitOptions): Promise<void> {
    await this.#waiters.wait(this.#tryPass, { signal: signalOf(options) });
  }

  protected vacate(): void {}

  readonly #tryPass = (): true | undefined => this.isOpen || undefined;

  #tooMany(left: number): Error {
    const state = left === 0 ? `is open, as ${this.count} tasks were done` : `waits for only ${left} more of its tasks`;
    return codedError('ERR_CROSSCORE_INVALID_STATE', `The latch ${state}. Create it with a higher count.`);
  }
}
