/** What the length of a nap (src/machine/environment/nap.ts) says about the system's timer. */
import { duration } from '../../io/quantity.ts';
import type { MachineWarning } from '../../machine/types.ts';

/** A precise timer ends a nap within about 0.1 ms. */
const MIN_COARSE_NAP_NS = 500_000;
const MIN_SLOW_TICK_NAP_NS = 4_000_000;

/** Windows' tick in milliseconds: on request, and by default (15.6, rounded up). */
const FAST_TICK_MS = 1;
export const SLOW_TICK_MS = 16;

/**
 * The tick that a run allows for; 0: the timer is precise, or unknown. It has only three values, so that the runs of a series
 * have the same plan.
 */
export function tickMsOf(ns: number | null | undefined): number {
  if ((ns ?? 0) < MIN_COARSE_NAP_NS) return 0;
  return (ns ?? 0) < MIN_SLOW_TICK_NAP_NS ? FAST_TICK_MS : SLOW_TICK_MS;
}

export function napWarnings(ns: number | undefined): MachineWarning[] {
  if (ns === undefined || tickMsOf(ns) === 0) return [];
  return [
    {
      code: 'machine/coarse-timer',
      severity: 'warn',
      message: `The shortest sleep lasts ${duration(ns)} here, and about 0.1 ms with a precise timer. Algorithms that sleep briefly after spinning, such as spinlocks and spinning barriers, lose more time, above all when oversubscribed.`,
      evidence: { napNs: ns },
      cure: null,
    },
  ];
}
