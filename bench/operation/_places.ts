/**
 * The positions of the lines of a sweep and the order in which it visits them, chosen so that no prefetcher fetches a
 * line early.
 *
 * A sweep uses four lines of each 4 KB page. A page is divided into 32 slots of LINE_WORDS, so that fetching lines in
 * pairs does not help; each quarter of the page has one slot whose number is a hash of the line's, so that neither
 * stride nor pattern repeats from page to page. A turn, 0 to TURNS - 1, shifts them all by one slot: after all turns, a
 * page has used all its slots.
 *
 * The order is a linear congruential sequence, x = 5 · x + step modulo the number of lines. It visits each line once,
 * since the step is odd, the factor minus 1 is a multiple of 4 and the modulus is a power of two (Hull & Dobell,
 * "Random number generators", SIAM Review 4(3), 1962). The step differs from sweep to sweep.
 */
import { LINE_WORDS } from '../../src/atomics/layout.ts';
import type { i32, Words } from '../../src/contract.ts';
import { PARAM, SCRATCH } from '../../src/lab/harness/protocol.ts';

export const LINES: i32 = PARAM;
export const LINES_PER_PAGE: i32 = 4;
export const PAGE_WORDS: i32 = 1024;
export const TURNS: i32 = 8;

const QUARTER_WORDS: i32 = TURNS * LINE_WORDS;
const FACTOR: i32 = 5;
/** Knuth's multiplicative hash: 2^32 divided by the golden ratio; its top three bits select a slot. */
const GOLDEN: i32 = -1640531527;
const SLOT_SHIFT: i32 = 29;

/** Own words: the positions of the next sweep, in order; and the last step. */
const STEP: i32 = SCRATCH + LINE_WORDS;
const ORDER: i32 = SCRATCH + 2 * LINE_WORDS;
const MOST_LINES: i32 = 256;
/** Own words after this one are free. */
export const PLACES_END: i32 = ORDER + MOST_LINES;

/** Position of line `i`, in words from the sweep's first page. */
export function placeOf(i: i32, turn: i32): i32 {
  const slot = ((Math.imul(i, GOLDEN) >> SLOT_SHIFT) + turn) & (TURNS - 1);
  return (Math.imul(i, QUARTER_WORDS) + Math.imul(slot, LINE_WORDS)) | 0;
}

/** Generate a new order for the lines. */
export function shuffle(mine: Words, turn: i32): void {
  const lines = mine[LINES]; // plain: own words, here and below
  const step = (mine[STEP] + 2) | 1;
  mine[STEP] = step;
  let x: i32 = 0;
  for (let i: i32 = 0; i < lines; i++) {
    x = (Math.imul(x, FACTOR) + step) & (lines - 1);
    mine[ORDER + i] = placeOf(x, turn);
  }
}

/** The position that the sweep visits `i`-th. */
export function visited(mine: Words, i: i32): i32 {
  return mine[ORDER + i]; // plain: own words
}
