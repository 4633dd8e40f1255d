/** The two ends of a ring in one thread: calls that never wait, and the signals that they owe. */
import { copyWords } from '../../atomics/copy.ts';
import type { i32, RingSpec, Words } from '../../contract.ts';
import type { Algorithm } from '../algorithm.ts';
import { READY, ROOM } from '../control.ts';
import {
  beginPush,
  clearMark,
  endPop,
  endPush,
  FOLLOW_UP,
  isClosed,
  lineOf,
  NO_MARK,
  REJECTED,
} from '../queues/in-flight.ts';
import { isPair, isSealed, isTooLate } from '../queues/seal.ts';
import { publishLater } from '../waiting/publish.ts';
import type { ReceiverDelay } from '../waiting/receiver-delay.ts';
import { polling, signal } from '../waiting/spin.ts';
import { IN_CALL, type RingCalls, type RingData, ringCalls, stageOf } from './ring-calls.ts';

abstract class RingEnd {
  // `declare`: V8 treats a field as constant only if it is written once, which halves the time of a short call.
  declare protected readonly ring: RingSpec;
  declare protected readonly calls: RingCalls;
  declare protected readonly data: RingData;
  declare protected readonly words: Words;
  declare protected readonly control: Words;
  /** Addresses: V8 does not always inline `byteOffset`. */
  declare protected readonly at: number;
  declare protected readonly controlAt: number;
  declare protected readonly withholds: boolean;
  /** Reading the import itself would add a fifteenth to the time of a push and a pop. */
  declare protected readonly polling: typeof polling;
  declare protected readonly delay: ReceiverDelay;
  readonly #takeSeat: () => i32;
  /** This thread's number in its role; -1: none yet. */
  #seat: i32 = -1;
  /** The same, but also -1 after a flush: call `enter` first. */
  protected self: i32 = -1;
  /** See `stageWords`. */
  protected stage!: Words;
  protected stageAt = 0;
  /** This thread's line in the control block. */
  protected line: i32 = 0;

  constructor(algorithm: Algorithm<RingSpec>, data: RingData, delay: ReceiverDelay, takeSeat: () => i32) {
    this.ring = algorithm.spec;
    this.calls = ringCalls(algorithm, data);
    this.words = data.words;
    this.control = data.control;
    this.at = data.words.byteOffset;
    this.controlAt = data.control.byteOffset;
    this.data = data;
    this.withholds = algorithm.spec.publishes === 'several';
    this.polling = polling;
    this.delay = delay;
    this.#takeSeat = takeSeat;
  }

  get hasSeat(): boolean {
    return this.#seat >= 0;
  }

  readonly flush = (): void => {
    if (!this.withholds || this.self < 0) return;
    this.publish(this.self);
    this.self = -1;
  };

  /** Whether the owner of a seat was terminated in a call, and may have left slots claimed. */
  isTorn(seat: i32): boolean {
    // Other threads complete the call of a lock-free algorithm; a wait-free one publishes with one store of an index.
    const { progress, otherSide } = this.ring;
    if (progress === 'lock-free' || (progress === 'wait-free' && otherSide !== 'slot')) return false;
    return this.control[lineOf(this.threadOf(seat)) + IN_CALL] !== 0; // plain: the owner is this thread or has ended
  }

  /** Publishes for the owner of a seat, who gives it up. */
  vacate(seat: i32, isOwn: boolean): void {
    this.control[lineOf(this.threadOf(seat)) + IN_CALL] = 0; // plain: as in isTorn
    this.publish(seat);
    if (isOwn) this.self = this.#seat = -1;
  }

  protected enter(): void {
    if (this.#seat < 0) {
      this.#seat = this.#takeSeat();
      this.stage = stageOf(this.control, this.data.capacity, this.threadOf(this.#seat));
      this.stageAt = this.stage.byteOffset;
      this.line = lineOf(this.threadOf(this.#seat));
    }
    this.self = this.#seat;
    if (this.withholds) publishLater(this.flush);
  }

  /** The number of a seat's thread among those of both roles. */
  protected abstract threadOf(seat: i32): i32;

  /** Makes visible what the owner of a seat withholds, and signals the other end. */
  protected abstract publish(seat: i32): void;
}

export class Producer extends RingEnd {
  /** What each push sets and clears: see in-flight.ts. */
  #mark: i32 = NO_MARK;

  /** Returns 1, 0 if the ring is full, or REJECTED. */
  push(item: i32): i32 {
    if (this.self < 0 && !this.#enter()) return REJECTED;
    this.polling.hasSent = true;
    const result = this.calls.push(this.at, this.controlAt, this.self, this.#mark, item);
    return result === 2 ? 1 : this.#finish(result); // one item and no waiter: a literal is faster than a constant
  }

  /** Pushes as many items from `items[from]` on as fit. Returns their number, or REJECTED. */
  pushMany(items: Words, from: number): i32 {
    if (this.self < 0 && !this.#enter()) return REJECTED;
    this.polling.hasSent = true;
    const { control, self } = this;
    const count = Math.min(items.length - from, this.data.capacity); // no more fits at once
    const isStaged = count <= this.stage.length;
    if (isStaged) copyWords(this.stage, 0, items, from, count);
    control[this.line + IN_CALL] = 1; // plain: this thread's own, until it has ended
    const result = isStaged
      ? this.calls.pushBatch(this.at, this.controlAt, self, this.#mark, this.stageAt, count)
      : this.#pushUnstaged(items, from, count);
    control[this.line + IN_CALL] = 0; // plain: as above
    return this.#finish(result);
  }

  protected threadOf(seat: i32): i32 {
    return seat;
  }

  protected publish(seat: i32): void {
    this.ring.flush(this.words, seat);
    clearMark(this.control, lineOf(seat));
    signal(this.control, READY);
  }

  #pushUnstaged(items: Words, from: number, count: i32): i32 {
    const isOpen = beginPush(this.control, this.#mark);
    const pushed = isOpen ? this.ring.pushMany(this.words, this.self, items, from, count) : REJECTED;
    return endPush(this.control, this.#mark, pushed);
  }

  /** `false`: the ring is closed, which is the better error if the seat is taken too. */
  #enter(): boolean {
    if (!this.hasSeat && isClosed(this.control)) return false;
    this.enter();
    // Withheld items are in flight: the mark then stays until the flush, and each push only loads CLOSED.
    if (this.withholds) beginPush(this.control, this.line);
    else if (!isPair(this.data.producers, this.data.consumers)) this.#mark = this.line;
    return true;
  }

  #finish(result: i32): i32 {
    const pushed = result >> 1;
    if (pushed === 0) this.delay.cutShort();
    return (result & FOLLOW_UP) === 0 ? pushed : this.#followUp(pushed);
  }

  #followUp(pushed: i32): i32 {
    if (this.withholds) {
      this.flush();
      return pushed;
    }
    if (this.#mark === NO_MARK && pushed > 0 && isTooLate(this.control)) {
      const popped = pushed - this.ring.size(this.words); // exact, because the consumer has stopped
      return popped > 0 ? popped : REJECTED;
    }
    // In a closed ring, a consumer may be waiting for the mark that even a failed push sets.
    if (pushed > 0 || isClosed(this.control)) signal(this.control, READY);
    return pushed;
  }
}

export class Consumer extends RingEnd {
  pop(): i32 | undefined {
    if (this.self < 0) this.enter();
    const result = this.calls.pop(this.at, this.controlAt, this.self, this.stageAt);
    if (result !== 2 && this.#finish(result) === 0) return undefined; // 2: as in push
    this.delay.received();
    return this.stage[0]; // plain: this thread's own
  }

  popMany(into: Words): i32 {
    if (this.self < 0) this.enter();
    const { control, self } = this;
    const count = Math.min(into.length, this.data.capacity); // there are never more
    const isStaged = count <= this.stage.length;
    control[this.line + IN_CALL] = 1; // plain: this thread's own, until it has ended
    const result = isStaged
      ? this.calls.popBatch(this.at, this.controlAt, self, this.stageAt, count)
      : endPop(control, isSealed(control) ? 0 : this.ring.popMany(this.words, self, into, 0, count));
    control[this.line + IN_CALL] = 0; // plain: as above
    const popped = this.#finish(result);
    if (popped > 0) this.delay.received();
    if (isStaged) copyWords(into, 0, this.stage, 0, popped);
    return popped;
  }

  protected threadOf(seat: i32): i32 {
    return this.data.producers + seat;
  }

  protected publish(seat: i32): void {
    if (!this.withholds) return;
    this.ring.popMany(this.words, seat, this.words, 0, 0); // pops nothing, but frees withheld slots
    signal(this.control, ROOM);
  }

  #finish(result: i32): i32 {
    const popped = result >> 1;
    if ((result & FOLLOW_UP) === 0) return popped;
    if (this.withholds) this.flush();
    else if (popped > 0) signal(this.control, ROOM);
    return popped;
  }
}
