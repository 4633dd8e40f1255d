/** What a ring and a channel have in common: producers, consumers, and closing. */

import { threadId } from 'node:worker_threads';
import { LINE_WORDS } from '../../atomics/layout.ts';
import type { i32, SubjectSpec } from '../../contract.ts';
import type { Algorithm } from '../algorithm.ts';
import { BROKEN, CLOSED, HALF_EMPTY, PRODUCERS_LEFT, READY, ROOM } from '../control.ts';
import { codedError, rangeError, typeError } from '../memory/errors.ts';
import { quoted } from '../memory/quoted.ts';
import { type Layout, leaveLast, MEMBERS, Shared, type SharedData } from '../shared.ts';
import { type Departure, holdsOf } from '../threads/seats.ts';
import { hasFailed } from '../threads/threads.ts';
import { publish } from '../waiting/publish.ts';
import { ReceiverDelay } from '../waiting/receiver-delay.ts';
import { signal } from '../waiting/spin.ts';
import { Closed } from './closed.ts';
import { END, type End } from './drain.ts';
import { isFinal } from './in-flight.ts';
import { isPair, isSealed, seal } from './seal.ts';
import type { Source } from './selection.ts';

/** Roles. */
export const [PRODUCERS, CONSUMERS] = [1, 2];
/** The words of a member's seat: 1 while it is a producer, and 1 once it has had any role. They outlast a collected handle. */
const [IS_PRODUCER, HAS_TAKEN_PART] = [0, 1];
/** Values of BROKEN. */
const [TORN, UNCLOSED] = [1, 2];
/** The longest timer of Node.js. */
const MAX_DELAY_MS = 2 ** 31 - 1;

export interface QueueOptions {
  /**
   * How many milliseconds an item may wait, so that several share one wake-up of the consumer. A value of 1 saves most of the
   * CPU time of a steady stream. Do not use it for requests that await a reply. Default: 0.
   */
  readonly maxDelayMs?: number | undefined;
  /**
   * Make it an error if all `producers` end without `close()`: the queue then closes, and consumers throw after the last item.
   * Default: false, so that further producers can follow at any time.
   *
   * With true, a thread is a producer from its first item until it calls `leave`. A thread that opens the queue and fails
   * before using it counts too. With `'strict'`, every thread that opens the queue is a producer, however it ends, unless it
   * first takes an item or calls `leave`. A `close()` in the thread's own `exit` listener is in time.
   */
  readonly requireClose?: boolean | 'strict' | undefined;
}

interface QueueData extends SharedData {
  readonly maxDelayMs?: number;
  readonly requiresClose?: true;
  /** Only with `requireClose: 'strict'`: the thread that has created the queue. Every other one is presumed to be a producer. */
  readonly strictOwner?: number;
}

/** The names of `QueueOptions`. */
export const QUEUE_OPTIONS: readonly string[] = ['maxDelayMs', 'requireClose'];

/** Stores the options that rings and channels share in a new queue. */
export function withQueueOptions<Data extends SharedData & { producers: number }>(
  data: Data,
  options: QueueOptions,
): Data {
  const { maxDelayMs = 0 } = options;
  if (!(typeof maxDelayMs === 'number' && maxDelayMs >= 0 && maxDelayMs <= MAX_DELAY_MS))
    throw rangeError(
      `Expected maxDelayMs to be a number from 0 to ${MAX_DELAY_MS}, found ${quoted(maxDelayMs)}: pass the milliseconds that an item may wait, such as 1.`,
    );
  return withCloseRule({ ...data, maxDelayMs }, options);
}

function withCloseRule<Data extends SharedData & { producers: number }>(data: Data, options: QueueOptions): Data {
  const { requireClose = false } = options;
  if (typeof requireClose !== 'boolean' && requireClose !== 'strict')
    throw typeError(`Expected requireClose to be 'strict', true or false, found ${quoted(requireClose)}.`);
  if (!requireClose) return data;
  data.control[PRODUCERS_LEFT] = data.producers; // plain: no other thread has the queue yet
  return { ...data, requiresClose: true, ...(requireClose === 'strict' && { strictOwner: threadId }) };
}

/** Each thread has a cache line in the control block: see `lineOf`. */
export function endpointLayout(producers: number, consumers: number): Layout {
  return { roles: [producers, consumers], ownWords: (producers + consumers) * LINE_WORDS };
}

export abstract class Endpoints<Spec extends SubjectSpec> extends Shared<Spec> {
  abstract readonly producers: number;
  abstract readonly consumers: number;
  abstract readonly size: number;
  /** How many milliseconds an item may wait for a wake-up of its consumer. */
  readonly maxDelayMs: number;
  readonly #delay: ReceiverDelay;
  declare protected readonly requiresClose?: true;
  declare protected readonly strictOwner?: number;

  protected constructor(data: QueueData, chosen?: Algorithm<Spec>) {
    super(data, chosen);
    this.maxDelayMs = data.maxDelayMs ?? 0;
    this.#delay = new ReceiverDelay(this.control, this.maxDelayMs, () => !this.closed && !this.mayHideItems());
    if (data.requiresClose) {
      this.requiresClose = true;
      leaveLast(this);
    }
    if (data.strictOwner === undefined) return;
    this.strictOwner = data.strictOwner;
    // plain: this thread's own, until it has ended
    if (data.strictOwner !== threadId && this.holds[HAS_TAKEN_PART] === 0) this.holds[IS_PRODUCER] = 1;
  }

  protected get delay(): ReceiverDelay {
    return this.#delay;
  }

  /** Whether the queue may hold items for this consumer, although its attempt has failed. */
  protected mayHideItems(): boolean {
    return this.size > 0;
  }

  override leave(thread: number = threadId): void {
    super.leave(thread);
    if (thread === threadId && this.strictOwner !== undefined) this.#takePart();
  }

  /** Reject further items, in all threads. Consumers still receive the items that were accepted. */
  close(): void {
    publish();
    Atomics.store(this.control, CLOSED, 1); // [seq-cst] Dekker: before the loads of the waiter bits; pairs with isClosed
    signal(this.control, READY);
    signal(this.control, ROOM);
    signal(this.control, HALF_EMPTY);
    this.#delay.cutShort();
  }

  protected override seat(role: number, full: (taken: readonly number[]) => string, keepsPosition?: boolean): i32 {
    const seat = super.seat(role, full, keepsPosition);
    this.#takePart(role);
    return seat;
  }

  /** From now on, only this thread's roles decide whether it is a producer. */
  #takePart(role?: number): void {
    const { holds } = this; // plain: this thread's own, until it has ended
    if (role === PRODUCERS) holds[IS_PRODUCER] = 1;
    else if (holds[HAS_TAKEN_PART] === 0) holds[IS_PRODUCER] = 0;
    holds[HAS_TAKEN_PART] = 1;
  }

  protected vacate(role: number, seat: i32, departure: Departure, isOwn: boolean, thread: number): void {
    if (role === PRODUCERS && departure === 'left') this.holds[IS_PRODUCER] = 0; // plain: as in takePart
    if (role !== MEMBERS) {
      this.vacateEnd(role, seat, isOwn);
      return;
    }
    const holds = holdsOf(this.seats[MEMBERS], seat); // plain: its owner is this thread or has ended
    // A terminated thread runs no cleanup of its own, and causes no `error` event.
    const hasFailedEarly = departure === 'crashed' && (isOwn || hasFailed(thread)) && holds[HAS_TAKEN_PART] === 0;
    if (holds[IS_PRODUCER] !== 0 || hasFailedEarly) this.#countEndedProducer();
  }

  /** For `select`. */
  protected abstract source(): Source;

  /** `vacate` for a producer or a consumer. */
  protected abstract vacateEnd(role: number, seat: i32, isOwn: boolean): void;

  /** A consumer's attempt: what `tryTake` returns, or END if nothing more will come. */
  protected takeOrEnd<T>(tryTake: () => T | undefined): T | End | undefined {
    const value = tryTake();
    if (value !== undefined || !isFinal(this.control, this.producers)) return value;
    let last = tryTake(); // items may have come between the first attempt and isFinal
    if (last === undefined && isPair(this.producers, this.consumers) && !seal(this.control)) last = tryTake();
    if (last !== undefined) return last;
    if (this.#isBroken()) throw this.#brokenError();
    return END;
  }

  /** What is left in a sealed queue was rejected. The seal is loaded after the size, which may include a later push. */
  protected unlessSealed(size: number): number {
    return isSealed(this.control) ? 0 : size;
  }

  /** For a producer that has found the queue closed. */
  protected rejection(pushed: i32 = 0): Error {
    return Object.assign(this.#isBroken() ? this.#brokenError() : new Closed(), { pushed });
  }

  /** A thread was terminated with slots claimed, which would hide all later items. */
  protected break(cause: i32 = TORN): void {
    Atomics.store(this.control, BROKEN, cause); // [release] before CLOSED; pairs with isBroken's load
    this.close();
  }

  #countEndedProducer(): void {
    // [relaxed] pairs with the subtractions of other threads; only the one that reaches 0 acts
    if (Atomics.sub(this.control, PRODUCERS_LEFT, 1) === 1 && !this.closed) this.break(UNCLOSED);
  }

  #isBroken(): boolean {
    return Atomics.load(this.control, BROKEN) !== 0; // [acquire] pairs with break's store
  }

  #brokenError(): Error {
    const { kind } = this;
    const message =
      Atomics.load(this.control, BROKEN) === UNCLOSED // [acquire] as in isBroken
        ? `The last producer of this ${kind} has ended without close(), which requireClose forbids. Items may be missing.`
        : `A thread was terminated in the middle of a call on this ${kind}, so items may be lost: make a new ${kind}.`;
    return codedError('ERR_CROSSCORE_THREAD_ENDED', message);
  }
}
