/** What the lab says about its curve, and what a lock pays for its speed in the tight loop. */
import { throughputFinding } from '../../src/lab/conclude/curve-findings.ts';
import type { Step } from '../../src/lab/conclude/curve-steps.ts';
import { isPlainQueue } from '../../src/lab/subject-predicates.ts';
import {
  type FindingSpec,
  type Findings,
  HANDOFFS,
  type LockSpec,
  listed,
  percent,
  pick,
  type QuestionSpec,
  SLEEPS,
  type SummaryRow,
} from '../../src/lab.ts';
import { isPlainSpinLock, isUnfair, isUsual, parksInOrder } from './subjects.ts';
import { CURVE } from './tables.ts';

export const CURVE_FINDING: QuestionSpec = throughputFinding({
  table: CURVE,
  // Every lock is slower with two threads than without contention.
  fromThreads: 2,
  isFairRival: isPlainQueue,
  causeOf,
  priceOf,
});

function causeOf(worst: Step, rival: Step, found: Findings): string | undefined {
  const [loser, keeper] = [worst, rival].map(({ to }) => found.subject(to) as LockSpec);
  if (isPlainSpinLock(loser) && isPlainQueue(keeper))
    return `All waiters of ${worst.curve.name} compete for the same cache line, while each waiter of ${rival.curve.name} polls its own.`;
  const [few, many] = [worst.from, worst.to].map((row) => SLEEPS.quantity.measure(found, row, undefined)?.estimate);
  const beginsToSleep = few !== undefined && many !== undefined && !isUsual(few) && isUsual(many);
  return parksInOrder(loser) && beginsToSleep
    ? `In a longer queue, the waiters of ${worst.curve.name} go to sleep, so a handoff must wake the next one.`
    : undefined;
}

/** A run without counts names the locks that are unfair by design. */
function priceOf(keepers: readonly Step[], found: Findings): string | undefined {
  const shares = keepers.map(({ to }) => handoffShare(found, to));
  const unfair = keepers.filter(({ to }, at) => {
    const share = shares[at];
    return share === undefined ? isUnfair(found.subject(to) as LockSpec) : !isUsual(share);
  });
  if (unfair.length === 0) return undefined;
  const isOne = unfair.length === 1;
  const pronoun = isOne ? 'that lock' : 'these locks';
  const names = unfair.length === keepers.length ? pronoun : listed(unfair.map(({ curve }) => curve.name));
  const largest = Math.max(...unfair.map(({ to }) => handoffShare(found, to) ?? Number.NaN));
  if (Number.isNaN(largest))
    return `${names} ${isOne ? 'lets' : 'let'} one thread go many times in a row while the others wait`;
  return `${names} ${isOne ? 'changes hands in only' : 'change hands in at most'} ${percent(largest)} of the acquisitions`;
}

/** Returns a remark on the handoffs of two locks in the tight loop, if the first is faster and mostly stays with one thread. */
export function fewerHandoffs(faster: string, slower: string): NonNullable<FindingSpec['remarks']> {
  return (found, { kind }) => {
    const [few, many] = [faster, slower].map((subject) => {
      const filter = { section: 'contended', subject };
      const row = pick(found, { ...filter, backend: 'wasm' }) ?? pick(found, filter);
      return row && handoffShare(found, row);
    });
    if (kind !== 'gain' || few === undefined || many === undefined || few >= many || isUsual(few)) return [];
    return [
      `However, ${faster} changes hands in only ${percent(few)} of the acquisitions, and ${slower} in ${percent(many)}`,
    ];
  };
}

function handoffShare(found: Findings, row: SummaryRow): number | undefined {
  return found.record.hasOldSimulation ? undefined : HANDOFFS.quantity.measure(found, row, undefined)?.estimate;
}
