/** What a ring and a channel have in common: producers, consumers, and closing. */

import { LINE_WORDS } from '../../atomics/layout.ts';
import type { i32, SubjectSpec } from '../../contract.ts';
import { codedError } from '../../memory/errors.ts';
import { BROKEN, CLOSED, HALF_EMPTY, READY, ROOM } from '../control.ts';
import { type Layout, MEMBERS, Shared } from '../shared.ts';
import { type Departure, holdsOf } from '../threads/seats.ts';
import { signal } from '../waiting/event.ts';
import { publish } from '../waiting/publish.ts';
import { markPeerLost } from '../waiting/waiters.ts';
import { Closed } from './closed.ts';
import { END, type End } from './drain.ts';
import { isFinal } from './in-flight.ts';

/** Roles. The words of a member's seat are 1 once it has had the first role, and the second. */
export const [PRODUCERS, CONSUMERS] = [1, 2];

/** Each thread has a cache line in the control block: see `lineOf`. */
export function endpointLayout(producers: number, consumers: number): Layout {
  return { roles: [producers, consumers], ownWords: (producers + consumers) * LINE_WORDS };
}

export abstract class Endpoints<Spec extends SubjectSpec> extends Shared<Spec> {
  abstract readonly producers: number;

  /** Reject further items, in all threads. Consumers still receive the items that were accepted. */
  close(): void {
    publish();
    Atomics.store(this.control, CLOSED, 1); // [seq-cst] Dekker: before the loads of the waiter bits; pairs with isClosed
    signal(this.control, READY);
    signal(this.control, ROOM);
    signal(this.control, HALF_EMPTY);
  }

  protected override seat(role: number, full: (taken: readonly number[]) => string, keepsPosition?: boolean): i32 {
    const seat = super.seat(role, full, keepsPosition);
    this.holds[role - PRODUCERS] = 1; // plain: this thread's own, until it has ended
    return seat;
  }

  protected vacate(role: number, seat: i32, _: Departure, isOwn: boolean): void {
    if (role !== MEMBERS) {
      this.vacateEnd(role, seat, isOwn);
      return;
    }
    // A thread that has had no role yet may have been meant for either.
    const [hasProduced, hasConsumed] = holdsOf(this.seats[MEMBERS], seat); // plain: its owner is this thread or has ended
    if (hasProduced || !hasConsumed) markPeerLost(this.control, READY);
    if (hasConsumed || !hasProduced) markPeerLost(this.control, ROOM);
  }

  /** `vacate` for a producer or a consumer. */
  protected abstract vacateEnd(role: number, seat: i32, isOwn: boolean): void;

  /** A consumer's attempt: what `tryTake` returns, or END if nothing more will come. */
  protected takeOrEnd<T>(tryTake: () => T | undefined): T | End | undefined {
    const value = tryTake();
    if (value !== undefined || !isFinal(this.control, this.producers)) return value;
    const last = tryTake(); // items may have come between the first attempt and isFinal
    if (last !== undefined) return last;
    if (this.#isBroken()) throw this.#brokenError();
    return END;
  }

  /** For a producer that has found the queue closed. */
  protected rejection(pushed: i32 = 0): Error {
    return Object.assign(this.#isBroken() ? this.#brokenError() : new Closed(), { pushed });
  }

  /** A thread was terminated with slots claimed, which would hide all later items. */
  protected break(): void {
    Atomics.store(this.control, BROKEN, 1); // [release] before CLOSED; pairs with isBroken's load
    this.close();
  }

  #isBroken(): boolean {
    return Atomics.load(this.control, BROKEN) !== 0; // [acquire] pairs with break's store
  }

  #brokenError(): Error {
    return codedError(
      'ERR_CROSSCORE_THREAD_ENDED',
      `A thread was terminated in the middle of a call on this ${this.kind}, so items may be lost: make a new ${this.kind}.`,
    );
  }
}
