/** The operations of the test programs, in the kernel dialect. */

import type { i32, Words } from 'crosscore/exercise';
// @ts-expect-error: `#subject` is typed for the library's algorithms, and stands for the learner's file here.
import { transfer as move, readAll, writeAll } from '#subject';

export function transfer(words: Words, payer: i32, payee: i32, amount: i32, self: i32): i32 {
  return move(words, self, payer, payee, amount) ? 1 : 0;
}

/** Sets the balances to `first`, `first` + 1 and so on. */
export function write(words: Words, mine: Words, first: i32, accounts: i32, self: i32): void {
  for (let i: i32 = 0; i < accounts; i++) mine[i] = first + i;
  writeAll(words, self, mine, 0);
}

/** Returns the balances as the digits of one number, like `encode` in programs.ts. */
export function read(words: Words, mine: Words, accounts: i32, self: i32): i32 {
  readAll(words, self, mine, 0);
  let digits: i32 = 0;
  for (let i: i32 = 0; i < accounts; i++) digits = (Math.imul(digits, 1001) + mine[i]) | 0;
  return digits;
}

/** The same, into memory whose accesses a watcher sees. */
export function watchedRead(words: Words, into: Words, accounts: i32, self: i32): i32 {
  return read(words, into, accounts, self);
}

/** Returns once the balance of account 0 is positive. */
export function awaitCommit(words: Words, mine: Words, self: i32): void {
  while (mine[0] <= 0) readAll(words, self, mine, 0);
}

/**
 * Makes `count` updates, or fewer if it is stopped, and returns their number: transfers of `least` or more, or writes if
 * that is 0. The model checker inlines each call, so a loop is much cheaper than a list of calls.
 */
export function updates(words: Words, gate: Words, mine: Words, count: i32, least: i32, self: i32): i32 {
  let i: i32 = 0;
  // [relaxed] pairs with stop's store. A write, so that a schedule can hold the thread before it.
  for (; i < count && Atomics.exchange(gate, 0, 0) === 0; i++) {
    if (least === 0) write(words, mine, (3 * i + 1) | 0, 3, self);
    else move(words, self, i % 3, ((i + 1) | 0) % 3, (least + (i % 13)) | 0);
  }
  return i;
}

/** Makes `count` reads, with the same gate. */
export function reads(words: Words, gate: Words, mine: Words, count: i32, self: i32): void {
  for (let i: i32 = 0; i < count && Atomics.exchange(gate, 0, 0) === 0; i++) readAll(words, self, mine, 0); // [relaxed]
}

export function stop(gate: Words, self: i32): void {
  Atomics.store(gate, 0, 1); // [relaxed] pairs with the exchange in updates
}
