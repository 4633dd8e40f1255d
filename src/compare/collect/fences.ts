/** Which values lie far outside those of the other machines. */
import { ASSUMED_FLOOR } from '../../results/caveats/noise-floor.ts';
import type { Ratio } from '../../results/values/compare-cells.ts';
import { quantile } from '../../stats/quantile.ts';
import type { Chart, Line } from './charts.ts';
import type { Machine } from './collection.ts';

/** With fewer values, an odd one widens the fences so far that it is inside. */
const MIN_VALUES = 5;

export interface Fences {
  readonly lower: number;
  readonly upper: number;
}

/** Returns Tukey's outer fences on a logarithmic scale. The inner ones catch many of a class's values by chance. */
export function fencesOf(values: readonly number[]): Fences | null {
  if (values.length < MIN_VALUES) return null;
  const [lower, upper] = [0.25, 0.75].map((p) => quantile(values.map(Math.log), p));
  const margin = Math.max(3 * (upper - lower), Math.log1p(ASSUMED_FLOOR));
  return { lower: Math.exp(lower - margin), upper: Math.exp(upper + margin) };
}

/**
 * Returns the machines whose whole confidence interval is outside the fences of a chart's line. Machines of a kind are
 * compared with each other where there are enough of them; absolute values only then.
 */
export function outsideFences({ figures }: Pick<Line, 'figures'>, { baseline }: Pick<Chart, 'baseline'>): Machine[] {
  const fencesAround = (some: readonly (readonly [Machine, Ratio])[]): Fences | null =>
    fencesOf(some.map(([, { estimate }]) => estimate));
  const kinds = Map.groupBy(figures, ([{ kind }]) => kind);
  const byKind = new Map([...kinds].map(([kind, alike]) => [kind, fencesAround(alike)]));
  const overall = baseline === null ? null : fencesAround([...figures]);
  return [...figures].flatMap(([machine, { estimate, low, high }]) => {
    const fences = byKind.get(machine.kind) ?? overall;
    return fences !== null && ((high ?? estimate) < fences.lower || (low ?? estimate) > fences.upper) ? machine : [];
  });
}
