/**
 * Values in which each word identifies its write: word i is (2 · i + 1) times the number of the write, modulo 2^32. The
 * factors are odd, so two writes differ in every word; the initial zeros of a register are write 0.
 */
import type { i32, Words } from '../../src/contract.ts';
import { SCRATCH } from '../../src/lab/harness/protocol.ts';

export const MOST_VALUE_WORDS: i32 = 1024;

/** Own words for a value to write, and for one that has been read. */
export const FROM: i32 = SCRATCH;
export const INTO: i32 = SCRATCH + MOST_VALUE_WORDS;
/** Start of the words that scenarios use themselves. */
export const KEPT: i32 = SCRATCH + 2 * MOST_VALUE_WORDS;

/** Store the value of write `number` in FROM. */
export function fill(mine: Words, valueWords: i32, number: i32): void {
  let word: i32 = number;
  for (let i: i32 = 0; i < valueWords; i++) {
    mine[FROM + i] = word; // plain: own words
    word = (word + number + number) | 0;
  }
}

/** Whether all words in INTO are from one write. Its number is the first of them. */
export function isWhole(mine: Words, valueWords: i32): boolean {
  const number = mine[INTO]; // plain: own words, like all below
  let word: i32 = number;
  let differences: i32 = 0;
  for (let i: i32 = 0; i < valueWords; i++) {
    differences = differences | (mine[INTO + i] ^ word);
    word = (word + number + number) | 0;
  }
  return differences === 0;
}
