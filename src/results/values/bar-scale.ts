/** The lengths of bars. A bar shows the value that is printed beside it, whether that is a time or a rate. */

export interface BarScale {
  /** The values are times, so a shorter bar is faster. */
  readonly isTime: boolean;
  readonly isLogarithmic: boolean;
  /** Each value is a time over that of the row's own baseline. */
  readonly isSlowdown?: boolean;
}

/** Bars below this share of the longest look alike: they have less than half a character in a terminal. */
const MIN_READABLE_SHARE = 1 / 50;
/** A value is an outlier if all others are below this share of it. */
const MAX_SHARE_OF_OUTLIER = 1 / 10;

/** Returns whether a linear scale would flatten half of the bars, or an outlier the rest. A value of 0 has no bar. */
export function needsLogScale(values: readonly number[]): boolean {
  const drawn = values.filter((value) => value > 0).sort((a, b) => b - a);
  // A linear scale shows the ratio of two bars best, however large it is.
  if (drawn.length < 3) return false;
  const [largest, second] = drawn;
  const flat = drawn.filter((value) => value < MIN_READABLE_SHARE * largest).length;
  const hasOutlier = second < MAX_SHARE_OF_OUTLIER * largest;
  return flat >= (hasOutlier ? 1 : drawn.length / 2);
}

/** Returns a function that gives the bar of a value as a share of the longest bar of `values`. */
export function shareOnScale(values: readonly number[], { isLogarithmic }: BarScale): (value: number) => number {
  const smallest = Math.min(...values.filter((value) => value > 0));
  const lengthOf = (value: number): number => (isLogarithmic ? Math.log1p(value / smallest) : value);
  const longest = lengthOf(Math.max(...values));
  return (value) => (value > 0 ? lengthOf(value) / longest : 0);
}

/** Returns the head of a column of bars, such as `shorter is faster`. */
export function barScaleText({ isTime, isLogarithmic, isSlowdown }: BarScale): string {
  const meaning = isSlowdown ? 'less slowdown' : 'faster';
  return `${isTime ? 'shorter' : 'longer'} is ${meaning}${isLogarithmic ? ' (logarithmic)' : ''}`;
}

/** Returns the same as a sentence, for a caption. */
export function barScaleSentence({ isTime, isLogarithmic, isSlowdown }: BarScale): string {
  const meaning = isSlowdown ? 'mean less slowdown' : 'are faster';
  return `${isTime ? 'Shorter' : 'Longer'} bars ${meaning}${isLogarithmic ? ' (logarithmic)' : ''}.`;
}
