/** The sections in which each kind of adapter is measured, and the built-in rows that stand beside it. */

import type { AnySubject } from '../../contract.ts';
import { type MeasuredKind, type MethodName, queueMethods } from '../../user-modules/adapter.ts';
import { type Count, HANDOFFS, SLEEPS } from '../conclude/counts.ts';
import type { TableSpec } from '../conclude/overview.ts';
import { atThreads, mostOversubscribed, mostPerCpu } from '../plan/thread-counts.ts';
import { COSTS_SECTION, COSTS_TABLE, HOLD_NS } from '../plan/timed-waits.ts';
import type { SectionSpec, SweepContext } from '../spec.ts';

/** How a row is called. */
export interface Calls {
  readonly spec: AnySubject;
  readonly methods: readonly MethodName[];
  /** Those that return a promise. */
  readonly asyncMethods: readonly MethodName[];
  /** A user's queue fails if a second instance is open. */
  readonly isSingleton?: boolean;
}

/** A section without its subjects. */
export interface Situation
  extends Pick<SectionSpec, 'id' | 'title' | 'crowds' | 'sweep'>,
    Partial<Pick<SectionSpec, 'question' | 'setup' | 'longTrials' | 'isMostlyWork'>> {
  /** What explains the times. */
  readonly count?: Count;
  /** Its table, if that has the longest wait and the CPU time beside the time. */
  readonly costsTable?: TableSpec;
  /** The benchmark loop that times the waits, if a flag chooses this section. */
  waitsScenarioFor?(calls: Calls): string | undefined;
  /** It has the built-in strategies even if it is not the first section. */
  readonly hasStrategies?: boolean;
  /** Returns nothing for a row that lacks the methods. */
  scenarioFor(calls: Calls): string | undefined;
  /** Whether a user's object asks for this section. Absent: if it has a scenario. */
  isWantedBy?(calls: Calls): boolean;
}

export function isAsync(calls: Calls): boolean {
  const { spec, asyncMethods } = calls;
  return spec.kind === 'ring'
    ? queueMethods(calls).some((name) => asyncMethods.includes(name))
    : asyncMethods.length > 0;
}

function either(blocking: string, async: string): Situation['scenarioFor'] {
  return (calls) => (isAsync(calls) ? async : blocking);
}

const ONE_PER_CPU = { title: 'One thread per CPU', sweep: (context: SweepContext) => atThreads(mostPerCpu(context)) };
const UNCONTENDED = { id: 'uncontended', title: 'Uncontended', sweep: () => atThreads(1) };
const OVERSUBSCRIBED = {
  id: 'oversubscribed',
  title: 'Oversubscribed',
  crowds: true,
  sweep: (context: SweepContext) => atThreads(mostOversubscribed(context)),
} as const;

const waitsScenarioFor = either('waits', 'waits-async');
const CONTENDED = { scenarioFor: either('contended', 'contended-async'), count: HANDOFFS, waitsScenarioFor };
const LOCK: readonly Situation[] = [
  { ...ONE_PER_CPU, ...CONTENDED, id: 'contended' },
  { ...UNCONTENDED, scenarioFor: either('uncontended', 'contended-async') },
  { ...OVERSUBSCRIBED, ...CONTENDED },
  { ...COSTS_SECTION, scenarioFor: waitsScenarioFor, costsTable: COSTS_TABLE },
];

const SHARING = { scenarioFor: either('sharing', 'sharing-async') };
/** A writer starves only if the reads overlap, which takes two threads that never write. */
const WRITER_AMONG_READERS = { threads: 3, readPercent: 100, insideNs: HOLD_NS, writerPauseNs: 10 * HOLD_NS };
const RWLOCK: readonly Situation[] = [
  { ...ONE_PER_CPU, ...SHARING, id: 'contended', waitsScenarioFor },
  { ...UNCONTENDED, ...SHARING },
  { ...OVERSUBSCRIBED, ...SHARING, waitsScenarioFor },
  {
    ...COSTS_SECTION,
    setup:
      'Two readers each hold one lock for 20 µs, and ask for it again at once. A writer holds it for 20 µs too, and pauses for 200 µs between its writes. Every acquisition is timed.',
    sweep: ({ threads }) => (threads.some((count) => count > 1) ? [WRITER_AMONG_READERS] : []),
    scenarioFor: waitsScenarioFor,
    costsTable: { ...COSTS_TABLE, name: 'Two readers and a writer that hold the lock for 20 µs at a time' },
  },
];

const EPISODES = { scenarioFor: either('episodes', 'episodes-async'), count: SLEEPS };
const BARRIER: readonly Situation[] = [
  { ...ONE_PER_CPU, ...EPISODES, id: 'episodes' },
  { ...OVERSUBSCRIBED, ...EPISODES },
];

const COUNTER: readonly Situation[] = [
  { ...ONE_PER_CPU, id: 'adding', title: 'Additions', scenarioFor: () => 'add' },
  { ...UNCONTENDED, scenarioFor: () => 'add' },
  { ...ONE_PER_CPU, id: 'read-heavy', title: 'Mostly reads', scenarioFor: () => 'mixed' },
];

function hasSync(calls: Calls, ...names: readonly MethodName[]): boolean {
  return !isAsync(calls) && names.every((name) => calls.methods.includes(name) && !calls.asyncMethods.includes(name));
}

function blocks(calls: Calls): boolean {
  return hasSync(calls, 'push') || hasSync(calls, 'pop');
}

/** A ring without blocking calls is polled. */
function singleItems(calls: Calls): string {
  return blocks(calls) ? 'blocking' : 'throughput';
}

const ROUND_TRIP = 'round-trip';

/** A user's queue is polled if it can be. Only the receiver ever waits, so its method decides. */
function roundTripLoop(calls: Calls): string {
  if (isAsync(calls)) return 'ping-pong-async';
  return hasSync(calls, 'tryPop') ? 'ping-pong' : 'ping-pong-blocking';
}

/** Polling and sleeping differ more than any two queues, so each way of waiting has its own table. */
function roundTrip(id: string, title: string, loop: string, how: string, canRun: (calls: Calls) => boolean): Situation {
  return {
    id,
    title,
    setup: `One thread sends an integer, and another thread returns it through a second instance of the queue. Both threads ${how}.`,
    hasStrategies: true,
    isWantedBy: (calls) => !calls.isSingleton && roundTripLoop(calls) === loop,
    scenarioFor: (calls) => (!calls.isSingleton && canRun(calls) ? loop : undefined),
  };
}

const ROUND_TRIPS = [
  roundTrip(ROUND_TRIP, 'Round trip', 'ping-pong', 'poll', (calls) => hasSync(calls, 'tryPop')),
  roundTrip('round-trip-blocking', 'Round trip with blocking calls', 'ping-pong-blocking', 'wait in pop()', (calls) =>
    hasSync(calls, 'pop'),
  ),
  roundTrip('round-trip-async', 'Round trip with async calls', 'ping-pong-async', 'await each call', isAsync),
];

/** Returns the sections that these objects of a user ask for. The first round trip has the plain id, however its rows wait. */
export function situationsOf(kind: MeasuredKind, added: readonly Calls[]): Situation[] {
  const wanted = SITUATIONS[kind].filter(({ isWantedBy, scenarioFor }) => added.some(isWantedBy ?? scenarioFor));
  const first = wanted.find((situation) => ROUND_TRIPS.includes(situation));
  return wanted.map((situation) => (situation === first ? { ...situation, id: ROUND_TRIP } : situation));
}

const QUEUE: readonly Situation[] = [
  {
    id: 'async',
    title: 'Async calls',
    isWantedBy: isAsync,
    scenarioFor: (calls) => (isAsync(calls) ? 'blocking-async' : singleItems(calls)),
  },
  {
    id: 'blocking',
    title: 'Blocking calls',
    isWantedBy: blocks,
    scenarioFor: (calls) => (isAsync(calls) ? undefined : singleItems(calls)),
  },
  {
    id: 'single',
    title: 'One item at a time',
    scenarioFor: (calls) => (hasSync(calls, 'tryPush', 'tryPop') ? 'throughput' : undefined),
  },
  ...ROUND_TRIPS,
  {
    id: 'batches',
    title: 'Batches',
    scenarioFor: (calls) => (hasSync(calls, 'pushMany', 'popMany') ? 'batches' : undefined),
  },
  {
    id: 'producers',
    title: 'Several producers',
    sweep: (context) => [{ producers: Math.max(2, Math.min(4, (mostPerCpu(context) ?? 2) - 1)) }],
    scenarioFor(calls) {
      if (isAsync(calls) || calls.spec.kind !== 'ring' || calls.spec.producers !== 'many') return undefined;
      return blocks(calls) ? 'blocking' : 'many';
    },
  },
];

const SITUATIONS: Readonly<Record<MeasuredKind, readonly Situation[]>> = {
  lock: LOCK,
  semaphore: LOCK,
  rwlock: RWLOCK,
  barrier: BARRIER,
  counter: COUNTER,
  queue: QUEUE,
};

/** The algorithms that the first section and a round trip have without `--subjects`, with what sets each apart. */
export const STRATEGIES: Readonly<Record<MeasuredKind, Readonly<Record<string, string>>>> = {
  lock: { tas: 'any order, spins', futex: 'backs off, may sleep' },
  semaphore: {},
  rwlock: { 'rw-ticket': 'FIFO order', 'rw-distributed': 'a flag per reader' },
  barrier: { central: 'spins', parking: 'spins, then waits' },
  counter: { 'cas-loop': 'CAS on one word', 'fetch-add': 'add to one word', striped: 'shards' },
  queue: { 'spsc-lamport': 'textbook', 'spsc-cached': 'padded, cached indices' },
};
