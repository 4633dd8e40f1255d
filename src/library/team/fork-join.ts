/**
 * How a team's caller starts a loop and learns that it has ended. Each loop is a round.
 *
 *   caller:  write the loop; open ROUND; take ranges until none is left; close ROUND; wait until no slot is INSIDE
 *   member:  see ROUND open; set its slot to INSIDE; if ROUND is still open, take ranges; set its slot to the round
 *
 * The slot and ROUND are a Dekker pair: either the member sees the round closed and touches nothing, or the caller sees it
 * inside and waits. So a member that sleeps or is descheduled outside delays no loop, and members contend for no word.
 *
 * A round may also require members, and then stays open until their slots have its number: all of them with a static
 * schedule, and in an async loop member 0, which stands in for the caller.
 *
 * Wrap: each kind of round has its own counter. A member has finished the last round that required it, so its slot never
 * has the next such number by accident.
 */
import { LINE_WORDS } from '../../atomics/layout.ts';
import type { i32, Words } from '../../contract.ts';
import { Waiter } from '../pool/pool-waiter.ts';
import { SHARED, wakeAll } from '../waiting/event.ts';
import { signal } from '../waiting/spin.ts';

const ROUND: i32 = 0;
/** Counts the replacements of the team's data. */
const DATA_VERSION: i32 = 1;
/** 1: start no further range, because of an error or an abort. */
const STOP: i32 = LINE_WORDS;
/** Events (event.ts), on which the caller, member 0 and the other members sleep. */
const JOINED: i32 = STOP + 2;
const FORKED_ASYNC: i32 = STOP + 4;
const FORKED: i32 = STOP + 6;
const SLOTS: i32 = 2 * LINE_WORDS;

/** The low bits of an open round. */
const OPEN: i32 = 1;
export const ASYNC: i32 = 2;
export const STATIC: i32 = 4;
const NEXT_ROUND: i32 = 8;
/** These are even, unlike any open round. */
const CLOSED: i32 = 0;
const INSIDE: i32 = 2;
const ENDED: i32 = 4;

export function forkJoinWords(threads: i32): i32 {
  return slotOf(threads);
}

function slotOf(member: i32): i32 {
  return SLOTS + member * LINE_WORDS;
}

export function stop(words: Words): void {
  Atomics.store(words, STOP, 1); // [release] after the error was posted; pairs with isStopped's load
}

export function isStopped(words: Words): boolean {
  return Atomics.load(words, STOP) !== 0; // [acquire] pairs with stop's store
}

/** As `isStopped`, for the check before each block: an atomic load would add 1 µs to a reduction. */
export function seemsStopped(words: Words): boolean {
  return words[STOP] !== 0; // plain: a racy hint that publishes nothing; a stale 0 only runs another block
}

export function isInside(words: Words, member: i32): boolean {
  return Atomics.load(words, slotOf(member)) === INSIDE; // [seq-cst] acquires the member's writes; pairs with its stores
}

/** For the supervisor, once a member's thread has ended. */
export function markEnded(words: Words, member: i32): void {
  stop(words);
  Atomics.store(words, slotOf(member), ENDED); // [seq-cst] pairs with the caller's loads of the slot
  wakeAll(words, JOINED + SHARED); // not `signal`: the member may have died in the middle of one
}

/** Between two rounds, after data was posted or the members were asked to end. It wakes them, so that messages do not pile up. */
export function announce(words: Words): void {
  Atomics.add(words, DATA_VERSION, 1); // [seq-cst] after the messages; pairs with the members' loads
  signal(words, FORKED_ASYNC);
  signal(words, FORKED);
}

export class Caller {
  readonly #words: Words;
  readonly #threads: i32;
  readonly #waiter: Waiter;
  /** The last round of each kind. */
  readonly #rounds = Int32Array.from({ length: NEXT_ROUND }, (_, kind) => kind | OPEN);
  #round: i32 = CLOSED;
  /** The members before this one have been waited for. */
  #next: i32 = 0;

  constructor(words: Words, threads: i32) {
    this.#words = words;
    this.#threads = threads;
    this.#waiter = new Waiter(words.subarray(JOINED), 'always', () => this.#tryJoin());
  }

  /** @param kind - ASYNC, STATIC, both or 0. */
  fork(kind: i32): void {
    const words = this.#words;
    this.#rounds[kind] += NEXT_ROUND;
    this.#round = this.#rounds[kind];
    this.#next = kind & ASYNC ? 0 : 1;
    Atomics.store(words, ROUND, this.#round); // [seq-cst] publishes the loop; pairs with the members' loads
    if (kind & ASYNC) signal(words, FORKED_ASYNC);
    signal(words, FORKED);
  }

  /** Call it once this thread has found no range left. */
  join(): void {
    if (this.#waiter.poll(true)) return;
    this.#waiter.blockUntilReady();
  }

  async joinAsync(): Promise<void> {
    while (!this.#tryJoin()) await this.#waiter.sleep();
  }

  /** Between two rounds. Read the errors afterwards, as the supervisor may stop the team at any time. */
  resume(): void {
    Atomics.store(this.#words, STOP, 0); // [seq-cst] before the ports are read; pairs with stop's store
  }

  #tryJoin(): boolean {
    const words = this.#words;
    const round = this.#round;
    if (round !== CLOSED) {
      for (const required = round & STATIC ? this.#threads : 1; this.#next < required; this.#next++) {
        const slot = Atomics.load(words, slotOf(this.#next)); // [acquire] pairs with the member's last store
        if (slot !== round && slot !== ENDED) return false;
      }
      Atomics.store(words, ROUND, CLOSED); // [seq-cst] Dekker: before the loads below; pairs with the member's second load
      this.#round = CLOSED;
    }
    while (this.#next < this.#threads && !isInside(words, this.#next)) this.#next++;
    return this.#next === this.#threads;
  }
}

export interface Duties {
  /** Takes ranges until none is left. It must not throw. */
  work(): void;
  receiveData(): void;
}

export class Member {
  readonly #words: Words;
  readonly #slot: i32;
  /** The bits of the rounds that it takes part in. */
  readonly #mask: i32;
  readonly #waiter: Waiter;
  readonly #duties: Duties;
  #round: i32 = CLOSED;
  #dataVersion: i32 = 0;

  constructor(words: Words, self: i32, duties: Duties) {
    this.#words = words;
    this.#slot = slotOf(self);
    this.#mask = self === 0 ? OPEN | ASYNC : OPEN;
    this.#duties = duties;
    const hasNews = (): boolean => this.#newRound() !== CLOSED || this.#latestData() !== this.#dataVersion;
    this.#waiter = new Waiter(words.subarray(self === 0 ? FORKED_ASYNC : FORKED), 'always', hasNews);
  }

  /** Waits for a round or for new data, and handles it. */
  serve(): void {
    const words = this.#words;
    // Member 0 would poll on the CPU that the caller needs.
    if (this.#mask & ASYNC || !this.#waiter.poll(true)) this.#waiter.blockUntilReady();
    const round = this.#newRound();
    if (round === CLOSED) {
      this.#updateData();
      return;
    }
    this.#round = round;
    Atomics.store(words, this.#slot, INSIDE); // [seq-cst] Dekker: before the load below; pairs with the caller's loads
    // [seq-cst] Dekker, and acquires the loop; pairs with the caller's stores
    if (Atomics.load(words, ROUND) === round) {
      this.#updateData();
      this.#duties.work();
    }
    Atomics.store(words, this.#slot, round); // [seq-cst] publishes its writes; pairs with the caller's loads
    signal(words, JOINED);
  }

  #newRound(): i32 {
    const round = Atomics.load(this.#words, ROUND); // [seq-cst] the condition of its event; pairs with fork's store
    return (round & this.#mask) === this.#mask && round !== this.#round ? round : CLOSED;
  }

  #latestData(): i32 {
    return Atomics.load(this.#words, DATA_VERSION); // [seq-cst] the condition of its event; pairs with announce's add
  }

  #updateData(): void {
    for (; this.#dataVersion !== this.#latestData(); this.#dataVersion = (this.#dataVersion + 1) | 0)
      this.#duties.receiveData();
  }
}
