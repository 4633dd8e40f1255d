/**
 * Seats: which threads have a role in an object, and what each of them holds.
 *
 * A seat is its owner, then HOLD_WORDS words that only the owner writes. They record what it holds, so that another thread can
 * release that once the owner has died. V8 terminates a thread only in a loop, in a wait, or at the entry of a function,
 * built-in ones such as `Atomics.add` included. An owner therefore writes the record right after the atomic operation that
 * acquires or releases, with none of these in between. A WebAssembly function can also be terminated at its return, when V8
 * decides to optimize it. So a kernel that acquires or releases writes the record itself.
 */
import { threadId } from 'node:worker_threads';
import type { Words } from '../../contract.ts';
import { SEAT_WORDS, UNUSED } from './seat-layout.ts';
import { type Exit, exitOf } from './threads.ts';

/** Why a thread gives up a seat: it has ended, or it has `left` and runs on. */
export type Departure = Exit | 'left';

/** Added to the owner: this thread is vacating the seat. */
const VACATING = 2 ** 30;
const ME = threadId + 1;

/** So many seats fill LINE_WORDS. */
const SEATS_PER_LINE = 8; // [explored as 1] affects timing only

/** Vacating takes microseconds, unless the thread that does it is terminated too. */
const VACATE_TIMEOUT_MS = 1000;

/** The size of a table with this number of seats. */
export function seatWords(count: number): number {
  return SEAT_WORDS * count;
}

/** One table for each number of seats, in a buffer that is freed with the object and does not keep its block alive. */
export function createSeats(counts: readonly number[]): Words[] {
  const words = new Int32Array(new SharedArrayBuffer(4 * seatWords(counts.reduce((sum, count) => sum + count, 0))));
  let end = 0;
  return counts.map((count) => {
    end += SEAT_WORDS * count;
    return words.subarray(end - SEAT_WORDS * count, end);
  });
}

export function holdsOf(seats: Words, seat: number): Words {
  return seats.subarray(SEAT_WORDS * seat + 1, SEAT_WORDS * (seat + 1));
}

/** Up to the first unused seat. */
function ownersOf(seats: Words): number[] {
  const owners: number[] = [];
  for (let at = 0; at < seats.length; at += SEAT_WORDS) {
    const owner = Atomics.load(seats, at); // [acquire] pairs with the exchange in takeSeat and the store in vacateSeats
    if (owner === UNUSED) break;
    owners.push(owner);
  }
  return owners;
}

/** The ids of the threads that have a seat. */
export function seatedThreads(seats: Words): number[] {
  return ownersOf(seats).flatMap((owner) => (owner > 0 && owner < VACATING ? [owner - 1] : []));
}

/** The ids of the last owners of the vacant seats. */
export function departedThreads(seats: Words): number[] {
  return ownersOf(seats).flatMap((owner) => (owner < 0 ? [-owner - 1] : []));
}

/** The ids of the threads whose seats record that they hold something. It is only a diagnosis. */
export function holdingThreads(seats: Words, isHeld: (holds: Words) => boolean): number[] {
  // plain: the reads of `isHeld` race with the owners' writes, and decide nothing in the program
  return ownersOf(seats).flatMap((owner, seat) =>
    owner > 0 && owner < VACATING && isHeld(holdsOf(seats, seat)) ? [owner - 1] : [],
  );
}

/** This thread's seat, or -1. */
export function findSeat(seats: Words): number {
  return ownersOf(seats).indexOf(ME);
}

/**
 * Takes a seat, unless this thread has one. Returns it, or -1 if all are taken.
 *
 * @param keepsPosition - whether a seat carries state from one owner to the next, as that of a broadcast consumer does.
 *   A thread then returns to its last seat, and takes over that of another thread only if none is unused.
 */
export function takeSeat(seats: Words, keepsPosition = false): number {
  // Ends with a seat or a full table; a failed exchange means that another thread has taken a seat.
  for (;;) {
    const owners = ownersOf(seats);
    if (owners.includes(ME)) return owners.indexOf(ME);
    const unused = SEAT_WORDS * owners.length < seats.length ? owners.length : -1;
    const vacant = owners.findIndex((owner) => owner < 0);
    const seat = (keepsPosition ? [owners.indexOf(-ME), unused, vacant] : [vacant, unused]).find((at) => at >= 0);
    if (seat === undefined) {
      if (!awaitVacancy(seats, owners)) return -1;
      continue;
    }
    const last = owners[seat] ?? UNUSED;
    // [acquire] sees what the last owner did; pairs with the store in vacateSeats
    if (Atomics.compareExchange(seats, SEAT_WORDS * seat, last, ME) === last) return seat;
  }
}

/**
 * Takes a seat far from the others if there is one, for holds that change with every call. `takeSeat` then returns it.
 * The unused seats that it passes become vacant, as if this thread had left them, so that unused seats still come last.
 */
export function takeSpacedSeat(seats: Words): void {
  for (let spacing = SEATS_PER_LINE; spacing > 1 && findSeat(seats) < 0; spacing /= 2) {
    for (let at = 0; at < seats.length; at += SEAT_WORDS) {
      const last = Atomics.load(seats, at); // [relaxed] the exchanges decide; pairs with the store in vacateSeats
      const isWanted = last <= UNUSED && at % (spacing * SEAT_WORDS) === 0;
      // [acquire] sees what the last owner did; pairs with the store in vacateSeats
      if (isWanted && Atomics.compareExchange(seats, at, last, ME) === last) return;
      // [relaxed] pairs with the loads of ownersOf. If it fails, another thread has used the seat
      if (last === UNUSED) Atomics.compareExchange(seats, at, UNUSED, -ME);
    }
  }
}

/** Waits if another thread is just vacating a seat. Returns whether the table has changed. */
function awaitVacancy(seats: Words, owners: readonly number[]): boolean {
  const seat = owners.findIndex((owner) => owner >= VACATING);
  if (seat < 0) return false;
  Atomics.wait(seats, SEAT_WORDS * seat, owners[seat], VACATE_TIMEOUT_MS); // pairs with the notifies in vacateSeats
  return ownersOf(seats)[seat] !== owners[seat];
}

/**
 * Frees the seats of the threads for which `departureOf` has an answer. Several threads may do so at once: one of them
 * calls `release` for each seat, and if it dies meanwhile, another one calls it again. Returns whether it freed any.
 */
export function vacateSeats(
  seats: Words,
  departureOf: (thread: number, seat: number) => Departure | undefined,
  release: (seat: number, departure: Departure, isOwn: boolean, thread: number) => void,
): boolean {
  let hasFreed = false;
  for (const [seat, owner] of ownersOf(seats).entries()) {
    const at = SEAT_WORDS * seat;
    // The thread that vacated it may have died before its notify; pairs with the wait in awaitVacancy
    if (owner < 0 && exitOf(-owner - 1) === 'crashed') Atomics.notify(seats, at);
    if (owner < 0) continue;
    const thread = (owner % VACATING) - 1;
    // How the first owner of a half-vacated seat ended is not known: `finished` releases the least.
    const departure = owner < VACATING ? departureOf(thread, seat) : exitOf(thread) && 'finished';
    // [acquire] success: no other thread vacates this seat; pairs with takeSeat's exchange
    if (!departure || Atomics.compareExchange(seats, at, owner, VACATING + ME) !== owner) continue;
    release(seat, departure, owner === ME, thread);
    const holds = holdsOf(seats, seat);
    holds[0] = holds[1] = holds[2] = 0; // plain: the owner is this thread or has ended; published by the store below
    Atomics.store(seats, at, -(thread + 1)); // [release] pairs with takeSeat's exchange
    Atomics.notify(seats, at); // pairs with the wait in awaitVacancy
    hasFreed = true;
  }
  return hasFreed;
}
