import type { Figure, LabResult } from '../format/schema.ts';
import { inverseOf, isDifference, outcomeOf } from '../values/outcome.ts';
import { isLargeRatio, twoTimesClause } from './large-ratio.ts';
import { outcomeClause } from './outcome-clause.ts';

/** Returns a clause that begins with the winner, if there is one, and advises nothing: `tas is 1.3x as fast as mutex()`. */
export function speedupClause(record: LabResult, gain: Figure, name: string, than: string): string {
  const outcome = outcomeOf(record, gain);
  if (isDifference(outcome) && isLargeRatio(gain)) {
    const [cell, other] = outcome.cases;
    return twoTimesClause([
      { cell, name },
      { cell: other, name: than },
    ]);
  }
  if (outcome.kind === 'loss') return outcomeClause(outcomeOf(record, inverseOf(gain)), { subject: than, than: name });
  return outcomeClause(outcome, { subject: name, than });
}
