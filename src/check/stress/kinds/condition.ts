/** Conditions: threads that wait for an item or a free slot are notified, and all items sent are received. */
import type { ConditionSpec } from '../../../contract.ts';
import { counted } from '../../../io/counted.ts';
import { drawLinger, drawStructure, oneOf } from '../draws.ts';
import { total } from '../judge-sums.ts';
import * as at from '../protocol.ts';
import { type FinalState, type Judgement, type StressedKind, workers } from '../round.ts';

/** As in drivers/condition.ts. */
const CAPACITY = at.SCRATCH;
const ALL_WAIT = at.SCRATCH + 1;

/** Descriptions of the senders' roles in drivers/condition.ts. */
const SAYS = {
  sendToAll: 'all threads wait on one condition and are notified of every change',
  sendToOne: 'one thread is notified of each item',
};

export default {
  refuses: () => null,
  drivers: () => ['condition'],
  stage(spec, random, threads) {
    const role = oneOf(random, ['sendToAll', 'sendToOne'] as const);
    const senders = 1 + random.below(threads - 1);
    const capacity = oneOf(random, [1, 1, 2, 16]);
    const structure = drawStructure(spec, random, {});
    return {
      ...structure,
      driver: 'condition',
      workers: workers(role, threads).map((one) => (one.self < senders ? one : { ...one, role: 'receive' })),
      setUp(words, control) {
        structure.setUp(words);
        control[at.PRODUCING] = senders; // plain: not shared yet
      },
      own: { [at.LINGER]: drawLinger(random), [CAPACITY]: capacity, [ALL_WAIT]: role === 'sendToAll' ? 1 : 0 },
      says: [
        `${counted(senders, 'sender')}, ${counted(threads - senders, 'receiver')}, buffer capacity ${capacity}`,
        SAYS[role],
        ...structure.says,
      ],
      survivorsMayBlock: true,
      judge: (finalState) => judgeItems(senders, finalState),
    };
  },
} satisfies StressedKind<ConditionSpec>;

function judgeItems(senders: number, { mine, terminated }: FinalState): Judgement {
  const [makers, takers] = [mine.slice(0, senders), mine.slice(senders)];
  const [sent, received] = [total(makers, at.OPS), total(takers, at.OPS)];
  const judged = { operations: sent + received, wrong: null };
  if (terminated.size > 0) {
    const most = total(makers, at.ASKED);
    return received <= most
      ? judged
      : { ...judged, wrong: `${received} items were received, but at most ${most} were sent.` };
  }
  if (sent !== received) return { ...judged, wrong: `${sent} items were sent, ${received} received.` };
  if ((total(makers, at.SUM) | 0) === (total(takers, at.SUM) | 0)) return judged;
  return { ...judged, wrong: `${sent} items were received, but not the same ones that were sent.` };
}
