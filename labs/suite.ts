import { MAIN_LABS } from '../src/lab/main-labs.ts';
import type { Doubling } from '../src/lab/plan/choice.ts';

/** The labs of `npm run suite`, in the order in which they run and appear in its summary. */
export default ['latency', ...MAIN_LABS, 'numa'];

/**
 * By lab: what the suite also measures with 2, 4, 8 … threads, so that machines of different sizes share thread counts.
 * These are the recommended objects, and algorithms that stand in for them on simulated machines.
 */
export const DOUBLING: Readonly<Record<string, Doubling>> = {
  locks: { section: 'threads', subjects: ['mutex()', 'futex'] },
  counters: { section: 'adding', subjects: ['counter()', 'per-thread', 'fetch-add'] },
  barriers: { section: 'own-cpu', subjects: ['barrier()', 'dissemination'] },
  speedup: { section: 'picture', subjects: ['shared-index'] },
};
