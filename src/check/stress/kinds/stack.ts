/**
 * Stacks: no item is lost, duplicated or invented, and no slot is lost. Recorded histories also check the order of
 * items, "full" and "empty".
 */
import type { StackSpec } from '../../../contract.ts';
import { counted } from '../../../io/counted.ts';
import { checkStack } from '../../linearizable/fast/stack.ts';
import { drawLinger, drawStructure, oneOf } from '../draws.ts';
import { judgeItemHistory, withLastCalls } from '../judge-history.ts';
import { groundlessRefusal } from '../judge-stack-refusals.ts';
import { drain, judgeRemaining, mayBeLocked, total } from '../judge-sums.ts';
import * as at from '../protocol.ts';
import { readLogs } from '../read-log.ts';
import { type FinalState, type Judgement, type StressedKind, workers } from '../round.ts';

const MOST_CAPACITY = 1024;

export default {
  refuses: () => null,
  drivers: () => ['stack'],
  stage(spec, random, threads, kills) {
    const capacity = oneOf(random, [1, 2, 3, 4, threads, 64, MOST_CAPACITY]);
    const structure = drawStructure(spec, random, { capacitySlots: capacity, threads });
    const isRecorded = !kills && random.below(2) === 0;
    return {
      ...structure,
      driver: 'stack',
      workers: workers('pushAndPop', threads),
      own: { [at.LINGER]: drawLinger(random) },
      isRecorded,
      says: [`capacity ${capacity}`, ...structure.says],
      survivorsMayBlock: spec.progress === 'blocking',
      judge(finalState) {
        if (!isRecorded && mayBeLocked(spec, finalState))
          return { operations: total(finalState.mine, at.OPS), wrong: null };
        const left = drain(capacity, (into) => spec.pop(finalState.words, 0, into, 0) >= 0);
        return isRecorded ? judgeRecorded(capacity, left, finalState) : judgeCounts(spec, capacity, left, finalState);
      },
    };
  },
} satisfies StressedKind<StackSpec>;

/** Checks that the remaining items are those pushed and not popped, and that no slot was lost. */
function judgeCounts(spec: StackSpec, capacity: number, left: readonly number[], finalState: FinalState): Judgement {
  const judged = judgeRemaining(left, finalState);
  if (judged.wrong !== null) return judged;
  const { words, terminated } = finalState;
  let slots = 0;
  while (slots <= capacity && spec.push(words, 0, slots) >= 0) slots++;
  if (slots <= capacity && slots >= capacity - terminated.size) return judged;
  return { ...judged, wrong: `Afterwards ${counted(slots, 'item')} fit into a stack of capacity ${capacity}.` };
}

/** Checks the history, to which the pops of all remaining items are added. */
function judgeRecorded(capacity: number, left: readonly number[], { logs }: FinalState): Judgement {
  const pops = [...left, -1].map((result) => ({ thread: logs.length, name: 'tryPop', args: [], result }));
  const history = withLastCalls(readLogs(logs), pops);
  const refused = groundlessRefusal(history, capacity);
  if (refused) return { operations: history.length, history, ...refused };
  // Failed pushes change nothing, so they can be left out.
  const places = [...history.keys()].filter((i) => history[i].name !== 'tryPush' || history[i].result !== 0);
  const finding = checkStack(
    places.map((i) => history[i]),
    { refusals: 'exact' },
  );
  return judgeItemHistory(history, { ...finding, culprits: finding.culprits.map((nth) => places[nth]) });
}
