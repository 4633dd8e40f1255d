/** Each way to coordinate runs twice with the same threads: near each other, and across the machine's largest distance. */
import { siteName } from '../../src/lab/plan/spots.ts';
import {
  type AnySubject,
  named,
  type Params,
  type SectionSpec,
  type Site,
  type SweepContext,
  sectionFor,
} from '../../src/lab.ts';
import { farOverNear } from './distance-findings.ts';
import {
  BARRIER,
  CACHED_STREAM,
  COUNTER,
  FIFO_LOCK,
  NUMA_LOCK,
  ROUND_TRIP,
  UNCACHED_STREAM,
} from './distance-table.ts';
import { groupSize, lacksDistance, nearAndFar, suitsNumaLock } from './near-and-far.ts';

const COMMON = {
  // The suite has the cases of the quick preset, and no time for these.
  effort: 'default',
  backends: { js: 'thorough' },
  lacks: lacksDistance,
  sites: (context: SweepContext) => nearAndFar(context, 2),
  baseline: (_subject: AnySubject, backend: string) => backend === 'wasm',
  label: (_params: Params, { name }: AnySubject, site: Site) => `${name}, ${siteName(site)}`,
  views: ['strategies'],
} as const;

export const DISTANCE_SECTIONS: readonly SectionSpec[] = [
  sectionFor('counter', {
    ...COMMON,
    id: COUNTER.section,
    title: 'Independent work, near and far',
    question: 'What does distance cost threads that share nothing?',
    setup: 'Two threads add to their own shards of a counter, either under one L3 cache or as far apart as possible.',
    scenario: 'add',
    subjects: named(COUNTER.subject),
    takeaways: [farOverNear(COUNTER)],
  }),
  sectionFor('ring', {
    ...COMMON,
    id: CACHED_STREAM.section,
    title: 'Streams, near and far',
    question: 'What does distance cost a stream of items through a ring?',
    setup: 'A producer passes single integers to a consumer, either under one L3 cache or as far apart as possible.',
    scenario: 'throughput',
    subjects: named(CACHED_STREAM.subject, UNCACHED_STREAM.subject),
    takeaways: [farOverNear(UNCACHED_STREAM), farOverNear(CACHED_STREAM)],
  }),
  sectionFor('ring', {
    ...COMMON,
    id: ROUND_TRIP.section,
    title: 'Round trips, near and far',
    question: 'What does distance cost a thread that waits for each reply?',
    setup: 'Two threads pass one integer back and forth, either under one L3 cache or as far apart as possible.',
    scenario: 'ping-pong',
    subjects: named(ROUND_TRIP.subject),
    takeaways: [farOverNear(ROUND_TRIP)],
  }),
  sectionFor('barrier', {
    ...COMMON,
    id: BARRIER.section,
    title: 'Barriers, near and far',
    question: 'What does distance cost threads that all wait for each other?',
    setup:
      'Threads pass a barrier repeatedly, either all under one L3 cache or in two halves as far apart as possible.',
    scenario: 'episodes',
    subjects: named(BARRIER.subject),
    sites: groupSites,
    sweep: (context) => [{ threads: groupSize(context) }],
    takeaways: [farOverNear(BARRIER)],
  }),
  sectionFor('lock', {
    ...COMMON,
    id: FIFO_LOCK.section,
    title: 'Locks, near and far',
    question: 'What does distance cost threads that queue for a lock?',
    setup:
      'Threads acquire one lock in a tight loop, either all under one L3 cache or in two halves as far apart as possible.',
    scenario: 'contended',
    subjects: named(FIFO_LOCK.subject, NUMA_LOCK.subject),
    sites: groupSites,
    sweep: (context, lock) => (lock.setNode && !suitsNumaLock(context) ? [] : [{ threads: groupSize(context) }]),
    baseline: (lock, backend) => lock.setNode === undefined && backend === 'wasm',
    takeaways: [farOverNear(FIFO_LOCK), farOverNear(NUMA_LOCK)],
  }),
];

function groupSites(context: SweepContext): Site[] {
  return nearAndFar(context, groupSize(context));
}
