/** The shade of a cell depends only on its ratio to the fastest, so noise cannot colour it. */
import type { Rank } from '../../results/values/column-ranking.ts';
import { MAX_TIE_RATIO } from '../../results/values/contest.ts';
import type { ShownTable } from '../../results/values/shown-table.ts';

/** Shade n + 1 begins above the nth ratio. The page's colours have a `--shade-n` for each. */
const STEPS = [MAX_TIE_RATIO, 2, 4, 10, 100, 1000];

export const SHADES_TITLE = 'The shade shows the slowdown against the row’s fastest:';

const SHADE_LABELS: readonly string[] = [
  `up to ${MAX_TIE_RATIO}x`,
  ...STEPS.map((step) => `>${step.toLocaleString('en-GB')}x`),
];

/** Returns the key's text for each shade, up to the darkest that occurs. It is empty if the table is not shaded. */
export function shadeLabels({ rows }: ShownTable): string[] {
  const shades = rows.flatMap(({ styles = [] }) => styles.flatMap(({ shade }) => shade ?? []));
  return SHADE_LABELS.slice(0, Math.max(-1, ...shades) + 1);
}

/** Returns 0 for the strategies that tie for fastest. */
export function shadeOf({ isTie, slowdown }: Rank): number {
  return isTie ? 0 : STEPS.filter((step) => slowdown > step).length;
}
