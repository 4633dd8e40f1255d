/** The shade of a cell depends only on its ratio to the fastest, so noise cannot colour it. */
import { MAX_TIE_RATIO } from '../../results/values/contest.ts';

/** Shade n + 1 begins above the nth ratio. The page's colours have a `--shade-n` for each. */
const STEPS = [MAX_TIE_RATIO, 2, 4, 10, 100, 1000];

/** The key's text for each shade. */
export const SHADE_LABELS: readonly string[] = [
  `up to ${MAX_TIE_RATIO}x`,
  ...STEPS.map((step) => `>${step.toLocaleString('en-GB')}x`),
];

/** Returns 0 for the fastest and those close to it. */
export function shadeOf(timeNs: number, fastestNs: number): number {
  // The times are rounded as they are printed, so that equal numbers in a row have one shade.
  const ratio = Number(timeNs.toPrecision(2)) / Number(fastestNs.toPrecision(2));
  return STEPS.filter((step) => ratio > step).length;
}
