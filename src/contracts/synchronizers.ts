/** Objects on which threads wait for each other. */
import type { LockSpec } from './locks.ts';
import type { i32, SubjectSpec, Words } from './subject.ts';

/**
 * A reusable barrier: `src/atomics/barriers`, kind `barrier`. `self` is the caller's number, from 0 to `threads` - 1;
 * the number of threads is fixed at `init`.
 */
export interface BarrierSpec extends SubjectSpec {
  readonly kind: 'barrier';
  /** See LockSpec. */
  readonly waiting: LockSpec['waiting'];
  /**
   * Number of sequential messages between the last arrival and the last departure, as a function of the thread count.
   */
  readonly path: 'linear' | 'logarithmic';
  /** Size in words, including padding. */
  sizeWords(threads: i32): i32;
  /** Initialize zeroed words. Call once, from one thread, before sharing. */
  init(words: Words, threads: i32): void;
  /** Returns when all threads have arrived at this episode. What they wrote before is then visible. */
  arriveAndWait(words: Words, self: i32): void;
  /**
   * Present, with the next one, if a thread can do something else while the others arrive. Arrive without waiting. Returns
   * the episode: do not arrive again before it is over.
   */
  arrive?(words: Words, self: i32): i32;
  /** Whether all threads have arrived at the episode that `arrive` returned. What they wrote before is then visible. */
  isOver?(words: Words, episode: i32): boolean;
}

/**
 * An eventcount (Reed & Kanodia 1979): `src/atomics/eventcounts`, kind `eventcount`. A count that only grows; threads
 * advance it, or wait until it reaches a value. Subjects differ in how a thread waits.
 */
export interface EventcountSpec extends SubjectSpec {
  readonly kind: 'eventcount';
  /** See LockSpec. `event-loop`: the thread returns to its event loop and is called back. */
  readonly waiting: LockSpec['waiting'] | 'event-loop';
  /** When `advance` pays for a wake-up: always, or only if a thread may be asleep. `never`: waiters poll. */
  readonly wakes: 'never' | 'always' | 'when-waited-for';
  /** Size in words, including padding. */
  sizeWords(threads: i32): i32;
  /** Initialize zeroed words. Absent if zeros are the initial state. */
  init?(words: Words, threads: i32): void;
  /** Add 1 to the count and wake the waiters. Threads that see the new count see the caller's earlier writes. */
  advance(words: Words, self: i32): void;
  /** Wait until the count reaches `count` (compared by difference, as counts may wrap). Absent for `event-loop`. */
  awaitCount?(words: Words, self: i32, count: i32): void;
  /** Resolves when the count reaches `count`. Present only for `event-loop`; JavaScript only. */
  whenCount?(words: Words, self: i32, count: i32): Promise<void>;
}

/** A counting semaphore (Dijkstra 1965): `src/atomics/synchronizers`, kind `semaphore`. Permits have no owner. */
export interface SemaphoreSpec extends SubjectSpec {
  readonly kind: 'semaphore';
  /** See LockSpec. */
  readonly waiting: LockSpec['waiting'];
  /** Size in words, including padding. */
  sizeWords(permits: i32): i32;
  /** Initialize zeroed words with `permits` permits (0 to 2³⁰). Call once, from one thread, before sharing. */
  init(words: Words, permits: i32): void;
  /** Take a permit, waiting until one is available. */
  acquire(words: Words, self: i32): void;
  /** Take a permit if one is available. Never waits. */
  tryAcquire(words: Words, self: i32): boolean;
  /** Return a permit, or add a new one. What the caller wrote before is visible to the thread that takes it. */
  release(words: Words, self: i32): void;
}

/**
 * A condition variable: `src/atomics/synchronizers`, kind `condition`. With the lock held, a thread finds that it must
 * wait and calls `prepareWait`; then it unlocks, calls `awaitNotified`, locks and checks again. No notification after
 * `prepareWait` is lost.
 */
export interface ConditionSpec extends SubjectSpec {
  readonly kind: 'condition';
  /** See LockSpec. */
  readonly waiting: LockSpec['waiting'];
  /** Size in words, including padding. */
  sizeWords(): i32;
  /** Initialize zeroed words. Absent if zeros are the initial state. */
  init?(words: Words): void;
  /** Announce a wait. Call it with the lock held, and pass the result to `awaitNotified`. */
  prepareWait(words: Words, self: i32): i32;
  /**
   * Wait for a notification that follows the `prepareWait` that returned `seen`. Call it without the lock. May return
   * early: check the condition again.
   */
  awaitNotified(words: Words, self: i32, seen: i32): void;
  /** Wake at least one waiter. Call it with the lock held, or after unlocking. */
  notifyOne(words: Words, self: i32): void;
  /** Wake all waiters, otherwise like `notifyOne`. */
  notifyAll(words: Words, self: i32): void;
}

/** A latch, which stays open once it has been counted down: `src/atomics/synchronizers`, kind `latch`. */
export interface LatchSpec extends SubjectSpec {
  readonly kind: 'latch';
  /** See LockSpec. */
  readonly waiting: LockSpec['waiting'];
  /** Size in words, including padding. */
  sizeWords(count: i32): i32;
  /**
   * Initialize zeroed words: the latch opens after `count` (0 to 2³⁰) calls of `countDown`. Call once, from one thread,
   * before sharing.
   */
  init(words: Words, count: i32): void;
  /** Count down by one. At most `count` calls in total. Threads that pass see the caller's earlier writes. */
  countDown(words: Words, self: i32): void;
  /** Wait until the latch is open. */
  awaitOpen(words: Words, self: i32): void;
  /** Whether all calls of `countDown` have been made. If so, the caller sees the earlier writes of their threads. */
  isOpen(words: Words): boolean;
}

/**
 * One-time initialization: `src/atomics/synchronizers`, kind `once`. One thread does it, the others wait:
 * `if (begin(words, self)) { …; complete(words, self); }`
 */
export interface OnceSpec extends SubjectSpec {
  readonly kind: 'once';
  /** See LockSpec. */
  readonly waiting: LockSpec['waiting'];
  /** Size in words, including padding. */
  sizeWords(): i32;
  /** Initialize zeroed words. Absent if zeros are the initial state. */
  init?(words: Words): void;
  /**
   * `true`: the caller must do the initialization, then call `complete` or `giveUp`. `false`: it is done, and its
   * writes are visible.
   */
  begin(words: Words, self: i32): boolean;
  /** Present if it can be had without waiting. As `begin`: 1 for `true`, 0 for `false`, -1 if `begin` would wait. */
  tryBegin?(words: Words, self: i32): i32;
  /** Report the initialization as done, and wake the waiting threads. */
  complete(words: Words, self: i32): void;
  /** The initialization failed: the next thread that calls `begin`, or that waits in it, must do it. */
  giveUp(words: Words, self: i32): void;
}
