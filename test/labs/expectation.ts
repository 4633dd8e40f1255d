/** Holds a run to a ratio that we expect of real and simulated hardware. */

import { type Bound, type Bounds, isInside, isOutside } from '../../src/lab/conclude/bounds.ts';
import type { Comparison } from '../../src/lab/conclude/claims.ts';
import { measure } from '../../src/lab/conclude/evidence.ts';
import { Findings } from '../../src/lab/conclude/findings.ts';
import { isDistorted } from '../../src/results/caveats/disturbance.ts';
import type { Figure, LabResult } from '../../src/results/format/schema.ts';
import { subjects } from './invented-runs.ts';

export type Figures = (found: Findings) => readonly Figure[];

/** The speed of `rows` over that of `than`, unless it names another quantity, or any other `figures`. */
export type Expectation = (Comparison | { readonly figures: Figures }) & {
  /** `faster` and `slower` mean by more than the noise floor. */
  readonly is: Bound;
  appliesTo?(found: Findings): boolean;
};

export type Expectations = Readonly<Record<string, Expectation>>;

/** `confirmed`: every confidence interval is within the bounds. `contradicted`: one is entirely outside them. */
export type Outcome = 'confirmed' | 'contradicted' | 'undecided';

/** Leaves out the expectations whose cases the run lacks. */
export function outcomesIn(record: LabResult, expectations: Expectations): Record<string, Outcome> {
  const found = new Findings(record, subjects);
  const outcomes: Record<string, Outcome> = {};
  for (const [name, expectation] of Object.entries(expectations)) {
    const figures = figuresOf(found, expectation);
    if (figures.length > 0) outcomes[name] = outcomeOf(figures, inNumbers(expectation.is, found), record);
  }
  return outcomes;
}

export function figuresOf(found: Findings, expectation: Expectation): readonly Figure[] {
  if (expectation.appliesTo?.(found) === false) return [];
  if ('figures' in expectation) return expectation.figures(found);
  const { figures, lacks } = measure(found, expectation);
  return lacks === undefined ? figures : [];
}

/** `more`: the least factor that is no noise. */
const BOUNDS: Readonly<Record<Extract<Bound, string>, (more: number) => Bounds>> = {
  faster: (more) => ({ above: more }),
  slower: (more) => ({ below: 1 / more }),
  'not faster': (more) => ({ below: more }),
  'not slower': (more) => ({ above: 1 / more }),
};

function inNumbers(bound: Bound, { floor }: Findings): Bounds {
  return typeof bound === 'string' ? BOUNDS[bound](1 + floor) : bound;
}

function outcomeOf(figures: readonly Figure[], bounds: Bounds, record: LabResult): Outcome {
  if (figures.some((figure) => isDistorted(figure, record))) return 'undecided';
  if (figures.some((figure) => isOutside(figure, bounds))) return 'contradicted';
  return figures.every((figure) => isInside(figure, bounds)) ? 'confirmed' : 'undecided';
}

export function allConfirmed(names: readonly string[]): Record<string, Outcome> {
  return Object.fromEntries(names.map((name) => [name, 'confirmed']));
}
