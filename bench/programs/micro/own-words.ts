/** The private words of a micro-benchmark's loop: its parameter, its error count and room for one popped item. */
import { LINE_WORDS } from '../../../src/atomics/layout.ts';
import type { i32 } from '../../../src/contract.ts';

/** Parameter: items pushed before they are popped, or lines per walk. */
export const BURST: i32 = 0;
/** Result: operations that returned a wrong value. */
export const WRONG: i32 = 1;
/** One popped item. */
export const ITEM: i32 = 2;
/** The next turn, if turns are passed; it persists between calls, like the structure. */
export const TURN: i32 = 3;
/** Lines of a walk: 16 KB, which fits in every L1 cache. */
export const WALK_LINES: i32 = 256;
/** Words of a register's value. */
export const VALUE_WORDS: i32 = 8;
/** A value that has been read, or is to be written. */
export const VALUE: i32 = LINE_WORDS;
export const OWN_WORDS: i32 = 2 * LINE_WORDS;
