/** The handles of a ring and a mutex, and the same algorithms' functions in JavaScript, in one thread. */
import type { i32, Words } from '../../../src/contract.ts';
import { mutex, ring } from '../../../src/library/index.ts';
import { lock, unlock } from '../../../src/locks/futex.ts';
import { popMany, pushMany, tryPop, tryPush } from '../../../src/ringbuf/spsc-cached.ts';
import { WRONG } from './own-words.ts';

const BATCH = 64;
const jobs = ring();
const guarded = mutex();
const from = Int32Array.from({ length: BATCH }, (_, i) => i);
const into = new Int32Array(BATCH);

export function oneByFunctions(_: Words, mine: Words, count: i32): void {
  const { words } = jobs;
  let wrong = 0;
  for (let i = 0; i < count; i++) {
    if (!tryPush(words, 0, i)) wrong++;
    if (!tryPop(words, 0, into, 0) || into[0] !== i) wrong++; // plain: own words
  }
  mine[WRONG] = wrong; // plain: own words
}

export function oneByHandle(_: Words, mine: Words, count: i32): void {
  let wrong = 0;
  for (let i = 0; i < count; i++) {
    jobs.push(i);
    if (jobs.pop() !== i) wrong++;
  }
  mine[WRONG] = wrong; // plain: own words
}

export function batchByFunctions(_: Words, mine: Words, count: i32): void {
  const { words } = jobs;
  let wrong = 0;
  for (let i = 0; i < count; i += BATCH) {
    if (pushMany(words, 0, from, 0, BATCH) !== BATCH) wrong++;
    if (popMany(words, 0, into, 0, BATCH) !== BATCH) wrong++;
  }
  mine[WRONG] = wrong; // plain: own words
}

export function batchByHandle(_: Words, mine: Words, count: i32): void {
  let wrong = 0;
  for (let i = 0; i < count; i += BATCH) {
    if (jobs.pushMany(from) !== BATCH) wrong++;
    if (jobs.popMany(into) !== BATCH) wrong++;
  }
  mine[WRONG] = wrong; // plain: own words
}

export function lockByFunctions(_: Words, mine: Words, count: i32): void {
  const { words } = guarded;
  let wrong = 0;
  for (let i = 0; i < count; i++) {
    lock(words, 0);
    if (!unlock(words, 0)) wrong++;
  }
  mine[WRONG] = wrong; // plain: own words
}

export function lockByHandle(_: Words, mine: Words, count: i32): void {
  let wrong = 0;
  for (let i = 0; i < count; i++) {
    if (!guarded.lock()) wrong++;
    guarded.unlock();
  }
  mine[WRONG] = wrong; // plain: own words
}
