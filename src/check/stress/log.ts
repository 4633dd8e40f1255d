/**
 * A thread's log of its operations, in shared words so that it survives the thread. In the kernel dialect.
 *
 * An entry's call time is taken before the operation's first access and its return time after the last one; on both
 * sides, a store to the log separates the clock read from the operation, so that neither the compiler nor the CPU can
 * reorder them (without fences, histories recorded on ARM64 showed false violations: Porcupine, issue 40).
 *
 * Words: CALLS    entries started; storing it is the fence before the operation
 *        RETURNS  entries finished: CALLS or CALLS - 1
 *        FENCE    the fence after the operation; its value is unused
 *        ROOM     the log's capacity; constant. 0: the round is not recorded, and all functions do nothing
 *        ENTRIES… name, argument, result, call and return time (nanoseconds, low 32 bits)
 */
import { nowNs } from '../../atomics/clock.ts';
import { LINE_WORDS } from '../../atomics/layout.ts';
import type { i32, Words } from '../../contract.ts';

export const CALLS: i32 = 0;
export const RETURNS: i32 = 1;
const FENCE: i32 = 2;
export const ROOM: i32 = 3;
export const ENTRIES: i32 = LINE_WORDS;

export const NAME: i32 = 0;
export const ARGUMENT: i32 = 1;
export const RESULT: i32 = 2;
export const CALLED_NS: i32 = 3;
export const RETURNED_NS: i32 = 4;
export const ENTRY_WORDS: i32 = 5;

/** Numbers of operations, for NAME. */
export const PUSH: i32 = 0;
export const POP: i32 = 1;
export const ADD: i32 = 2;
export const READ: i32 = 3;

function entryAt(nth: i32): i32 {
  return (ENTRIES + Math.imul(nth, ENTRY_WORDS)) | 0;
}

/** Space for two calls, as some are only recorded together. */
export function hasRoom(log: Words): boolean {
  const room = log[ROOM]; // plain: the thread's own, as all words here
  return room === 0 || ((log[CALLS] + 2) | 0) <= room;
}

/** Call before the operation. */
export function logCall(log: Words, name: i32, argument: i32): void {
  if (log[ROOM] === 0) return; // plain: constant
  const calls = log[CALLS]; // plain: the thread's own, as all words here
  const at = entryAt(calls);
  log[at + NAME] = name;
  log[at + ARGUMENT] = argument;
  log[at + CALLED_NS] = nowNs();
  // [seq-cst] a fence between the clock read and the operation; also [release]: the main thread reads the log of a
  // killed thread
  Atomics.store(log, CALLS, (calls + 1) | 0);
}

/** Call after the operation. */
export function logReturn(log: Words, result: i32): void {
  if (log[ROOM] === 0) return; // plain: constant
  Atomics.store(log, FENCE, 0); // [seq-cst] a fence between the operation and the clock read
  const calls = log[CALLS]; // plain: the thread's own, as all words here
  const at = entryAt((calls - 1) | 0);
  log[at + RETURNED_NS] = nowNs();
  log[at + RESULT] = result;
  Atomics.store(log, RETURNS, calls); // [release] as for CALLS
}

/** Removes the last entry, for a failed operation without effect. */
export function forget(log: Words): void {
  if (log[ROOM] === 0) return; // plain: constant
  const calls = (log[CALLS] - 1) | 0; // plain: the thread's own
  Atomics.store(log, RETURNS, calls); // [relaxed] the log of a running thread is not read
  Atomics.store(log, CALLS, calls); // [relaxed] as above
}
