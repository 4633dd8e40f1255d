/**
 * Claiming lines: a producer writes to several lines of free slots at once before it fills them.
 *
 * V8 compiles an atomic store to an exchange, which waits for all earlier stores. The line of the next free slots is
 * still in the consumer's cache, so that a push would wait for its transfer once per line. Stores to several such lines
 * wait together.
 */
import type { i32, Words } from '../contract.ts';

const LINES: i32 = 4; // [explored as 2]
const LINE_WORDS: i32 = 16; // [explored as 1]

/** Words that are claimed together, from a multiple of their number on. */
export const CLAIM: i32 = LINES * LINE_WORDS;

/** The known free words that a claim takes: with fewer, the consumer may still be reading next to them. */
export const ROOM_TO_CLAIM: i32 = 256; // [explored as 2]

/** Short batches claim more lines together, because they fill them sooner. */
const BATCH_CLAIM: i32 = 256; // [explored as 2]

/** @param at - the first free word, relative to `slots`. */
export function claimLines(words: Words, slots: i32, mask: i32, at: i32): void {
  for (let line: i32 = 0; line < LINES; line++) {
    words[slots + ((at + Math.imul(line, LINE_WORDS)) & mask)] = 0; // plain: free, so the producer's
  }
}

/**
 * Call it before a batch is written. Once per BATCH_CLAIM words, it claims the lines after the batch. A batch that is
 * longer than CLAIM writes enough lines at once by itself.
 *
 * @param at - the first free word, relative to `slots`.
 * @param free - how many words are known to be free, of which the batch takes `length`.
 */
export function claimAfterBatch(words: Words, slots: i32, mask: i32, at: i32, length: i32, free: i32): void {
  if (length > CLAIM || ((at + length) & (BATCH_CLAIM - 1)) >= length) return;
  const end = (length + BATCH_CLAIM) | 0;
  for (let ahead = length; ahead < end && ((ahead + CLAIM) | 0) <= free; ahead = (ahead + CLAIM) | 0)
    claimLines(words, slots, mask, (at + ahead) | 0);
}
