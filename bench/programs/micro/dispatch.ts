/** Start jobs and take all their units, in one thread. */
import { start, take } from '#subject';
import type { i32, Words } from '../../../src/contract.ts';
import { BURST, ITEM, WRONG } from './own-words.ts';

export function takeJobs(words: Words, mine: Words, count: i32): i32 {
  const units = mine[BURST]; // plain: own words
  let wrong: i32 = 0;
  let done: i32 = 0;
  while (done < count) {
    start(words, units);
    let next: i32 = 0;
    let taken: i32 = take(words, 0, mine, ITEM);
    // Ends when no unit is left.
    while (taken !== 0) {
      if (mine[ITEM] !== next) wrong = (wrong + 1) | 0; // plain: own words
      next = (next + taken) | 0;
      taken = take(words, 0, mine, ITEM);
    }
    if (next !== units) wrong = (wrong + 1) | 0;
    done = (done + units) | 0;
  }
  mine[WRONG] = wrong; // plain: own words
  return done;
}
