/** The labs to start with, in the order in which they are listed. */
export const MAIN_LABS: readonly string[] = ['ringbuf', 'locks', 'counters', 'barriers', 'speedup'];
