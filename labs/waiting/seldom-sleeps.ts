import type { CauseEvidence } from '../../src/lab/conclude/causes.ts';
import { SLEEPS } from '../../src/lab.ts';

/** A cause which says that a thread was still spinning needs that thread to have slept less than half as often as a parked one. */
export const SELDOM_SLEEPS: CauseEvidence = {
  count: SLEEPS,
  countSupports: (parked, spinning) => spinning < parked / 2,
};
