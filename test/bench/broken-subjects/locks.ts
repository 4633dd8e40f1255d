/** Locks, reader-writer locks and barriers. All plain accesses are safe, because the roles run in one thread. */
import { LINE_WORDS } from '../../../src/atomics/layout.ts';
import type { Params, Words } from '../../../src/contract.ts';
import { GUARDED } from '../../../src/lab/harness/protocol.ts';
import { type Call, corrupted, type Example, type Fault, type Played, skipped, type Thread } from './example.ts';

/** A critical section's work is where other threads enter, if the lock lets them. */
function admitsOthers(calls: number[], when: (params: Params) => boolean): Fault {
  const run = ({ runOthers, proceed }: Call): unknown => {
    runOthers();
    return proceed();
  };
  return { name: 'admits other threads', method: 'work', overlaps: true, rank: 0, calls, when, run };
}

function lostUpdate(place: (call: Call) => readonly [Words, number], name = 'loses an update'): Fault[] {
  return corrupted({ name, method: 'unlock' }, place);
}

const LOST_COUNT = lostUpdate(({ control }) => [control, GUARDED]);
const FAILED_UNLOCK = skipped('unlock', false, { isError: true });
const FAILED_CALLS = [FAILED_UNLOCK, skipped('lock', -1, { isError: true })];
const OVERLAP = admitsOthers([1], ({ threads }) => threads > 1);

const LOCK = {
  subject: () => ({ lock: () => 0, unlock: () => true }),
  variants: [{ threads: 3 }],
  verified: { '*': ['errors', 'items'], 0: ['sum'] },
} satisfies Partial<Played>;

/** The protected lines are the last ones of the words. */
function line(fromEnd: (params: Params) => number) {
  return ({ words, params }: Call) => [words, words.length - fromEnd(params) * LINE_WORDS] as const;
}

const hasLines = (faults: Fault[]): Fault[] => faults.map((fault) => ({ ...fault, when: (p) => p.dataLines > 1 }));

const LOCKS: Example[] = [
  {
    ...LOCK,
    file: 'lock/contended',
    smallest: { threads: 1, insideNs: 0, outsideNs: 0, longEvery: 0, longUs: 0 },
    variants: [{ threads: 3, insideNs: 10 }],
    faults: [...LOST_COUNT, ...FAILED_CALLS, admitsOthers([1], ({ insideNs }) => insideNs > 0)],
  },
  {
    ...LOCK,
    file: 'lock/waits',
    smallest: { threads: 1, insideNs: 0, outsideNs: 0, longEvery: 0, longUs: 0 },
    faults: [...LOST_COUNT, ...FAILED_CALLS, OVERLAP],
  },
  {
    ...LOCK,
    file: 'lock/handover',
    smallest: { threads: 2, insideNs: 0, outsideNs: 0 },
    faults: [...LOST_COUNT, ...FAILED_CALLS, OVERLAP],
  },
  {
    ...LOCK,
    file: 'lock/units',
    smallest: { threads: 1, batch: 1, unitSteps: 0 },
    faults: [...LOST_COUNT, ...FAILED_CALLS, OVERLAP],
  },
  {
    ...LOCK,
    file: 'lock/sharded',
    smallest: { threads: 1, locks: 1, insideNs: 0, outsideNs: 0 },
    faults: [...lostUpdate(line(() => 1)), ...FAILED_CALLS, OVERLAP],
  },
  {
    ...LOCK,
    file: 'lock/protected-data',
    smallest: { threads: 1, dataLines: 1, outsideNs: 0 },
    variants: [{ threads: 3, dataLines: 2 }],
    faults: [
      ...lostUpdate(line(({ dataLines }) => dataLines)),
      ...hasLines(
        lostUpdate(
          line(({ dataLines }) => dataLines - 1),
          'loses an update of the second line',
        ),
      ),
      ...hasLines(
        lostUpdate(
          line(() => 1),
          'loses an update of the last line',
        ),
      ),
      ...FAILED_CALLS,
    ],
  },
  {
    ...LOCK,
    file: 'lock/uncontended',
    smallest: {},
    variants: [],
    verified: { '*': ['errors', 'failedTries'] },
    faults: [FAILED_UNLOCK, skipped('lock', -1), skipped('lock', 1)],
  },
  ...['adapters/lock-async', 'adapters/lock-waits-async'].map((file) => ({
    ...LOCK,
    file,
    smallest: { threads: 1, insideNs: 0, outsideNs: 0 },
    faults: LOST_COUNT,
  })),
];

const [FIRST, SECOND] = [GUARDED, GUARDED + 1];

/** @param second - the word that a writer increments last. */
function rwlockFaults(second: number): Played['faults'] {
  return [
    ...corrupted(
      { name: 'admits a reader during a write', method: 'readLock', isError: true, when: (p) => p.readPercent > 0 },
      ({ control }) => [control, FIRST],
    ),
    ...corrupted({ name: 'loses a write', method: 'writeLock', when: (p) => p.readPercent < 100 }, ({ control }) => [
      control,
      second,
    ]),
  ];
}

const RWLOCK = {
  subject: () => ({ readLock: () => 0, readUnlock() {}, writeLock: () => 0, writeUnlock() {} }),
  smallest: { threads: 1, readPercent: 0, insideNs: 0, outsideNs: 0 },
  verified: { '*': ['errors', 'sum'] },
  faults: rwlockFaults(SECOND),
} satisfies Partial<Played>;

const RWLOCKS: Example[] = [
  {
    ...RWLOCK,
    file: 'rwlock/sharing',
    variants: [
      { threads: 1, readPercent: 100 },
      { threads: 3, readPercent: 50, insideNs: 10 },
    ],
    faults: [...RWLOCK.faults, admitsOthers([1, 2, 3, 4, 5, 6], ({ insideNs }) => insideNs > 0)],
  },
  { ...RWLOCK, file: 'adapters/rwlock-async', variants: [{ threads: 3, readPercent: 100 }] },
  ...['adapters/rwlock-waits', 'adapters/rwlock-waits-async'].map((file) => ({
    ...RWLOCK,
    file,
    smallest: { ...RWLOCK.smallest, writerPauseNs: 0 },
    variants: [{ threads: 3, readPercent: 100, writerPauseNs: 10 }],
    faults: rwlockFaults(GUARDED + 3),
  })),
];

const [IS_LAST, ARRIVALS] = [GUARDED, GUARDED + 1];
/** The first call precedes the episodes, and the first and third episode are inspections. */
const INSPECTIONS = [2, 4];

/** It completes the arrivals at each inspection, and lets every thread pass as many episodes as thread 0. */
function barrier({ threads }: Params, current: () => Thread) {
  const episodes = Array<number>(threads).fill(0);
  return {
    beforeRole: () => current().control.fill(0, IS_LAST, ARRIVALS + 1),
    arriveAndWait() {
      const { rank, control } = current();
      control[ARRIVALS] = threads * Math.ceil(control[ARRIVALS] / threads);
      episodes[rank]++;
      if (rank > 0) control[IS_LAST] = Number(episodes[rank] >= episodes[0]);
    },
  };
}

const BARRIER = {
  subject: barrier,
  order: 'ascending',
  variants: [{ threads: 3 }],
  verified: { '*': ['errors'] },
  faults: corrupted(
    { name: 'lets a thread be an episode apart', method: 'arriveAndWait', calls: INSPECTIONS, isError: true },
    ({ control }) => [control, ARRIVALS],
  ),
} satisfies Partial<Played>;

/** A single thread cannot pass another number of episodes than the others. */
function barrierExamples(file: string, others: Params): Example[] {
  return [
    { ...BARRIER, file, smallest: { threads: 1, ...others } },
    { ...BARRIER, file, smallest: { threads: 2, ...others }, verified: { '*': ['items'] } },
  ];
}

const BARRIERS: Example[] = [
  ...barrierExamples('barrier/episodes', { workNs: 0 }),
  ...barrierExamples('barrier/uneven', { workNs: 0 }),
  ...barrierExamples('barrier/units', { batch: 1, unitSteps: 0 }),
  {
    file: 'adapters/barrier-async',
    smallest: { threads: 2 },
    verified: { '*': ['items'] },
    outcomes: ({ threads }) => Array(threads).fill({ items: 5 }),
  },
];

export default [...LOCKS, ...RWLOCKS, ...BARRIERS];
