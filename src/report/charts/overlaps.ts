/** Lines that run along each other all stay visible if the upper ones have gaps. */

/** A line's height in its chart, from 0 to 1, by its position across. */
type Heights = ReadonlyMap<number, number>;

/** Lines that are closer than this share of the chart's height cover each other. */
const MIN_DISTANCE = 0.008;
/** What each of the lines that cover each other shows of itself. */
const SHOWN_PX = 5;

/**
 * Returns the dash pattern of each line that covers another between two points. All patterns have one period, and a line's
 * dashes are shorter than those of the lines below it.
 *
 * @param lines - the topmost first.
 */
export function revealingDashes(lines: readonly Heights[]): (number[] | undefined)[] {
  const depths = lines.map(() => 0);
  for (let at = lines.length - 1; at >= 0; at--)
    for (let below = at + 1; below < lines.length; below++)
      if (covers(lines[at], lines[below])) depths[at] = Math.max(depths[at], depths[below] + 1);
  const layers = 1 + Math.max(...depths);
  return depths.map((depth) => (depth === 0 ? undefined : [SHOWN_PX * (layers - depth), SHOWN_PX * depth]));
}

function covers(line: Heights, other: Heights): boolean {
  const isClose = [...line].map(([x, y]) => Math.abs(y - (other.get(x) ?? Number.NaN)) < MIN_DISTANCE);
  return isClose.some((close, at) => close && isClose[at + 1]);
}
