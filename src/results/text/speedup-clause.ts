import { shortTimes } from '../../io/quantity.ts';
import type { Figure, LabResult } from '../format/schema.ts';
import { directionOf } from '../values/contest.ts';
import { statedValue } from './figure-text.ts';
import { undecidedOf, undecidedPredicate } from './undecided.ts';
import { cellsOf } from './words.ts';

/** Returns a clause that states the verdict of a speedup, and advises nothing: `tas is 1.3x as fast as mutex()`. */
export function speedupClause(record: LabResult, gain: Figure, name: string, than: string): string {
  const direction = directionOf(record, gain);
  if (direction === 'gain') return `${name} is ${statedValue(gain)} as fast as ${than}`;
  if (direction === 'loss') return `${than} is ${shortTimes(1 / gain.estimate)} as fast as ${name}`;
  const undecided = undecidedOf(gain, cellsOf(record));
  if (undecided) return `${name} ${undecidedPredicate(undecided, than)}`;
  return `${name} is not clearly faster or slower than ${than}`;
}
