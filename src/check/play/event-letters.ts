import { EVENT } from '../explore/machine.ts';

/** The letter before a thread's digit, as a key or in a schedule: `s0` wakes thread 0 spuriously, and `t0` lets its wait time out. */
export const EVENT_LETTERS: Readonly<Record<string, number>> = { '': EVENT.STEP, s: EVENT.SPURIOUS, t: EVENT.TIMEOUT };
