/** The range in which a prediction puts a figure. */

import type { Figure } from '../../results/format/schema.ts';

export interface Bounds {
  readonly above?: number;
  readonly below?: number;
}

/** What must hold of the whole interval. `faster` and `slower`: by more than the noise floor. */
export type Bound = 'faster' | 'slower' | 'not faster' | 'not slower' | Bounds;

/** Returns whether the whole interval is outside the bounds. */
export function isOutside({ low, high }: Figure, { above, below }: Bounds): boolean {
  return (
    (above !== undefined && high !== null && high <= above) || (below !== undefined && low !== null && low >= below)
  );
}

/** Returns whether the whole interval is inside the bounds. */
export function isInside({ low, high }: Figure, { above, below }: Bounds): boolean {
  return (
    (above === undefined || (low !== null && low > above)) && (below === undefined || (high !== null && high < below))
  );
}
