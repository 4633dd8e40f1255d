/** Checks the history of a counter with additions of 1 and reads. */
import { counted } from '../../io/counted.ts';
import type { History } from '../linearizable/history.ts';
import type { Judgement } from './round.ts';

/**
 * A read must include all additions that had returned before its call, none that was called after its return, and must
 * not return less than an earlier read. O(n log n). Sound but incomplete: it misses violations that only follow from
 * two reads together with the additions between them.
 */
export function judgeCounterHistory(history: History): Pick<Judgement, 'wrong' | 'culprits'> {
  const called: number[] = [];
  const returned: number[] = [];
  for (const { name, calledAt, returnedAt } of history) {
    if (name !== 'add') continue;
    called.push(calledAt);
    returned.push(returnedAt);
  }
  called.sort((a, b) => a - b);
  returned.sort((a, b) => a - b);

  const reads = [...history.keys()].filter((i) => history[i].name === 'read' && history[i].result !== undefined);
  const seenBy = (i: number) => history[i].result as number;
  const byReturn = reads.toSorted((a, b) => history[a].returnedAt - history[b].returnedAt);
  let [before, begun, ended] = [0, 0, 0];
  for (const i of byReturn) {
    while (begun < called.length && called[begun] <= history[i].returnedAt) begun++;
    if (seenBy(i) > begun)
      return {
        wrong: `A read returned ${seenBy(i)} when only ${counted(begun, 'addition')} had started.`,
        culprits: [i],
      };
  }
  /** Among the reads that have returned, the one with the highest result. */
  let most: number | null = null;
  for (const i of reads.toSorted((a, b) => history[a].calledAt - history[b].calledAt)) {
    const { calledAt } = history[i];
    while (ended < returned.length && returned[ended] < calledAt) ended++;
    for (; before < byReturn.length && history[byReturn[before]].returnedAt < calledAt; before++)
      if (most === null || seenBy(byReturn[before]) > seenBy(most)) most = byReturn[before];
    if (seenBy(i) < ended)
      return { wrong: `A read returned ${seenBy(i)} after ${counted(ended, 'addition')} had finished.`, culprits: [i] };
    if (most !== null && seenBy(i) < seenBy(most))
      return {
        wrong: `A read returned ${seenBy(i)} after an earlier one had returned ${seenBy(most)}.`,
        culprits: [most, i],
      };
  }
  return { wrong: null };
}
