/** Judges what threads have counted in their own words against what the main thread finds afterwards. */
import type { AnySubject, Words } from '../../contract.ts';
import { counted } from '../../io/counted.ts';
import { ENTRIES } from './drivers/_section.ts';
import { INSIDE, OPS, SUM } from './protocol.ts';
import type { FinalState, Judgement } from './round.ts';

export function total(mine: readonly Words[], word: number): number {
  return mine.reduce((sum, own) => sum + own[word], 0);
}

/**
 * Takes out all remaining items. Call when no other thread is running.
 *
 * @param most - bounds the loop, since a broken structure may never be empty.
 */
export function drain(most: number, take: (into: Words) => boolean): number[] {
  const into = new Int32Array(1);
  const items: number[] = [];
  while (items.length <= most && take(into)) items.push(into[0]);
  return items;
}

/** Whether a killed thread may hold the lock that the main thread would wait for. */
export function mayBeLocked({ progress }: Pick<AnySubject, 'progress'>, { terminated }: FinalState): boolean {
  return terminated.size > 0 && progress === 'blocking';
}

/** Checks that the remaining items are those pushed and not popped: threads keep their number in INSIDE. */
export function judgeRemaining(items: readonly number[], { mine, terminated }: FinalState): Judgement {
  const operations = total(mine, OPS);
  const expected = total(mine, INSIDE);
  // The last operation of a killed thread may have taken effect without being counted.
  if (Math.abs(items.length - expected) > terminated.size)
    return { operations, wrong: `${counted(expected, 'item')} should remain, but ${items.length} did.` };
  const sum = items.reduce((sum, item) => (sum + item) | 0, 0);
  if (terminated.size === 0 && sum !== (total(mine, SUM) | 0))
    return { operations, wrong: 'The remaining items are not the expected ones.' };
  return { operations, wrong: null };
}

/** Checks that critical sections excluded each other: all have incremented a plain counter. */
export function judgeExclusion(sections: number, what: string, { control, terminated }: FinalState): Judgement {
  // A thread killed between two increments has made only the first.
  const unknown = (control[ENTRIES] - sections) | 0;
  if (unknown >= 0 && unknown <= terminated.size) return { operations: sections, wrong: null };
  return {
    operations: sections,
    wrong: `There were ${sections} ${what}, but the plain counter reads ${control[ENTRIES]}: no mutual exclusion.`,
  };
}
