/**
 * Ends a loop whose threads all wait at objects such as a full channel, while its caller cannot serve them.
 *
 * A thread is stalled if it has waited long without a timeout, at an object that no thread outside the team has opened. Once
 * the loop has failed or was aborted, any object counts. The wait throws if every thread in the loop is stalled. If a thread
 * outside the team is running, it may still open the object, so the loop goes on with a warning.
 *
 * The accesses order nothing: a stalled thread loads the words again at every tick.
 */
import { threadId } from 'node:worker_threads';
import type { i32, Words } from '../../contract.ts';
import { codedError } from '../memory/errors.ts';
import { STDERR, writeAll } from '../threads/output.ts';
import { isRunning, maxThreadId, parentOf } from '../threads/threads.ts';
import type { WaitWatcher } from '../waiting/wait-watcher.ts';
import { isInside, isStopped } from './fork-join.ts';

/** As long as a call may block the main thread. A worker that is still starting has opened the object by then. */
const MAX_WAIT_MS = 10_000;
/** Earlier, so that threads which began to wait together are all stalled when the first reaches its limit. */
const STALLED_AFTER_MS = 9000;

/** The states of a thread. A caller is also BLOCKED while it joins, and FREE during an async loop. */
export const WORKING: i32 = 0;
export const BLOCKED: i32 = 1;
export const FREE: i32 = 2;

/** In place of a member's number. */
export const CALLER: i32 = -1;

/** 1 once a thread has warned. Then each thread has its id and its state, the caller first. */
const WARNED: i32 = 0;
const FIRST_THREAD: i32 = 1;

const REMEDY = 'If a queue is full, return the results with collect(), or use forAsync() and receive them meanwhile.';

export function stallWords(threads: i32): i32 {
  return idAt(threads);
}

function idAt(member: i32): i32 {
  return FIRST_THREAD + 2 * (member + 1);
}

function stateAt(member: i32): i32 {
  return idAt(member) + 1;
}

export class StallWatcher implements WaitWatcher {
  readonly #words: Words;
  readonly #control: Words;
  readonly #self: i32;
  readonly #members: readonly i32[];

  constructor({ stalls, control }: Readonly<Record<'stalls' | 'control', Words>>, self: i32) {
    this.#words = stalls;
    this.#control = control;
    this.#self = self;
    this.#members = Array.from({ length: (stalls.length - FIRST_THREAD) / 2 - 1 }, (_, member) => member);
    Atomics.store(stalls, idAt(self), threadId); // [relaxed] pairs with the load in #isOfTeam
  }

  setState(state: i32): void {
    Atomics.store(this.#words, stateAt(this.#self), state); // [relaxed] pairs with the load in #stateOf
  }

  check(call: string, waitedMs: number, users: () => readonly number[]): void {
    if (waitedMs < STALLED_AFTER_MS) return;
    const isStalled = isStopped(this.#control) || users().every((thread) => this.#isOfTeam(thread));
    this.setState(isStalled ? BLOCKED : WORKING);
    if (!isStalled || waitedMs < MAX_WAIT_MS || !this.#areAllStalled()) return;
    const message = `${call} has waited for ${MAX_WAIT_MS / 1000} s in a parallel loop whose threads all wait. ${REMEDY}`;
    if (isStopped(this.#control) || !this.#hasOutsiders()) throw codedError('ERR_CROSSCORE_TIMEOUT', message);
    // [relaxed] pairs with the other threads' exchanges. A process warning would need the blocked caller's event loop.
    if (Atomics.exchange(this.#words, WARNED, 1) === 0) writeAll(STDERR, Buffer.from(`Warning: ${message}\n`));
  }

  isLoopStopped(): boolean {
    return isStopped(this.#control);
  }

  end(): void {
    this.setState(WORKING);
  }

  #areAllStalled(): boolean {
    const caller = this.#stateOf(CALLER);
    if (caller === WORKING || (caller === FREE && !isStopped(this.#control))) return false;
    return this.#members.every((member) => !isInside(this.#control, member) || this.#stateOf(member) === BLOCKED);
  }

  /** Whether any running thread is neither in the team nor the supervisor, which has started its members. */
  #hasOutsiders(): boolean {
    const supervisor = parentOf(Atomics.load(this.#words, idAt(0))); // [relaxed] pairs with the constructor's store
    const threads = Array.from({ length: maxThreadId() + 1 }, (_, thread) => thread);
    return threads.some((thread) => thread !== supervisor && !this.#isOfTeam(thread) && isRunning(thread));
  }

  #stateOf(member: i32): i32 {
    return Atomics.load(this.#words, stateAt(member)); // [relaxed] pairs with setState's store
  }

  #isOfTeam(thread: number): boolean {
    // [relaxed] pairs with the constructor's store.
    return [CALLER, ...this.#members].some((member) => Atomics.load(this.#words, idAt(member)) === thread);
  }
}
