/**
 * A ring of records together with the words that say what a thread has begun. Each function changes both, because V8 can
 * terminate a thread at the return of a compiled function (seats.ts). channel-layout.ts composes the same in JavaScript.
 */
import { claim, commit, peek, release } from '#subject';
import type { i32, Words } from '../../contract.ts';
import { isSealed } from '../queues/seal.ts';

/** @param record - the word of the control block that holds this thread's open claim. */
export function claimRecord(words: Words, control: Words, record: i32, self: i32, lengthBytes: i32): i32 {
  const payload = claim(words, self, lengthBytes);
  control[record] = payload > 0 ? payload : 0; // plain: this thread's own, until it has ended
  return payload;
}

export function commitRecord(words: Words, control: Words, record: i32, self: i32, payload: i32): void {
  commit(words, self, payload);
  control[record] = 0; // plain: as in claimRecord
}

export function peekRecord(words: Words, control: Words): i32 {
  return isSealed(control) ? -1 : peek(words, 0);
}

/** @param received - the word of the control block that counts the received messages of the oldest record. */
export function releaseRecord(words: Words, control: Words, received: i32): void {
  release(words, 0);
  control[received] = 0; // plain: only one receiver at a time accesses it
}
