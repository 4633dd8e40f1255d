/** Rings: no item is lost, duplicated, reordered or invented. Recorded histories also check "full" and "empty". */
import type { RingSpec, Words } from '../../../contract.ts';
import { counted } from '../../../io/counted.ts';
import { checkFifo } from '../../linearizable/fast/fifo.ts';
import { checkSpscFifo } from '../../linearizable/fast/spsc-fifo.ts';
import { drawLinger, drawStructure, oneOf } from '../draws.ts';
import { judgeHistory, judgeItemHistory, withLastCalls } from '../judge-history.ts';
import { drain, total } from '../judge-sums.ts';
import * as at from '../protocol.ts';
import { readLogs } from '../read-log.ts';
import { type FinalState, type Judgement, type StressedKind, workers } from '../round.ts';

const MOST_CAPACITY_BITS = 10;

export interface RingSetting {
  readonly spec: RingSpec;
  readonly capacity: number;
  readonly producers: number;
  readonly consumers: number;
}

export default {
  refuses: () => null,
  drivers: () => ['ring'],
  stage(spec, random, threads, kills) {
    const capacity = 2 ** (1 + random.below(oneOf(random, [3, MOST_CAPACITY_BITS])));
    const [producers, consumers] = crowd(spec, threads, random.below);
    const setting = { spec, capacity, producers, consumers };
    const structure = drawStructure(spec, random, { capacitySlots: capacity, consumers }, capacity);
    const isRecorded = !kills && spec.delivery === 'once' && spec.overflow === 'reject' && random.below(2) === 0;
    const batch = isRecorded ? 1 : oneOf(random, [1, 1, 4, at.MOST_BATCH]);
    const linger = drawLinger(random);
    const isGapless = producers === 1 && (consumers === 1 || spec.delivery === 'all') && spec.overflow === 'reject';
    return {
      ...structure,
      driver: 'ring',
      workers: [...workers('produce', producers), ...workers('consume', consumers)],
      setUp(words, control) {
        structure.setUp(words);
        control[at.PRODUCING] = producers; // plain: not shared yet
      },
      own: { [at.BATCH]: batch, [at.LINGER]: linger, [at.GAPLESS]: isGapless ? 1 : 0 },
      isRecorded,
      says: [
        `${counted(producers, 'producer')}, ${counted(consumers, 'consumer')}`,
        `capacity ${capacity}`,
        ...(batch > 1 ? [`batches up to ${batch}`] : []),
        ...structure.says,
      ],
      survivorsMayBlock: spec.progress === 'blocking',
      onKill(_, control, rank) {
        if (rank < producers) Atomics.sub(control, at.PRODUCING, 1); // [release] as the killed thread would
      },
      judge: (finalState) =>
        isRecorded ? judgeRecorded(setting, finalState) : judgeCounts(setting, isGapless, finalState),
    };
  },
} satisfies StressedKind<RingSpec>;

function crowd({ producers, consumers }: RingSpec, threads: number, below: (n: number) => number): [number, number] {
  if (producers === 1) return [1, consumers === 1 ? 1 : threads - 1];
  const most = Math.min(threads - 1, at.MOST_PRODUCERS);
  const some = consumers === 1 ? most : 1 + below(most);
  return [some, consumers === 1 ? 1 : threads - some];
}

/** Checks that the popped items are exactly the pushed ones. */
function judgeCounts(
  { spec, capacity, producers }: RingSetting,
  isGapless: boolean,
  finalState: FinalState,
): Judgement {
  const { mine, terminated, words } = finalState;
  const makers = mine.slice(0, producers);
  const takers = mine.slice(producers);
  const pushed = total(makers, at.OPS);
  const operations = pushed + total(takers, at.OPS);
  const done = (wrong: string | null): Judgement => ({ operations, wrong });
  if (spec.overflow === 'overwrite') {
    const last = takers[0][at.NEXT_OF];
    if (terminated.size === 0 && last !== pushed)
      return done(`The last item pushed was ${pushed - 1}, but the last one popped was ${last - 1}.`);
    return done(null);
  }
  if (terminated.size > 0) {
    const atMost = total(makers, at.ASKED);
    const most = Math.max(...(spec.delivery === 'all' ? takers.map((own) => own[at.OPS]) : [total(takers, at.OPS)]));
    if (most > atMost) return done(`${most} items were popped, but at most ${atMost} were pushed.`);
    if (!isGapless || spec.delivery === 'all') return done(null);
    if (!terminated.has(0)) return done(roomComplaint(capacity, makers[0], takers[0]));
    // If both threads were terminated, one may hold the lock, and reading the ring would block forever.
    return done(terminated.size > 1 ? null : prefixComplaint(spec, makers[0], takers[0], words));
  }
  if (spec.delivery === 'all') {
    const short = takers.findIndex((own) => own[at.OPS] !== pushed || own[at.SUM] !== makers[0][at.SUM]);
    return done(
      short < 0 ? null : `${pushed} items were pushed, but consumer ${short} popped ${takers[short][at.OPS]}.`,
    );
  }
  const left = remaining(spec, words);
  const taken = total(takers, at.OPS) + left.length;
  if (taken !== pushed) return done(`${pushed} items were pushed, but ${taken} were popped.`);
  const sum = left.reduce((sum, item) => (sum + item) | 0, total(takers, at.SUM) | 0);
  if (sum !== (total(makers, at.SUM) | 0))
    return done(`${pushed} items were popped, but not the same ones that were pushed.`);
  return done(null);
}

/** SPSC with a killed producer: the consumer, continued by the main thread, must have received a prefix in order. */
function prefixComplaint(spec: RingSpec, maker: Words, taker: Words, words: Words): string | null {
  const first = taker[at.OPS];
  const left = remaining(spec, words).map((item) => item >> at.PRODUCER_BITS);
  const odd = left.findIndex((nth, i) => nth !== first + i);
  if (odd >= 0) return `After a kill, item ${left[odd]} was in the ring instead of item ${first + odd}.`;
  const came = first + left.length;
  if (came > maker[at.ASKED])
    return `After a kill, ${came} items were popped, but at most ${maker[at.ASKED]} were pushed.`;
  // A ring that publishes in batches may have held back items, which are never flushed after the kill.
  if (came < maker[at.OPS] && spec.publishes === 'each')
    return `After a kill, only ${came} of ${maker[at.OPS]} pushed items were popped.`;
  return null;
}

/**
 * SPSC with a killed consumer. It may have been killed between two writes of its own, so no other thread can continue
 * for it. Checks only that no more items were pushed than fit.
 */
function roomComplaint(capacity: number, maker: Words, taker: Words): string | null {
  const most = taker[at.ASKED] + capacity;
  return maker[at.OPS] <= most ? null : `After a kill, ${maker[at.OPS]} items were pushed, but only ${most} fit.`;
}

function remaining(spec: RingSpec, words: Words): number[] {
  return drain(2 ** MOST_CAPACITY_BITS, (into) => spec.tryPop(words, 0, into, 0));
}

/**
 * Checks the history, after the main thread has popped all remaining items as the last consumer and added these calls.
 */
function judgeRecorded({ spec, capacity }: RingSetting, { logs, words }: FinalState): Judgement {
  const pops = [...remaining(spec, words), -1].map((result) => {
    return { thread: logs.length - 1, name: 'tryPop', args: [], result };
  });
  const history = withLastCalls(readLogs(logs), pops);
  // A ring that publishes in batches may return "empty" while it holds back items.
  const refusals = spec.publishes === 'several' ? 'any-time' : spec.refusals === 'exact' ? 'exact' : 'when-overlapped';
  const exact = logs.length === 2 ? checkSpscFifo(history, { capacity, refusals }) : null;
  // If one side's order is uncertain because its times touch, the MPMC check may still decide.
  const finding = exact && exact.verdict !== 'unknown' ? exact : checkFifo(history, { capacity, refusals });
  if (finding.verdict === 'unknown') {
    // Undecided because it is unknown when the ring was full. Order, loss and "empty" can be checked without that.
    const order = checkFifo(history, { capacity: Number.POSITIVE_INFINITY, refusals, pushRefusals: 'any-time' });
    if (order.verdict === 'illegal') return judgeHistory(history, order);
  }
  return judgeItemHistory(history, finding);
}
