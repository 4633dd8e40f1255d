/** Words for the `advice` of `lab-result` 1.x, which stored only its cases and their ratio. */
import { shortTimes } from '../../io/quantity.ts';
import type { Cells } from '../text/figure-text.ts';
import { subjectName } from '../text/subject-name.ts';
import { type Direction, directionBeyond, exceedsTie } from '../values/contest.ts';
import type { OldAdvice } from './old-conclusions-schema.ts';

type Gain = NonNullable<OldAdvice['gain']>;

export function advisedCell({ gain, use }: OldAdvice): string {
  return gain === null || storedDirection(gain) === 'gain' ? use[0] : (gain.cells[1] ?? use[0]);
}

export function cellName(id: string, cells: Cells): string {
  return subjectName(cells.get(id)?.subject ?? id);
}

/** Returns `Use futex when oversubscribed: it is 3.1x as fast as tas.` */
export function adviceSentence(advice: OldAdvice, cells: Cells): string {
  const { gain, closest } = advice;
  const when = advice.when === undefined ? '' : ` ${advice.when}`;
  const name = cellName(advisedCell(advice), cells);
  const best = gain ?? closest;
  if (best === undefined) return `Keep ${name}${when}: no alternative is significantly faster.`;

  const [rival, baseline] = best.cells.map((id) => cellName(id, cells));
  const direction = storedDirection(best);
  if (direction === 'loss') return `Keep ${name}${when}: it is ${shortTimes(1 / best.estimate)} as fast as ${rival}.`;
  const speed = `${shortTimes(best.estimate)} as fast`;
  if (direction === 'gain') {
    if (gain) return `Use ${name}${when}: it is ${speed} as ${baseline}.`;
    return `Keep ${name}${when}: ${rival} is ${speed}, but that lead is too small or too uncertain to switch.`;
  }
  if (!exceedsTie(best.high ?? Infinity)) return `Keep ${name}${when}: no alternative is significantly faster.`;
  const opening = gain ? 'No recommendation' : `Keep ${name}`;
  return `${opening}${when}: ${rival} measured ${speed} as ${baseline}, but the run could not confirm a difference.`;
}

function storedDirection(gain: Gain): Direction {
  return directionBeyond(gain, gain.required?.above ?? 1);
}
