/**
 * The two ends of a typed ring in one thread. Every call claims slots, accesses them, and then commits or releases them.
 *
 * Source: Lamport's ring with cached indices, as in src/ringbuf/spsc-cached.ts. Several threads at one end take turns
 * under a lock for that end, as in Michael & Scott's two-lock queue (PODC 1996).
 *
 * A claim changes no shared word but the lock, and one store ends it. So a call that throws, or a thread that is
 * terminated, leaves the ring as it was; the lock names its owner, so that another thread can free it.
 */

import type { i32, Words } from '../../contract.ts';
import { type Calls, compiled } from '../algorithm.ts';
import { SLOT_KERNEL } from '../compiled.ts';
import { CLOSED, READY, ROOM } from '../control.ts';
import { codedError } from '../memory/errors.ts';
import { clearMark, FOLLOW_UP, lineOf, NO_MARK, REJECTED } from '../queues/in-flight.ts';
import { isPair, isTooLate } from '../queues/seal.ts';
import type { Shared } from '../shared.ts';
import type { ReceiverDelay } from '../waiting/receiver-delay.ts';
import { polling, signal } from '../waiting/spin.ts';
import { Waiters } from '../waiting/waiters.ts';
import type { RingData } from './ring-calls.ts';
import { commit, HEAD, loadTail, loadWord, release, TAIL } from './slot-kernel.ts';

/** Relative to an end's index: 0, or the seat of the lock's owner + 1. */
const LOCK = 1;

/** A lock is held while items are copied. Only a thread that is terminated or suspended holds it for this long. */
const LOCK_TIMEOUT_MS = 100;

/** The ends with a slot in use. They keep their handles from being collected, which would forget the slot. */
const pinned: SlotEnd[] = [];

abstract class SlotEnd {
  // `declare`: see RingEnd.
  declare protected readonly calls: Calls<'loadWord' | 'loadTail' | 'commit' | 'release'>;
  declare protected readonly words: Words;
  declare protected readonly control: Words;
  declare protected readonly at: number;
  declare protected readonly controlAt: number;
  /** The word of this end's index. */
  declare private readonly own: i32;
  declare protected readonly mask: i32;
  declare protected readonly delay: ReceiverDelay;
  /** Where this end waits. */
  declare private readonly event: i32;
  /** Present if several threads share this end. */
  declare private readonly lockWaiters: Waiters | undefined;
  readonly #takeSeat: () => i32;
  /** This thread's number in its role; -1: none yet. */
  protected seat: i32 = -1;
  /** A copy of this end's index, and the index up to which slots are known to be available. */
  protected position: i32 = 0;
  #limit: i32 = 0;
  /** Whether this thread has a seat and needs no lock. */
  #isAlone = false;
  #isPinned = false;
  /** The number of slots that this thread has claimed. */
  claimed: i32 = 0;

  /** @param takeSeat - returns -1 if the thread need not have one. */
  constructor(data: RingData & Shared, delay: ReceiverDelay, isProducer: boolean, takeSeat: () => i32) {
    const { words, control } = data;
    this.calls = compiled(SLOT_KERNEL, data.memory) ?? {
      loadWord: (address, at) => loadWord(address === this.at ? words : control, at),
      loadTail: () => loadTail(words, control),
      commit: (_, __, mark, tail) => commit(words, control, mark, tail),
      release: (_, __, head) => release(words, control, head),
    };
    this.words = words;
    this.control = control;
    this.at = words.byteOffset;
    this.controlAt = control.byteOffset;
    this.own = isProducer ? TAIL : HEAD;
    this.mask = data.capacity - 1;
    this.delay = delay;
    this.event = isProducer ? ROOM : READY;
    this.lockWaiters = (isProducer ? data.producers : data.consumers) > 1 ? new Waiters(data, this.event) : undefined;
    this.#takeSeat = takeSeat;
  }

  get hasSeat(): boolean {
    return this.seat >= 0;
  }

  /** The first claimed slot. */
  get slot(): i32 {
    return this.position & this.mask;
  }

  /** The number of slots from `slot` to the end of the buffer. */
  get untilWrap(): i32 {
    return this.mask + 1 - this.slot;
  }

  /** The slots that this end could claim. Approximate while other threads push or pop. */
  get available(): i32 {
    const position = this.calls.loadWord(this.at, this.own); // first, so that the result is never too small
    return Math.min((this.loadLimit() - position) | 0, this.mask + 1);
  }

  /**
   * Claims up to `wanted` slots, and returns their number.
   *
   * @param waitsForLock - whether to wait for a thread that is copying at this end. If not, that thread signals later.
   */
  claim(wanted: i32, waitsForLock: boolean): i32 {
    if (this.claimed !== 0 || !this.#isAlone) return this.#enterAndClaim(wanted, waitsForLock);
    return this.#claim(wanted);
  }

  /** A claim that outlasts its call: one slot, or a run up to the end of the buffer. Returns the number of slots. */
  claimInPlace(isRun: boolean): i32 {
    if (this.claim(isRun ? this.mask + 1 : 1, false) === 0) return 0;
    if (isRun) this.claimed = Math.min(this.claimed, this.untilWrap);
    this.#isPinned = true;
    pinned.push(this);
    return this.claimed;
  }

  /** Ends a claim. What was not committed or released stays as it was. */
  endClaim(): void {
    this.claimed = 0;
    if (this.#isPinned) this.#unpin();
    if (this.lockWaiters !== undefined) this.#unlock();
  }

  requireIdle(): void {
    if (this.claimed !== 0) throw this.unfinished();
  }

  /** Frees what the owner of a seat holds. The caller wakes all waiters. */
  vacate(seat: i32, isOwn: boolean): void {
    // [release] pairs with the exchange in #tryLock
    if (this.lockWaiters !== undefined) Atomics.compareExchange(this.words, this.own + LOCK, seat + 1, 0);
    if (!isOwn) return;
    this.seat = -1;
    this.#isAlone = false;
    this.claimed = 0;
    if (this.#isPinned) this.#unpin();
  }

  /** The index up to which this end may claim slots. */
  protected abstract loadLimit(): i32;

  /** The error for a call that finds slots claimed. */
  protected abstract unfinished(): Error;

  #unpin(): void {
    this.#isPinned = false;
    const last = pinned.pop()!;
    if (last !== this) pinned[pinned.indexOf(this)] = last;
  }

  // Apart from `claim`, so that V8 inlines the usual case.
  #enterAndClaim(wanted: i32, waitsForLock: boolean): i32 {
    this.requireIdle();
    if (!this.hasSeat) this.seat = this.#takeSeat();
    if (!this.hasSeat) return 0;
    if (this.lockWaiters !== undefined) return this.#lockAndClaim(wanted, waitsForLock);
    this.#isAlone = true;
    this.#loadPosition();
    return this.#claim(wanted);
  }

  /** After another thread may have had this end. */
  #loadPosition(): void {
    this.position = this.#limit = this.calls.loadWord(this.at, this.own);
  }

  #claim(wanted: i32): i32 {
    if (((this.#limit - this.position) | 0) < wanted) this.#limit = this.loadLimit();
    this.claimed = Math.min((this.#limit - this.position) | 0, wanted);
    return this.claimed;
  }

  #lockAndClaim(wanted: i32, waitsForLock: boolean): i32 {
    // Each unlock signals, so waiters that locked in vain would wake each other forever.
    if (this.available <= 0) return 0;
    if (!(this.#tryLock() ?? (waitsForLock && this.lockWaiters!.block(this.#tryLock, LOCK_TIMEOUT_MS, '')))) return 0;
    this.#loadPosition();
    if (this.#claim(wanted) === 0) this.#unlock();
    return this.claimed;
  }

  readonly #tryLock = (): true | undefined =>
    // [seq-cst] follows a waiter's prepare; pairs with the store in #unlock and the exchange in vacate
    Atomics.compareExchange(this.words, this.own + LOCK, 0, this.seat + 1) === 0 || undefined;

  #unlock(): void {
    // [seq-cst] Dekker: before the load of the waiter bit; pairs with the exchange in #tryLock
    Atomics.store(this.words, this.own + LOCK, 0);
    signal(this.control, this.event);
  }
}

export class SlotProducer extends SlotEnd {
  declare private readonly isPair: boolean;

  constructor(data: RingData & Shared, delay: ReceiverDelay, takeSeat: () => i32) {
    super(data, delay, true, takeSeat);
    this.isPair = isPair(data.producers, data.consumers);
  }

  /** As `closed` of the handle, but compiled. */
  get isClosed(): boolean {
    return this.calls.loadWord(this.controlAt, CLOSED) !== 0;
  }

  /** Publishes the first `count` claimed slots, and ends the claim. `false`: the ring is closed. */
  commit(count: i32): boolean {
    const tail = (this.position + count) | 0;
    const result = this.calls.commit(this.at, this.controlAt, this.isPair ? NO_MARK : lineOf(this.seat), tail);
    const needsFollowUp = (result & FOLLOW_UP) !== 0;
    const isAccepted = result >> 1 !== REJECTED && !(needsFollowUp && this.#isMissed(tail));
    if (isAccepted) this.position = tail;
    polling.hasSent = true;
    this.endClaim();
    if (needsFollowUp) signal(this.control, READY); // also if rejected: a consumer may wait for the mark
    return isAccepted;
  }

  override vacate(seat: i32, isOwn: boolean): void {
    clearMark(this.control, lineOf(seat));
    super.vacate(seat, isOwn);
  }

  /** Whether the consumer has sealed the ring before this commit. It seals only an empty ring, so it has all or nothing. */
  #isMissed(tail: i32): boolean {
    return this.isPair && isTooLate(this.control) && this.calls.loadWord(this.at, HEAD) !== tail;
  }

  protected loadLimit(): i32 {
    return (this.calls.loadWord(this.at, HEAD) + this.mask + 1) | 0;
  }

  protected unfinished(): Error {
    return codedError(
      'ERR_CROSSCORE_INVALID_STATE',
      'This thread has reserved a slot of the ring and not committed it. Call commit() first, or commit(0) to cancel.',
    );
  }
}

export class SlotConsumer extends SlotEnd {
  constructor(data: RingData & Shared, delay: ReceiverDelay, takeSeat: () => i32) {
    super(data, delay, false, takeSeat);
  }

  /** Frees the first `count` claimed slots, and ends the claim. */
  release(count: i32): void {
    this.position = (this.position + count) | 0;
    const result = this.calls.release(this.at, this.controlAt, this.position);
    this.delay.received();
    this.endClaim();
    if ((result & FOLLOW_UP) !== 0) signal(this.control, ROOM);
  }

  protected loadLimit(): i32 {
    return this.calls.loadTail(this.at, this.controlAt);
  }

  protected unfinished(): Error {
    return codedError(
      'ERR_CROSSCORE_INVALID_STATE',
      'This thread has peeked at a slot of the ring and not released it. Call release() first, or release(0) to keep the item.',
    );
  }
}
