/**
 * The receiving end of a channel in one thread: calls that never wait, and the signals that they owe.
 *
 * The rings of records have one consumer, so several receivers take turns under a lock. A call that finds it taken marks it
 * as contended and fails, and the holder then signals READY when it unlocks. Receivers leave the lock alone while the ring
 * is empty: otherwise idle ones would keep waking each other.
 */
import type { i32, Words } from '../../contract.ts';
import { READY, ROOM } from '../control.ts';
import { lineOf } from '../queues/in-flight.ts';
import type { SenderBackoff } from '../waiting/sender-backoff.ts';
import { signal } from '../waiting/spin.ts';
import { BUSY, type ChannelParts, RECORD, sharedWordsOf } from './channel-layout.ts';
import { BATCH } from './messages.ts';

/** In place of a result: another receiver has the lock, so it is not known whether the channel is empty. */
export const LOCKED = Symbol('locked');
/** A result, undefined if the channel is empty, or LOCKED. */
export type Taken<R> = R | undefined | typeof LOCKED;

/** Of the receivers' words: 0, or twice the holder's seat + 2, plus CONTENDED. */
const LOCK: i32 = 0;
const CONTENDED: i32 = 1;
/** How many messages of the oldest record have been received. Plain: only one receiver at a time relies on it. */
const RECEIVED: i32 = 1;

export class Receiver {
  // `declare`: V8 treats a field as constant only if it is written once.
  declare private readonly parts: ChannelParts;
  declare private readonly at: number;
  declare private readonly controlAt: number;
  declare private readonly shared: Words;
  /** RECEIVED as a word of the control block. */
  declare private readonly received: i32;
  declare private readonly backoff: SenderBackoff;
  readonly #takeSeat: () => i32;
  /** This thread's number among the receivers; -1: none yet. */
  #seat: i32 = -1;

  constructor(parts: ChannelParts, backoff: SenderBackoff, takeSeat: () => i32) {
    this.parts = parts;
    this.at = parts.words.byteOffset;
    this.controlAt = parts.control.byteOffset;
    this.shared = sharedWordsOf(parts).receivers;
    this.received = (this.shared.byteOffset - this.controlAt) / 4 + RECEIVED;
    this.backoff = backoff;
    this.#takeSeat = takeSeat;
  }

  /** How many messages of the oldest record any thread has received. It is only a sign of progress. */
  get receivedOfOldest(): i32 {
    return this.shared[RECEIVED]; // plain: it races with the receivers' writes, and only extends a timeout
  }

  takeOne(): Taken<unknown> {
    return this.#take(this.#readOne, undefined);
  }

  takeMany(max: number): Taken<unknown[]> {
    return this.#take(this.#readMany, max);
  }

  takeInto(into: NodeJS.TypedArray): Taken<number> {
    return this.#take(this.#readInto, into);
  }

  /** Whether the owner of a seat was terminated with a record half released, which hides all later ones. */
  isTorn(seat: i32): boolean {
    const { ring, calls, words, control, producers } = this.parts;
    const isBusy = control[this.#recordOf(seat)] === BUSY; // plain: the owner is this thread or has ended
    // A busy owner has the lock, so this thread may peek in its place.
    return isBusy && producers > 1 && ring.size(words) > 0 && calls.peekRecord(this.at, this.controlAt) < 0;
  }

  /** Releases what the owner of a seat holds. The caller wakes all waiters. */
  vacate(seat: i32, isOwn: boolean): void {
    this.parts.control[this.#recordOf(seat)] = 0; // plain: as in isTorn
    // [acquire] pairs with lock's exchange. Only the holder unlocks, so the answer stays true.
    if (Atomics.load(this.shared, LOCK) >> 1 === seat + 1) this.#unlock();
    if (isOwn) this.#seat = -1;
  }

  /** @param read - gets the oldest record. */
  #take<A, R>(read: (payload: i32, argument: A) => R, argument: A): Taken<R> {
    if (this.#seat < 0) this.#seat = this.#takeSeat();
    const { ring, calls, controlCalls, words, control, consumers, delay } = this.parts;
    if (consumers > 1 && ring.size(words) === 0) return undefined;
    if (consumers > 1 && !this.#lock()) return LOCKED;
    const record = this.#recordOf(this.#seat);
    control[record] = BUSY; // plain: this thread's own, until it has ended
    try {
      const payload = calls.peekRecord(this.at, this.controlAt);
      if (payload < 0) return undefined;
      delay.received();
      return read.call(this, payload, argument);
    } finally {
      control[record] = 0; // plain: as above
      if (consumers > 1 && this.#unlock()) signal(control, READY);
      // Also without a message, as peek frees padding and aborted records.
      if (controlCalls.isRoomAwaited(this.controlAt)) {
        signal(control, ROOM);
        this.backoff.received();
      }
    }
  }

  #readOne(payload: i32): unknown {
    const { records } = this.parts;
    const form = records.formOf(payload);
    if (form & BATCH) return this.#readMany(payload, 1)[0];
    const message = records.readOne(payload, form);
    this.#release();
    return message;
  }

  #readMany(oldest: i32, max: number): unknown[] {
    const { records, calls } = this.parts;
    const { shared, at, controlAt } = this;
    let messages: unknown[] = [];
    for (let payload = oldest; payload >= 0; payload = messages.length < max ? calls.peekRecord(at, controlAt) : -1) {
      const form = records.formOf(payload);
      const count = records.countOf(payload, form);
      const from = shared[RECEIVED]; // plain: see RECEIVED
      const to = Math.min(count, from + max - messages.length);
      if (!(form & BATCH)) messages.push(records.readOne(payload, form));
      else if (messages.length === 0) messages = records.readBatch(payload, form, from, to);
      else messages.push(...records.readBatch(payload, form, from, to));
      if (to === count) this.#release();
      else shared[RECEIVED] = to; // plain: see RECEIVED
    }
    return messages;
  }

  #readInto(payload: i32, into: NodeJS.TypedArray): number {
    const length = this.parts.records.readInto(payload, into);
    this.#release();
    return length;
  }

  #release(): void {
    this.parts.calls.releaseRecord(this.at, this.controlAt, this.received);
  }

  #lock(): boolean {
    const mine = (this.#seat + 1) << 1;
    // Ends: a failed exchange means that another receiver has locked, unlocked or marked the lock.
    for (let seen = 0; ; ) {
      // [seq-cst] locks, or marks after this call's prepare; pairs with unlock's exchange
      const found = Atomics.compareExchange(this.shared, LOCK, seen, seen === 0 ? mine : seen | CONTENDED);
      if (found === seen) return seen === 0;
      seen = found;
    }
  }

  /** Returns whether another receiver has found the lock taken. */
  #unlock(): boolean {
    // [seq-cst] publishes the consumer's words of the ring, and precedes the signal; pairs with lock's exchange
    return (Atomics.exchange(this.shared, LOCK, 0) & CONTENDED) !== 0;
  }

  #recordOf(seat: i32): i32 {
    return lineOf(this.parts.producers + seat) + RECORD;
  }
}
