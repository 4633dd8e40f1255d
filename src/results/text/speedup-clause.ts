import { shortTimes } from '../../io/quantity.ts';
import type { Cell, Figure, LabResult } from '../format/schema.ts';
import { directionOf } from '../values/contest.ts';
import { statedValue } from './figure-text.ts';
import { isLargeRatio, twoTimesClause } from './large-ratio.ts';
import { undecidedOf, undecidedPredicate } from './undecided.ts';
import { cellsOf } from './words.ts';

/** Returns a clause that states the verdict of a speedup, and advises nothing: `tas is 1.3x as fast as mutex()`. */
export function speedupClause(record: LabResult, gain: Figure, name: string, than: string): string {
  const direction = directionOf(record, gain);
  if (direction !== 'unclear' && isLargeRatio(gain)) {
    const [cell, other] = gain.cells.map((id) => cellsOf(record).get(id) as Cell);
    return twoTimesClause([
      { cell, name },
      { cell: other, name: than },
    ]);
  }
  if (direction === 'gain') return `${name} is ${statedValue(gain)} as fast as ${than}`;
  if (direction === 'loss') return `${than} is ${shortTimes(1 / gain.estimate)} as fast as ${name}`;
  const undecided = undecidedOf(gain, cellsOf(record));
  if (undecided) return `${name} ${undecidedPredicate(undecided, than)}`;
  return `${name} is not clearly faster or slower than ${than}`;
}
