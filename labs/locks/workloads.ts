/** The workloads of the lab's tables that no other section measures. */

import { opensWithCurve } from '../../src/lab/plan/thread-counts.ts';
import { COSTS_SECTION, HOLD_NS, WAITS_LOOP } from '../../src/lab/plan/timed-waits.ts';
import {
  alongCurve,
  atThreads,
  type Backend,
  crossoverOf,
  fastestOf,
  isObject,
  type LockSpec,
  type MeasuredFrom,
  mostPerCpu,
  named,
  onePerCpu,
  type Params,
  type SectionSpec,
  sectionFor,
} from '../../src/lab.ts';
import { isAlgorithm, isFutex, isInMainTable, LOADED_LOCKS, SHORT } from './subjects.ts';

/** The longest work that the benchmark loop can calibrate. */
const MAX_THINK_NS = 250_000;
/** Work of this length outweighs the few cache-line transfers of a handoff. */
const DOMINANT_WORK_NS = 500;

/** The time per acquisition is at least the critical section, and at least each CPU's share of all the work. */
export function isMostlyWork({ threads, insideNs, outsideNs }: Params, cpus: number): boolean {
  return Math.max(insideNs, (insideNs + outsideNs) / Math.min(threads, cpus)) >= DOMINANT_WORK_NS;
}

export function mainLocks(lock: LockSpec): MeasuredFrom {
  return isInMainTable(lock) || (isAlgorithm(lock) && 'thorough');
}

/** For a section in WebAssembly, from which `mutex()` cannot be called. */
export function isInUsualBackend(lock: LockSpec, backend: Backend | undefined): boolean {
  return backend !== 'js' || isObject(lock);
}

const common = {
  scenario: 'contended',
  effort: 'default',
  subjects: (lock: LockSpec, backend?: Backend) => isInUsualBackend(lock, backend) && mainLocks(lock),
  backends: { js: 'thorough' },
  baseline: isFutex,
  views: ['strategies'],
} as const;

export const oneThread: SectionSpec = sectionFor('lock', {
  ...common,
  id: 'one-thread',
  title: 'One thread',
  question: 'What does each lock cost in the tight loop when no other thread wants it?',
  setup: 'One thread acquires a lock, increments a counter and releases the lock, in a tight loop.',
  sweep: () => atThreads(1),
  takeaways: [fastestOf({ section: 'one-thread', over: isFutex })],
});

export const protectedData: SectionSpec = sectionFor('lock', {
  ...common,
  id: 'protected-data',
  title: 'Much protected data',
  question: 'Which lock is fastest when the data that it protects must move with it?',
  setup:
    'Threads with a CPU each acquire one lock, update 16 cache lines, release it, and compute for a random time of 200 ns on average.',
  law: 'a handoff transfers the cache lines of the data as well as those of the lock',
  scenario: 'protected-data',
  subjects: mainLocks,
  sweep: (context) => onePerCpu(context, [{}]),
  baseline: (lock, backend) => isFutex(lock) && backend === 'wasm',
  views: ['strategies', 'handoffs'],
  workload: { over: isFutex, isPreferred: (typed) => typed.has('dataLines') },
  takeaways: [fastestOf({ section: 'protected-data', over: isFutex })],
});

export const thinkTime: SectionSpec = sectionFor('lock', {
  ...common,
  id: 'think-time',
  title: 'Mostly think time',
  question: 'How much does the choice of lock matter when the lock is usually free?',
  setup: 'Threads with a CPU each hold one lock for 200 ns, and then compute for 1 µs per other thread.',
  // With a fixed think time, many threads would saturate the lock and mostly wait.
  sweep: (context) =>
    atThreads(mostPerCpu(context)).map(({ threads }) => ({
      threads,
      insideNs: SHORT.insideNs,
      outsideNs: Math.min(MAX_THINK_NS, SHORT.outsideNs * (threads - 1)),
    })),
  withCurve: { effort: 'thorough' },
  isMostlyWork,
  takeaways: [fastestOf({ section: 'think-time', over: isFutex })],
});

export const loadedThreads: SectionSpec = sectionFor('lock', {
  ...common,
  id: 'loaded-threads',
  title: 'Throughput by thread count, with work',
  question:
    'How does the throughput of one lock change with the number of threads, with 200 ns inside and 1 µs outside?',
  setup: 'A growing number of threads with a CPU each hold one lock for 200 ns, and then compute for 1 µs.',
  law: 'throughput grows until the lock is always held; from then on, each acquisition takes a critical section and a handoff',
  subjects: named(...LOADED_LOCKS),
  sweep: (context) => (opensWithCurve(context) ? alongCurve(context, 1, SHORT) : []),
  isMostlyWork,
  baseline: () => false, // locks are compared at one thread count
  views: ['throughput'],
  x: 'threads',
  takeaways: [crossoverOf({ section: 'loaded-threads', over: isFutex })],
});

const TIMED_LOCKS = {
  backends: { wasm: false },
  baseline: isObject,
  views: ['strategies'],
  takeaways: WAITS_LOOP.takeaways ?? [],
} as const;

export const costs: SectionSpec = sectionFor('lock', {
  ...COSTS_SECTION,
  effort: 'default',
  subjects: mainLocks,
  ...TIMED_LOCKS,
});

export const waits: SectionSpec = sectionFor('lock', {
  ...COSTS_SECTION,
  id: 'waits',
  title: 'Speed, fairness and CPU time with one thread per CPU',
  question: 'What does each lock cost in time, in the longest wait and in CPU time when many threads wait?',
  setup:
    'Threads with a CPU each hold one lock for 20 µs, and ask for it again as soon as they have released it. Every acquisition is timed.',
  effort: 'default',
  subjects: mainLocks,
  sweep: (context) => (opensWithCurve(context) ? onePerCpu(context, [{ insideNs: HOLD_NS }]) : []),
  ...TIMED_LOCKS,
});
