/** Lets threads read data together, and change it alone. */

import { AsyncLocalStorage } from 'node:async_hooks';
import type { i32, Words } from '../../contract.ts';
import { type Calls, compiled } from '../algorithm.ts';
import { RWLOCK_KERNEL } from '../compiled.ts';
import { BROKEN, isReserved, READY } from '../control.ts';
import { codedError } from '../memory/errors.ts';
import { createData, HOLDERS, MEMBERS, memoryWith, Shared, type SharedData } from '../shared.ts';
import { isThenable } from '../thenable.ts';
import { holdingThreads, holdsOf } from '../threads/seats.ts';
import type { Exit } from '../threads/threads.ts';
import { type AwaitOptions, requireTimeout, signalOf } from '../waiting/limits.ts';
import { signal } from '../waiting/spin.ts';
import { MAX_BYPASSES } from '../waiting/ticket.ts';
import { Waiters } from '../waiting/waiters.ts';
import { acquireRead, acquireWrite, READERS, releaseRead, releaseWrite, STATE, WRITERS } from './rwlock-kernel.ts';
import { callSection, during, duringAsync, Guard, type Section, tooLate } from './section.ts';

/** A section of `readAsync`, whose nested reads do not queue behind a writer. */
interface OuterRead {
  readonly lock: RwLock;
  /** 0 if it has queued itself, otherwise 1 more than the section that let it in. */
  readonly depth: number;
  isOver: boolean;
}

/**
 * Deeper sections let no read in by themselves. This matters only where each section outlives the one that started it: such
 * a chain could starve a writer.
 */
const MAX_DEPTH = 3;

/** The sections in which the current async call runs. */
const outerReads = new AsyncLocalStorage<readonly OuterRead[]>();
let trackedReads = 0;

/**
 * Before Node.js 24, an AsyncLocalStorage slows down every promise of the thread. There it tracks only the sections that begin
 * while a writer waits, which is enough for that writer, and is disabled after the last of them.
 */
const HOOKS_PROMISES = Number.parseInt(process.versions.node, 10) < 24;

/**
 * Create a reader-writer lock.
 *
 * The section `vs-mutex` of the lab `rwlocks` measures when it beats a mutex.
 *
 * @remarks Post it to workers, which call `open` to get their own handle.
 * @example
 * const lock = rwlock();
 * lock.write(() => prices.set(update)); // and so in each worker, after open(workerData)
 * const sum = lock.read(() => prices.reduce((a, b) => a + b));
 */
export function rwlock(): RwLock {
  return new RwLock(createData('rwlock', 'reader-count', { ownWords: 1, kernelRole: MEMBERS }));
}

type RwLockCalls = Calls<'acquireRead' | 'acquireWrite' | 'releaseRead' | 'releaseWrite'>;

function inJavaScript(control: Words, holds: Words): RwLockCalls {
  return {
    acquireRead: (_, __, barges) => +acquireRead(control, holds, barges !== 0),
    acquireWrite: (_, __, barges) => +acquireWrite(control, holds, barges !== 0),
    releaseRead: () => +releaseRead(control, holds),
    releaseWrite: () => +releaseWrite(control, holds),
  };
}

/**
 * Neither writers nor readers starve: see ticket.ts. A waiting writer holds back later readers, except those that are nested
 * in a read. Its reservation lapses now and then, for the reads that an earlier one waits for in another way.
 */
export class RwLock extends Shared {
  #calls: RwLockCalls = compiled(RWLOCK_KERNEL, memoryWith(this.holds, this)) ?? inJavaScript(this.control, this.holds);
  readonly #controlAt = this.control.byteOffset;
  readonly #holdsAt = this.holds.byteOffset;
  readonly #reads = new Waiters(this, READY, { maxBypasses: MAX_BYPASSES, pollsLong: 'never' });
  /** Readers that overlap never free the lock, so a writer does not wait to be bypassed. */
  readonly #writes = new Waiters(this, READY, { maxBypasses: 0, lapses: true, pollsLong: 'never' });

  constructor(data: SharedData) {
    super(data);
  }

  /**
   * Run the section with a shared lock, blocking while a thread writes. Returns what the section returns.
   *
   * @throws Error named TimeoutError if threads still write after `timeoutMs`.
   */
  read<T>(section: Section<T>, timeoutMs?: number): T {
    this.#lockToRead(timeoutMs);
    return during(section, this.#endRead, 'readAsync()');
  }

  /**
   * Run the section with the exclusive lock, blocking while another thread reads or writes. Returns what the section
   * returns.
   *
   * @throws Error named TimeoutError if the lock is still not free after `timeoutMs`.
   */
  write<T>(section: Section<T>, timeoutMs?: number): T {
    this.#lockToWrite(timeoutMs);
    return during(section, this.#endWrite, 'writeAsync()');
  }

  /** The async form of `read`, whose section may await. */
  async readAsync<T>(section: () => T | PromiseLike<T>, options?: AwaitOptions): Promise<T> {
    const depth = await this.#lockToReadAsync(options);
    if (depth > MAX_DEPTH || (HOOKS_PROMISES && !isReserved(this.control))) return duringAsync(section, this.#endRead);
    const read = { lock: this, depth, isOver: false };
    const outer = (outerReads.getStore() ?? []).filter(({ isOver }) => !isOver);
    trackedReads++;
    return duringAsync(
      () => outerReads.run([...outer, read], callSection<T | PromiseLike<T>>, section),
      () => {
        read.isOver = true;
        if (--trackedReads === 0 && HOOKS_PROMISES) outerReads.disable();
        this.#endRead();
      },
    );
  }

  /** The async form of `write`, whose section may await. Awaiting it inside a section of the same lock deadlocks. */
  async writeAsync<T>(section: () => T | PromiseLike<T>, options?: AwaitOptions): Promise<T> {
    await this.#writes.attemptOrWait(this.#tryWrite, { signal: signalOf(options) });
    return duringAsync(section, this.#endWrite);
  }

  /** Acquire a shared lock as `read` does, and return a guard for `using`. */
  readGuard(timeoutMs?: number): Guard {
    this.#lockToRead(timeoutMs);
    return new Guard(this.#endRead);
  }

  /** Acquire the exclusive lock as `write` does, and return a guard for `using`. */
  writeGuard(timeoutMs?: number): Guard {
    this.#lockToWrite(timeoutMs);
    return new Guard(this.#endWrite);
  }

  /** The async form of `readGuard`. A read that you await while you hold the guard is delayed by a waiting writer. */
  async readGuardAsync(options?: AwaitOptions): Promise<Guard> {
    await this.#lockToReadAsync(options);
    return new Guard(this.#endRead);
  }

  /** The async form of `writeGuard`. */
  async writeGuardAsync(options?: AwaitOptions): Promise<Guard> {
    const locked = this.#writes.attemptOrWait(this.#tryWrite, { signal: signalOf(options) });
    if (isThenable(locked)) await locked;
    return new Guard(this.#endWrite);
  }

  protected [HOLDERS](): number[] {
    return holdingThreads(this.seats[MEMBERS], (holds) => holds[READERS] + holds[WRITERS] !== 0); // plain: see holdingThreads
  }

  protected override exit(exit: Exit): void {
    super.exit(exit);
    this.#calls = inJavaScript(this.control, this.holds); // the seat may now belong to another thread
  }

  protected vacate(role: number, seat: i32): void {
    const holds = holdsOf(this.seats[role], seat);
    // plain, as all here: the owner is this thread or has ended
    if (holds[READERS] !== 0) Atomics.sub(this.control, STATE, 1); // [seq-cst] as in releaseRead
    holds[READERS] = 0;
    // The data may be half changed, so the lock stays held. [seq-cst] before the wake-ups; pairs with requireIntact's load
    if (holds[WRITERS] !== 0) Atomics.store(this.control, BROKEN, 1);
  }

  #lockToRead(timeoutMs: number | undefined): void {
    const { holds } = this;
    if (holds[READERS] === 0) requireTimeout(timeoutMs); // a nested read ignores it
    if (holds[WRITERS] !== 0)
      throw codedError(
        'ERR_CROSSCORE_DEADLOCK',
        'This thread holds the write lock, so a blocking read would deadlock. Release it first.',
      );
    if (this.#calls.acquireRead(this.#controlAt, this.#holdsAt, 0) !== 0) return;
    if (!this.#reads.block(this.#tryRead, timeoutMs, 'read()')) throw tooLate('read()', timeoutMs);
  }

  #lockToWrite(timeoutMs: number | undefined): void {
    requireTimeout(timeoutMs);
    if (this.holds[READERS] + this.holds[WRITERS] !== 0)
      throw codedError(
        'ERR_CROSSCORE_DEADLOCK',
        'This thread already holds the lock, so a blocking write would deadlock. Release it first.',
      );
    if (this.#calls.acquireWrite(this.#controlAt, this.#holdsAt, 0) !== 0) return;
    if (!this.#writes.block(this.#tryWrite, timeoutMs, 'write()')) throw tooLate('write()', timeoutMs);
  }

  /** Resolves to the depth of the new section. */
  async #lockToReadAsync(options: AwaitOptions | undefined): Promise<number> {
    const abort = signalOf(options);
    const outer = outerReads.getStore()?.find(({ lock, isOver }) => lock === this && !isOver);
    if (outer && this.#tryRead()) return outer.depth + 1;
    const locked = this.#reads.attemptOrWait(this.#tryRead, { signal: abort });
    if (isThenable(locked)) await locked;
    return 0;
  }

  // These two ignore a reservation: a waiter has checked that with its ticket.
  readonly #tryRead = (): true | undefined =>
    this.#calls.acquireRead(this.#controlAt, this.#holdsAt, 1) !== 0 || this.#requireIntact();

  readonly #tryWrite = (): true | undefined =>
    this.#calls.acquireWrite(this.#controlAt, this.#holdsAt, 1) !== 0 || this.#requireIntact();

  readonly #endRead = (): void => {
    if (this.#calls.releaseRead(this.#controlAt, this.#holdsAt) !== 0) signal(this.control, READY);
  };

  readonly #endWrite = (): void => {
    if (this.#calls.releaseWrite(this.#controlAt, this.#holdsAt) !== 0) signal(this.control, READY);
  };

  #requireIntact(): undefined {
    // [seq-cst] pairs with vacate's store
    if (Atomics.load(this.control, BROKEN) !== 0)
      throw codedError(
        'ERR_CROSSCORE_THREAD_ENDED',
        "A thread ended while it held the write lock, so the data may be half changed: make a new rwlock, or use mutex({ algorithm: 'recoverable' }).",
      );
  }
}
