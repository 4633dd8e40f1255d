/** Holds a run to a ratio that we expect of real and simulated hardware. */

import type { Bound, Comparison } from '../../src/lab/conclude/claims.ts';
import { inNumbers, weigh } from '../../src/lab/conclude/evidence.ts';
import { Findings } from '../../src/lab/conclude/findings.ts';
import { isDistorted } from '../../src/results/caveats/disturbance.ts';
import type { Figure, LabResult } from '../../src/results/format/schema.ts';
import { isInside, isOutside } from '../../src/results/text/figure-text.ts';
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
    if (figures.length > 0) outcomes[name] = outcomeOf(figures, record);
  }
  return outcomes;
}

export function figuresOf(found: Findings, expectation: Expectation): readonly Figure[] {
  if (expectation.appliesTo?.(found) === false) return [];
  if ('figures' in expectation)
    return expectation.figures(found).map((figure) => ({ ...figure, required: inNumbers(expectation.is, found) }));
  const { figures, lacks } = weigh(found, '', [expectation]);
  return lacks === undefined ? figures.filter(({ required }) => required) : [];
}

function outcomeOf(figures: readonly Figure[], record: LabResult): Outcome {
  if (figures.some((figure) => isDistorted(figure, record))) return 'undecided';
  if (figures.some(isOutside)) return 'contradicted';
  return figures.every(isInside) ? 'confirmed' : 'undecided';
}

export function allConfirmed(names: readonly string[]): Record<string, Outcome> {
  return Object.fromEntries(names.map((name) => [name, 'confirmed']));
}
