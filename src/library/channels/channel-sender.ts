/** The sending end of a channel in one thread: a call that never waits, and the signal that it owes. */
import type { i32 } from '../../contract.ts';
import { NO_ROOM } from '../../ringbuf/_record.ts';
import { READY } from '../control.ts';
import { clearMark, isClosed, lineOf, NO_MARK } from '../queues/in-flight.ts';
import { isPair, isTooLate } from '../queues/seal.ts';
import { publish } from '../waiting/publish.ts';
import { polling, signal } from '../waiting/spin.ts';
import { BUSY, type ChannelParts, RECORD } from './channel-layout.ts';
import type { Encoded } from './messages.ts';

export class Sender {
  // `declare`: V8 treats a field as constant only if it is written once.
  declare private readonly parts: ChannelParts;
  declare private readonly at: number;
  declare private readonly controlAt: number;
  /** Whether it relies on the seal. Without declared fields that gains nothing (docs/tried-and-rejected.md). */
  declare private readonly isUnmarked: boolean;
  readonly #takeSeat: () => i32;
  readonly #rejection: () => Error;
  /** This thread's number among the senders; -1: none yet. */
  #seat: i32 = -1;

  /** @param rejection - the error of a closed channel. */
  constructor(parts: ChannelParts, takeSeat: () => i32, rejection: () => Error) {
    this.parts = parts;
    this.at = parts.words.byteOffset;
    this.controlAt = parts.control.byteOffset;
    this.isUnmarked = parts.hasFields && isPair(parts.producers, parts.consumers);
    this.#takeSeat = takeSeat;
    this.#rejection = rejection;
  }

  /** `false`: no room. */
  put(encoded: Encoded): boolean {
    const { control, controlCalls } = this.parts;
    if (this.#seat < 0) {
      if (isClosed(control)) throw this.#rejection(); // rather than complain that the seat is taken
      this.#seat = this.#takeSeat();
    }
    publish();
    polling.hasSent = true;
    const line = lineOf(this.#seat);
    const mark = this.isUnmarked ? NO_MARK : line;
    let isWritten = false;
    let needsFollowUp: boolean;
    try {
      if (!controlCalls.beginSend(this.controlAt, mark)) throw this.#rejection();
      isWritten = this.#write(encoded, line + RECORD);
    } finally {
      needsFollowUp = controlCalls.endSend(this.controlAt, mark) !== 0;
      // In a closed channel, a receiver may be waiting for the mark that even a failed send sets.
      if (needsFollowUp && (isWritten || isClosed(control))) signal(control, READY);
    }
    if (needsFollowUp && isWritten && this.#isMissed()) throw this.#rejection();
    if (!isWritten) this.parts.delay.cutShort();
    return isWritten;
  }

  /** Whether the owner of a seat was terminated with a claim that has no header, which hides all later records. */
  isTorn(seat: i32): boolean {
    const { ring, words, control, producers } = this.parts;
    const isBusy = control[lineOf(seat) + RECORD] === BUSY; // plain: the owner is this thread or has ended
    return isBusy && producers > 1 && ring.size(words) > 0;
  }

  /** Releases what the owner of a seat holds. The caller wakes all waiters. */
  vacate(seat: i32, isOwn: boolean): void {
    const { ring, words, control } = this.parts;
    const line = lineOf(seat);
    const record = control[line + RECORD]; // plain: as in isTorn
    if (record > 0) ring.abort(words, seat, record); // all later messages would wait for it
    control[line + RECORD] = 0; // plain: as in isTorn
    clearMark(control, line);
    if (isOwn) this.#seat = -1;
  }

  /** Whether the receiver has sealed the channel without the record that was just committed. */
  #isMissed(): boolean {
    const { ring, words, control } = this.parts;
    return this.isUnmarked && isTooLate(control) && ring.size(words) > 0;
  }

  #write(encoded: Encoded, record: i32): boolean {
    const { ring, calls, words, control, records } = this.parts;
    const lengthBytes = records.lengthFor(encoded);
    const payload = calls.claimRecord(this.at, this.controlAt, record, this.#seat, lengthBytes);
    if (payload === NO_ROOM) return false;
    try {
      records.write(encoded, payload);
      calls.commitRecord(this.at, this.controlAt, record, this.#seat, payload);
    } catch (error) {
      ring.abort(words, this.#seat, payload); // bytes whose buffer was transferred, for example
      control[record] = 0; // plain: this thread's own, until it has ended
      throw error;
    }
    return true;
  }
}
