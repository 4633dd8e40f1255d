/** What we expect of the algorithms on any machine, by lab. */

import { LOST_SHARE } from '../../labs/counters/lost-share.ts';
import { isFifo, isPlainMutex } from '../../labs/locks/subjects.ts';
import { isFloor, isRaw } from '../../labs/ringbuf/subjects.ts';
import { EXTRA_LOAD } from '../../labs/tail/laws.ts';
import { isPlainQueue } from '../../src/lab/subject-predicates.ts';
import {
  type BarrierSpec,
  COST,
  type DelegationSpec,
  FAIRNESS,
  type Figure,
  type Findings,
  HANDOFFS,
  isObject,
  type LockSpec,
  named,
  pickAll,
  type RegisterSpec,
  type RingSpec,
  type Rows,
  type RwLockSpec,
  TAIL,
} from '../../src/lab.ts';
import { batchLines, hasKnee } from '../../src/results/values/batch-costs.ts';
import { slowRequests } from '../../src/results/values/slow-requests.ts';
import { sum } from '../../src/stats/sum.ts';
import { wilsonInterval } from '../../src/stats/wilson.ts';
import type { Expectations, Figures } from './expectation.ts';

const withCpus = (count: number) => (found: Findings) => found.cpus >= count;
const onAllCpus = (section: string, ...names: string[]): Rows => ({
  section,
  subjects: named(...names),
  threads: 'one-per-cpu',
});

/** From 2 to 192 threads, a linear barrier gets 96 times as slow, and one with ceil(log2 N) rounds 8 times. */
const FROM_2_TO_192 = { than: { threads: 2 }, quantity: COST, appliesTo: withCpus(192) };

const barriers: Expectations = {
  'dissemination beats the central barrier': {
    rows: { section: 'own-cpu', subjects: named('dissemination') },
    than: { subjects: named('central') },
    is: 'faster',
    // With 16 threads under one L3 cache, the simulated barriers are within the model's error of each other.
    appliesTo: withCpus(24),
  },
  'when oversubscribed, parking beats spinning': {
    rows: { section: 'oversubscribed', subjects: named('parking') },
    than: { subjects: ({ waiting }: BarrierSpec) => waiting === 'spin' },
    is: 'faster',
  },
  'the central barrier’s time grows faster than the rounds': {
    ...FROM_2_TO_192,
    rows: { section: 'scaling', subjects: named('central'), threads: 192 },
    is: { above: 8 * 1.05 },
  },
  'a logarithmic barrier’s time grows more slowly than the threads': {
    ...FROM_2_TO_192,
    rows: {
      section: 'scaling',
      subjects: ({ path }: BarrierSpec) => path === 'logarithmic',
      threads: 192,
      take: 'each',
    },
    is: { below: 96 / 1.05 },
  },
};

const batching: Expectations = {
  'the time per unit is within 25 % of a + b/k': { figures: distancesFromFit, is: { below: 0.25 } },
};

const counters: Expectations = {
  'a shared counter is slower with several threads': {
    rows: onAllCpus('adding', 'fetch-add'),
    than: { threads: 1 },
    is: 'slower',
  },
  'a striped counter scales with the CPUs, up to its 64 shards': {
    figures: scalingOverControl('adding', named('striped'), 'register', 64),
    is: { above: 0.9 },
  },
  'additions without atomics are lost': {
    rows: onAllCpus('lost-updates', 'plain'),
    quantity: LOST_SHARE,
    is: { above: 0 },
  },
  'a sharded counter is slower to read': {
    rows: onAllCpus('reading', 'striped', 'per-thread'),
    than: { subjects: named('fetch-add') },
    is: 'slower',
  },
};

const locksInside = ({ runs, control }: DelegationSpec) => runs === 'caller' && control === undefined;
const CROWDED_COMBINER: Rows = { section: 'crowded', subjects: named('flat-combining'), threads: 'oversubscribed' };

const delegation: Expectations = {
  'with one client, a server is slower than the best lock': {
    rows: { section: 'threads', subjects: named('ffwd'), threads: 2 },
    than: { subjects: locksInside },
    is: 'slower',
  },
  'when oversubscribed, combining beats a server': {
    rows: CROWDED_COMBINER,
    than: { subjects: named('ffwd') },
    is: 'faster',
  },
  'when oversubscribed, combining beats the slowest spin lock': {
    rows: CROWDED_COMBINER,
    than: { subjects: (lock: DelegationSpec) => locksInside(lock) && lock.waiting === 'spin', take: 'worst' },
    is: 'faster',
  },
  'with critical sections of 10 µs, delegation ties with the best lock': {
    rows: { section: 'section-length', subjects: named('ffwd', 'flat-combining'), params: { insideNs: 10_000 } },
    than: { subjects: locksInside },
    is: { above: 0.8, below: 1.25 },
  },
};

const locks: Expectations = {
  'FIFO locks are fair': { rows: { section: 'contended', subjects: isFifo }, quantity: FAIRNESS, is: { above: 0.95 } },
  'FIFO locks are fair when oversubscribed': {
    rows: { section: 'crowded', subjects: isFifo },
    quantity: FAIRNESS,
    is: { above: 0.95 },
  },
  'a lock that seldom changes hands beats the ticket lock': { figures: seldomHandedOverTicket, is: 'faster' },
  'FIFO spin locks collapse when oversubscribed': {
    rows: { section: 'crowded', subjects: (lock: LockSpec) => isFifo(lock) && lock.waiting === 'spin', take: 'each' },
    than: { threads: 'same-cpus' },
    is: { below: 0.5 },
  },
  'unfair parking locks do not collapse when oversubscribed': {
    rows: { section: 'crowded', subjects: isPlainMutex, take: 'each' },
    than: { threads: 'same-cpus' },
    is: { above: 0.5 },
  },
  'a queue lock beats the ticket lock': {
    rows: { section: 'threads', subjects: isPlainQueue, threads: 'one-per-cpu' },
    than: { subjects: named('ticket') },
    is: 'faster',
    appliesTo: withCpus(8),
  },
};

const CACHED_RING: Rows = { section: 'one-at-a-time', subjects: named('spsc-cached') };

const ringbuf: Expectations = {
  'caching the indices speeds up a padded ring': {
    rows: CACHED_RING,
    than: { subjects: named('spsc-padded') },
    is: 'faster',
  },
  'padding speeds up a ring with cached indices': {
    rows: CACHED_RING,
    than: { subjects: named('spsc-cached-packed') },
    is: 'faster',
  },
  'a ring is faster in WebAssembly': {
    rows: { ...CACHED_RING, backend: 'wasm' },
    than: { backend: 'js' },
    is: 'faster',
  },
  'at a light load, a consumer that parks sees an item later': {
    rows: { section: 'load', subjects: named('spsc-cached'), params: { itemsPerSecond: 1e4, parks: 1 }, backend: 'js' },
    than: { params: { parks: 0 } },
    quantity: COST,
    is: { above: 1 },
  },
  'no ring has a shorter round trip than a one-word mailbox': {
    rows: { section: 'round-trip', subjects: (ring: RingSpec) => isRaw(ring) || isObject(ring) },
    than: { subjects: isFloor },
    is: 'not faster',
  },
};

const readersWrite = (what: RegisterSpec['readersWrite']) => (register: RegisterSpec) =>
  register.readersWrite === what && register.values === 'whole' && register.control === undefined;

const rwlocks: Expectations = {
  'readers that write a shared line do not scale': {
    rows: { section: 'scaling', subjects: readersWrite('shared-line'), threads: 'one-per-cpu', take: 'each' },
    than: { threads: 1 },
    is: 'not faster',
  },
  'readers that write nothing scale with the CPUs': {
    figures: scalingOverControl('scaling', readersWrite('nothing'), 'own-copy'),
    is: { above: 0.9 },
  },
  'readers that write only their own line scale with the CPUs': {
    figures: scalingOverControl('scaling', readersWrite('own-line'), 'own-copy'),
    is: { above: 0.9 },
  },
  'a flag for each reader beats a shared count of readers': {
    rows: {
      section: 'locks',
      subjects: (lock: RwLockSpec) => lock.readersWrite === 'own-line',
      params: { insideNs: 0, readPercent: 100 },
    },
    than: { subjects: (lock: RwLockSpec) => lock.readersWrite === 'shared-line' },
    is: 'faster',
  },
  'FIFO and phase-fair locks are fair': { figures: fairnessWithWriters, is: { above: 0.95 } },
};

const speedup: Expectations = {
  'a shared index scales with the CPUs': {
    figures: scalingOverControl('picture', named('shared-index'), 'every-unit'),
    is: 'not slower',
    // On four simulated sockets, it reaches only 87 % of the control's speedup.
    appliesTo: ({ record }) => (record.machine.topology.packages ?? 1) <= 2,
  },
  'on uneven work, a shared index beats a static split': {
    rows: onAllCpus('picture', 'shared-index'),
    than: { subjects: named('static-split') },
    is: 'faster',
  },
  'with units of 100 µs, every way to divide a job beats one thread': {
    rows: {
      section: 'unit-length',
      subjects: ({ name }) => name !== 'sequential',
      params: { unitNs: 100_000 },
      take: 'each',
    },
    than: { subjects: named('sequential'), threads: 1 },
    is: 'faster',
  },
};

const structures: Expectations = {
  'a Treiber stack is slower with several threads': {
    rows: onAllCpus('stack', 'treiber'),
    than: { threads: 1 },
    is: 'slower',
  },
  'backoff speeds up a Treiber stack': {
    rows: onAllCpus('stack', 'treiber-backoff'),
    than: { subjects: named('treiber') },
    is: 'faster',
  },
  'elimination beats backoff alone': {
    rows: onAllCpus('stack', 'elimination'),
    than: { subjects: named('treiber-backoff') },
    is: 'faster',
    appliesTo: withCpus(8),
  },
  'an array queue beats a linked queue': {
    rows: onAllCpus('queue', 'mpmc-vyukov'),
    than: { subjects: ({ family }) => family === 'list' },
    is: 'faster',
  },
  'the owner of a deque is faster if steals are rare': {
    rows: { section: 'deque', subjects: named('chase-lev'), threads: 2, params: { stealEveryNs: 10_000 } },
    than: { params: { stealEveryNs: 0 } },
    is: 'faster',
  },
  'under a lock, gets have a higher p99': {
    rows: { section: 'map-mixes', subjects: named('map-futex'), params: { readPercent: 50, skewPercent: 0 } },
    than: { subjects: named('open-addressing') },
    quantity: TAIL,
    is: { above: 1.25 },
  },
};

const tail: Expectations = {
  // The interval of 300 slow requests is 11 % wide each way.
  'the share of slow requests follows 1 - (1 - p)ⁿ': { figures: slowOverExpected, is: { above: 3 / 4, below: 4 / 3 } },
  'hedging after the p95 copies fewer than half of the requests': {
    rows: { section: 'hedging', params: { backups: 1, copyAfterUs: 1460 } },
    quantity: EXTRA_LOAD,
    is: { below: 0.5 },
  },
  'the corrected p99 is within 2x of an open loop’s': {
    rows: { section: 'omission', params: { waits: 1, fromSchedule: 1 } },
    than: { params: { waits: 0, fromSchedule: 1 } },
    quantity: TAIL,
    is: { above: 0.5, below: 2 },
  },
};

const waiting: Expectations = {
  // V8 has one lock for all parked threads of a process.
  'notifies of unrelated words slow each other down': { figures: notifyBesideAnother, is: 'slower' },
};

export const ALGORITHMS = {
  barriers,
  batching,
  counters,
  delegation,
  locks,
  ringbuf,
  rwlocks,
  speedup,
  structures,
  tail,
  waiting,
};

/** Each subject's speedup on all CPUs, over that of a control that shares nothing. */
function scalingOverControl(
  section: string,
  subjects: NonNullable<Rows['subjects']>,
  control: string,
  maxThreads = Infinity,
): Figures {
  return (found) => {
    const rows = found.rows(section, 'wasm');
    const threads = Math.max(
      ...rows.map(({ cell }) => cell.threads).filter((n) => n <= Math.min(found.cpus, maxThreads)),
    );
    const endsOf = (subject: string) =>
      [threads, 1].flatMap(
        (count) => rows.find(({ cell }) => cell.subject === subject && cell.threads === count) ?? [],
      );
    const [manyControl, oneControl] = endsOf(control);
    return found.select({ subjects, threads, take: 'each' }, section, 'wasm').flatMap(({ cell }) => {
      const [many, one] = endsOf(cell.subject);
      const ratio = one && oneControl && found.relativeGain([many, one], [manyControl, oneControl]);
      return ratio ? found.figure(many, one, ratio) : [];
    });
  };
}

/** Any three points lie near some curve. */
function distancesFromFit({ record }: Findings): Figure[] {
  return batchLines(record)
    .filter(hasKnee)
    .filter(({ series }) => series.rows.length >= 4)
    .map(({ fit }) => ({ cells: [], quantity: 'distance', unit: 'share', ...fit.distance }));
}

/** The fastest lock with backoff that changes hands in fewer than half of its acquisitions. */
function seldomHandedOverTicket(found: Findings): Figure[] {
  const [ticket] = found.rows('contended', 'wasm', named('ticket'));
  const lock = found
    .rows('contended', 'wasm', named('ttas-backoff', 'futex', 'adaptive', 'recoverable'))
    .find((row) => HANDOFFS.quantity.measure(found, row, undefined)!.estimate < 0.5);
  return ticket ? found.figure(lock, ticket) : [];
}

function fairnessWithWriters(found: Findings): Figure[] {
  return found
    .rows<RwLockSpec>('locks', 'wasm', ({ prefers }) => prefers === 'arrival' || prefers === 'phases')
    .filter(({ cell }) => cell.params.readPercent < 100)
    .flatMap((row) => found.figure(row, undefined, {}, FAIRNESS));
}

/** Pools all requests, whatever their fan-out. */
function slowOverExpected(found: Findings): Figure[] {
  const cases = found.rows('fan-out', 'js').flatMap(({ cell }) => slowRequests(cell) ?? []);
  if (cases.length === 0) return [];
  const all = sum(cases.map(({ requests }) => requests));
  const slow = sum(cases.map(({ requests, measured }) => Math.round(requests * measured.estimate)));
  const expected = sum(cases.map((one) => one.requests * one.expected)) / all;
  const { estimate, low, high } = wilsonInterval(slow, all);
  return [
    {
      cells: [],
      quantity: 'slow',
      unit: 'x',
      estimate: estimate / expected,
      low: low / expected,
      high: high / expected,
    },
  ];
}

/** Two busy CPUs slow each other down anyway, so the loss of a subject that never notifies is divided out. */
function notifyBesideAnother(found: Findings): Figure[] {
  const [[two, one], [twoControl, oneControl]] = ['park-always-wake', 'pause'].map((subject) =>
    [1, 0].flatMap((others) => pickAll(found, { section: 'interference', subject, params: { others } })),
  );
  const ratio = one && oneControl && found.relativeGain([two, one], [twoControl, oneControl]);
  return ratio ? found.figure(two, one, ratio) : [];
}
