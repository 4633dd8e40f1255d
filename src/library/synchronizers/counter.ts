/** A number to which all threads add. */

import { createWithSpare } from '../../arena.ts';
import perThread from '../../atomics/counters/per-thread.ts';
import type { CounterSpec, i32, Words } from '../../contract.ts';
import { type Algorithm, algorithmOf } from '../algorithm.ts';
import { DEFAULT_ALGORITHMS, defaultThreads } from '../defaults.ts';
import { rangeError, typeError } from '../memory/errors.ts';
import { quoted } from '../memory/quoted.ts';
import { requireOptions } from '../options.ts';
import { createData, Shared, type SharedData } from '../shared.ts';
import type { Departure } from '../threads/seats.ts';
import { UNKNOWN } from './counter-kernel.ts';
import { ADDERS, createTotal, sharedCountWords, type Total } from './counter-totals.ts';

const MAX_EXACT = 2 ** 53;

export interface CounterOptions {
  /** How many threads may add. Default: 64, or four per CPU if that is more. */
  readonly threads?: number | undefined;
  /** A name from the catalogue, or an imported algorithm (your own runs in JavaScript). Default: `per-thread`. */
  readonly algorithm?: string | CounterSpec | undefined;
}

interface CounterData extends SharedData {
  readonly threads: number;
}

/**
 * Create a shared counter.
 *
 * By default the counter is sharded: each thread adds to its own word, so threads do not contend, but `value` can be
 * stale. With the algorithm `fetch-add`, it is always current. `add` returns nothing, so a thread that decides by the
 * previous value, as a rate limiter does, needs `Atomics.add` or a mutex.
 *
 * @remarks Post it to workers, which call `open` to get their own handle.
 * @example
 * const requests = counter();
 * requests.add(); // and so in each worker, after open(workerData)
 */
export function counter(options: CounterOptions = {}): Counter {
  requireOptions('counter', options, 'threads', 'algorithm');
  const { threads = defaultThreads(), algorithm = DEFAULT_ALGORITHMS.counter } = options;
  const { spec } = counterOf(algorithm);
  if (spec.updates === 'lossy')
    throw typeError(`The algorithm ${spec.name} loses additions. Omit the algorithm to get one that does not.`);
  const ownWords = spec === perThread ? 0 : sharedCountWords(threads);
  const create = (spare: number): Words => createWithSpare(spec, [threads], spare);
  const data = createData('counter', spec.name, { roles: [threads], ownWords, create, kernelRole: ADDERS });
  return new Counter({ ...data, threads }, algorithm);
}

function counterOf(asked: string | CounterSpec): Algorithm<CounterSpec> {
  return algorithmOf<CounterSpec>('counter', asked);
}

export class Counter extends Shared<CounterSpec> {
  /** How many threads may add. */
  readonly threads: number;
  readonly #total: Total = createTotal(this, this.chosen);
  #hasSeat = false;

  constructor(data: CounterData, algorithm: string | CounterSpec = data.algorithm) {
    super(data, counterOf(algorithm));
    this.threads = data.threads;
  }

  /**
   * The exact sum of all additions. With `per-thread`, it includes what other threads added before they last synchronized
   * with this one through a message, a lock or a latch; later additions may be missing.
   *
   * @throws RangeError while the sum is beyond ±2⁵³, where a number would be rounded.
   */
  get value(): number {
    const total = this.#total.readNarrow();
    return total === UNKNOWN ? exactNumber(this.#total.read()) : total;
  }

  /** Add an integer (default: 1), which may be negative. */
  add(amount = 1): void {
    if (amount !== (amount | 0) || !this.#total.tryAdd(amount)) this.#addSlowly(amount);
  }

  protected vacate(role: number, _seat: i32, departure: Departure, isOwn: boolean): void {
    if (role === ADDERS && departure === 'crashed') this.#total.noteCrash?.();
    if (!isOwn) return;
    this.#hasSeat = false;
    this.#total.leave();
  }

  #addSlowly(amount: number): void {
    if (!Number.isInteger(amount) || Math.abs(amount) > MAX_EXACT)
      throw typeError(`Expected an integer from -2^53 to 2^53, found ${quoted(amount)}.`);
    if (!this.#hasSeat) this.#enter();
    const isAdded = amount === (amount | 0) && this.#total.tryAdd(amount);
    if (!isAdded) this.#total.addWithCheckpoint(amount);
  }

  #enter(): void {
    const seat = this.seat(
      ADDERS,
      () => `The counter has reached its thread limit of ${this.threads}. Raise it with counter({ threads }).`,
    );
    this.#total.enter(seat);
    this.#hasSeat = true;
  }
}

function exactNumber(total: bigint): number {
  if (total <= MAX_EXACT && total >= -MAX_EXACT) return Number(total);
  throw rangeError(`The counter's value is ${total}, which a number cannot hold exactly. Count in larger units.`);
}
