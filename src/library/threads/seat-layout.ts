/** The layout of a table of seats (seats.ts). In the kernel dialect. */
import type { i32 } from '../../contract.ts';

export const HOLD_WORDS: i32 = 3;
export const SEAT_WORDS: i32 = 1 + HOLD_WORDS;

/** Owners. Positive: a thread's id + 1. Negative: vacant, and the last owner negated. UNUSED seats come last. */
export const UNUSED: i32 = 0;
