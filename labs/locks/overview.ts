import { contestIn } from '../../src/lab/conclude/advise.ts';
import { weigh } from '../../src/lab/conclude/conclude.ts';
import { isDefault } from '../../src/lab/conclude/usage.ts';
import {
  cellsOf,
  clearGain,
  type Decision,
  type Findings,
  isObject,
  type LockSpec,
  type OverviewSpec,
  objectUsage,
  type Part,
  payingThreads,
  pick,
  type SummaryRow,
  statedValue,
  TAIL,
  takeoverOf,
  takeoverText,
  usageOf,
  winnersOf,
} from '../../src/lab.ts';
import { outcomeOf, whyKept } from '../../src/results/text/advice-text.ts';
import { exactDuration } from '../../src/results/text/param-text.ts';
import { MAX_TIE_RATIO } from '../../src/results/values/contest.ts';
import { isFifo, MUTEX } from './subjects.ts';

/** The map names the fastest lock, also in a tie. */
export const WINNERS = winnersOf<LockSpec>({ section: 'map', over: MUTEX, prefer: () => false });

export const WAITS = { name: 'p99 wait', quantity: TAIL };

/** A p99 that is not at least halved is no reason to leave mutex(). */
const MIN_TAIL_GAIN = 2;

const SHORT = { sections: ['choosing', 'scaling'] };
/** A simulation has only the algorithm. */
const USUAL = { ...SHORT, subject: ['mutex()', 'futex'] };

export const overview: OverviewSpec = {
  tables: [
    { ...SHORT, name: 'Time per acquisition with 200 ns inside and 1 µs outside', byThreads: true, rows },
    { ...SHORT, ...WAITS, byThreads: true, rows },
    {
      name: 'Empty sections, oversubscribed',
      rows: [
        { subject: 'futex', name: 'futex (unfair)' },
        { subject: 'ticket', name: 'ticket (FIFO)' },
        { subject: 'mcs-park', name: 'mcs-park (FIFO)' },
      ],
      columns: [{ section: 'crowded' }],
      bars: 'none',
    },
  ],
  decide,
};

/** The default, two FIFO locks, and the best alternative. */
function rows(found: Findings): Part[] {
  const best = takeoverOf(found, { usual: USUAL })?.rival ?? pick(found, { section: 'choosing' });
  const names = new Set([pick(found, USUAL)?.cell.subject, 'ticket', 'mcs', best?.cell.subject]);
  return [...names].flatMap((subject) => (subject ? { subject } : []));
}

export function riskOf(lock: LockSpec): string | undefined {
  if (lock.setNode) return 'Set each thread’s NUMA node with setNode() before sharing the lock.';
  if (lock.waiting === 'spin') return 'Its waiters spin, so it needs a CPU for each thread.';
  return isObject(lock) ? undefined : 'As a raw module, it has no async methods.';
}

function decide(found: Findings): Decision | undefined {
  const contest = contestIn(found, 'choosing', { over: MUTEX });
  if (!contest || !isDefault(found.subject(contest.baseline))) return undefined;
  const { baseline } = contest;
  const { subject, threads } = baseline.cell;
  const takeover = takeoverOf(found, { usual: USUAL });
  const risk = (takeover && riskOf(found.subject(takeover.rival) as LockSpec)) ?? '';
  const [futex, ticket] = ['futex', 'ticket'].map((subject) => pick(found, { section: 'crowded', subject }));
  const collapse = clearGain(found, futex, ticket);
  const usual = subject === 'futex' ? 'mutex(), which runs futex' : 'mutex()';
  const notes = [
    payingThreads(found, USUAL),
    shorterWaits(found, baseline),
    otherWorkload(found),
    collapse &&
      `Avoid FIFO locks when threads share CPUs: ticket then takes ${statedValue(collapse)} as long as futex.`,
  ];
  if (takeover?.isAtEnd)
    return {
      headline: `Use ${takeoverText(takeover, subject)}`,
      figures: [takeover.gain],
      notes: [`${risk} Otherwise use ${usual}.`, ...notes],
      code: usageOf(found.subject(takeover.rival), takeover.rival.cell) ?? undefined,
    };
  return {
    headline: `Use ${usual}: with ${threads} threads and short critical sections, ${whyKept(contest.gain, cellsOf(found.record))}`,
    figures: [...found.figure(baseline), contest.gain],
    notes: [takeover && `Consider ${takeoverText(takeover, subject)}. ${risk}`, ...notes],
    code: objectUsage('mutex', 'lock'),
  };
}

function shorterWaits(found: Findings, mutex: SummaryRow): string | undefined {
  const [fair] = found.select({ subjects: isFifo }, 'choosing', mutex.cell.backend, TAIL);
  const [ratio] = fair ? found.figure(mutex, fair, {}, TAIL) : [];
  if ((ratio?.low ?? 0) < MIN_TAIL_GAIN) return undefined;
  return `For short waits use ${fair.cell.subject}: the p99 of ${mutex.cell.subject} is ${statedValue(ratio)} as long.`;
}

/** The largest clear gain over the mutex on the map of workloads. */
function otherWorkload(found: Findings): string | undefined {
  const [gain] = weigh(found, 'map', WINNERS.figures)
    .figures.filter((one) => outcomeOf(one) === 'faster' && one.estimate > MAX_TIE_RATIO)
    .sort((a, b) => b.estimate - a.estimate);
  if (!gain) return undefined;
  const [{ subject, params }, mutex] = gain.cells.flatMap((id) => cellsOf(found.record).get(id) ?? []);
  const workload = `${exactDuration(params.insideNs)} inside and ${exactDuration(params.outsideNs)} outside`;
  return `With ${workload}, ${subject} is ${statedValue(gain)} as fast as ${mutex.subject}.`;
}
