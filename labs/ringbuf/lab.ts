import type { AnySubject, Params, RingSpec } from '../../src/contract.ts';
import { COST } from '../../src/lab/quantities.ts';
import { sectionFor } from '../../src/lab/section-for-kind.ts';
import type { LabSpec, SweepContext } from '../../src/lab/spec.ts';
import { isCachedPair } from '../../src/lab/subject-predicates.ts';
import { ascending, curveEnd } from '../../src/lab/thread-counts.ts';
import { batchLaw } from './batch-law.ts';

const oneToOne = (ring: RingSpec) => ring.producers === 1 && ring.consumers === 1;
const isOwn = (ring: RingSpec) => ring.peer === undefined && ring.control === undefined;
/** To be recommended between two threads. */
const isOwnPair = (ring: RingSpec) => oneToOne(ring) && isOwn(ring);
const isLibraryRing = (ring: RingSpec) => ring.peer?.wraps === 'library-ring';
const isMessagePort = (ring: RingSpec) => ring.peer?.wraps === 'message-port';
const takesLock = (ring: RingSpec) => ring.otherSide === 'lock';
const isFloor = (ring: RingSpec) => ring.overflow === 'overwrite';
const publishesEach = (ring: RingSpec) => isOwnPair(ring) && ring.publishes === 'each';
/** Shows at least the first items without a flush. */
const showsAtOnce = (ring: RingSpec) => ring.publishes === 'each' || ring.atOnce !== undefined;
/** Reads the other side's index on every call. */
const readsIndex = (lines: RingSpec['indexLines']) => (ring: RingSpec) =>
  isOwnPair(ring) && ring.otherSide === 'index' && ring.indexLines === lines;
/** The cached ring with both indices on one line. */
const isPacked = (ring: RingSpec) => ring.control !== undefined && ring.indexLines === 'shared';

const FLUSH =
  'Call flush() before the producer computes for long or blocks, or the consumer may not see the last items.';

/** What a Node.js program pays, where a quick run has no time for both. */
const backends = { wasm: 'default' } as const;

/** The ways to wait that the waiting section compares: spin iterations before parking (-1: never), and whether to pause between them. */
const WAITS: readonly { readonly label: string; readonly params: Params; readonly always: boolean }[] = [
  { label: 'spin', params: { spins: -1, pausing: 0 }, always: true },
  { label: 'spin with pause', params: { spins: -1, pausing: 1 }, always: false },
  { label: 'spin, then park', params: { spins: 500, pausing: 1 }, always: true },
  { label: 'park at once', params: { spins: 1, pausing: 0 }, always: true },
];

export default {
  name: 'ringbuf',
  title: 'Ring buffers',
  question: 'Which ring buffer is fastest here, and what does batching gain?',
  threads: (cpus, range) => ascending([4, Math.max(4, curveEnd(cpus, range))]),
  maxThreads: 16, // the order check tells no more producers apart
  sizedToMachine: ['producers', 'consumers', 'seesAll'],
  sections: [
    sectionFor('ring', {
      id: 'one-at-a-time',
      title: 'One item at a time',
      question: 'Which ring moves the most items from one thread to another when each item is pushed and popped alone?',
      law: 'time per item = instructions + cache-line transfers; a cached index saves transfers, a shared line adds them',
      scenario: 'throughput',
      subjects: (ring) =>
        ring.peer !== undefined ||
        (isOwnPair(ring) && ring.otherSide !== 'slot' && showsAtOnce(ring)) ||
        (!isFloor(ring) && (oneToOne(ring) ? 'default' : 'thorough')),
      baseline: isLibraryRing,
      views: ['strategies', 'backends', 'trials'],
      advice: [
        {
          when: 'for one producer and one consumer',
          subjects: isOwnPair,
          over: isCachedPair,
          note: (ring) => (ring.publishes === 'several' ? FLUSH : undefined),
        },
        { when: 'if every item must be visible at once', subjects: publishesEach, over: isCachedPair },
      ],
      answers: [
        {
          question: 'Which ring is fastest here?',
          figures: [{ rows: { subjects: isOwnPair } }],
        },
        {
          question: 'How does it compare with a third-party ring, both in JavaScript?',
          figures: [{ rows: { subjects: isOwnPair, backend: 'js' }, than: { subjects: isLibraryRing } }],
        },
        {
          question: 'How much faster than one postMessage per item is a ring?',
          figures: [{ rows: { subjects: isOwnPair, backend: 'js' }, than: { subjects: isMessagePort } }],
        },
        {
          question: 'How much slower is JavaScript than WebAssembly?',
          figures: [{ rows: { subjects: isCachedPair, backend: 'js' }, than: { backend: 'wasm' }, quantity: COST }],
        },
      ],
      claims: [
        {
          id: 'cached-index',
          title: 'Caching the other side’s index makes a ring faster',
          law: 'with a cached copy of the other side’s index, most checks need no cache-line transfer',
          holds: [{ rows: { subjects: isCachedPair }, is: 'faster', than: { subjects: readsIndex('separate') } }],
        },
        {
          id: 'shared-line',
          title: 'With cached indices, false sharing between head and tail slows a ring down',
          law: 'two writers of one cache line make it bounce between their cores, whichever word they write; a side that reads both indices anyway gets both with one line',
          holds: [
            { rows: { subjects: isCachedPair }, is: 'faster', than: { subjects: isPacked } },
            { rows: { subjects: readsIndex('separate') }, than: { subjects: readsIndex('shared') } },
          ],
        },
        {
          id: 'publish-several',
          title: 'Publishing items in batches is faster, with the same API',
          law: 'a publish is an atomic store and, on the other side, a cache-line transfer; a batch amortizes both',
          holds: [
            {
              rows: { subjects: (ring) => isOwnPair(ring) && ring.publishes === 'several' },
              is: 'faster',
              than: { subjects: isCachedPair },
            },
          ],
        },
        {
          id: 'ring-over-postmessage',
          title: 'A ring is at least 10 times as fast as one postMessage per item',
          law: 'postMessage serializes, allocates and queues under a lock for each message (read here by receiveMessageOnPort, without an event loop)',
          holds: [
            { rows: { subjects: isOwnPair, backend: 'js' }, is: { above: 10 }, than: { subjects: isMessagePort } },
          ],
        },
        {
          id: 'javascript-price',
          title: 'For single items, atomic operations make JavaScript slower than WebAssembly',
          law: 'V8 calls Atomics out of line, about 10 ns each; WebAssembly has them as single instructions',
          holds: [{ rows: { subjects: isCachedPair, backend: 'wasm' }, is: 'faster', than: { backend: 'js' } }],
        },
      ],
    }),
    sectionFor('ring', {
      id: 'batching',
      title: 'Batches',
      question: 'How does the cost of an item fall when k items are pushed and popped by one call?',
      law: 'time per item = a + b/k: a for making, copying or checking an item, b for the call and the publish',
      scenario: 'batches',
      subjects: (ring) => isCachedPair(ring) || (ring.peer !== undefined && 'default'),
      backends,
      sweep: ({ effort, capacitySlots }, ring) =>
        batchSizes(effort, ring)
          .filter((batch) => batch <= capacitySlots)
          .map((batch) => ({ batch })),
      baseline: (ring, _backend, { batch }) => isLibraryRing(ring) && batch === 256,
      views: ['sweep'],
      x: 'batch',
      answers: [
        {
          question: 'What does batching gain?',
          figures: [{ rows: { subjects: isCachedPair, params: { batch: 256 } }, than: { params: { batch: 1 } } }],
        },
      ],
      claims: (['wasm', 'js'] as const).map((backend) => batchLaw(backend, isCachedPair)),
    }),
    sectionFor('ring', {
      id: 'stay-away',
      title: 'Backoff after a failed attempt',
      question:
        'A push finds the ring full, or a pop finds it empty: how long should the thread pause before it retries?',
      law: 'a thread that retries at once finds one item, and the two sides proceed in lockstep, one cache-line transfer per item',
      scenario: 'throughput',
      effort: 'default',
      subjects: (ring) => isCachedPair(ring) || isLibraryRing(ring),
      sweep: ({ effort }) => (effort === 'thorough' ? [1, 8, 32, 128] : [1, 32]).map((pauses) => ({ pauses })),
      baseline: (ring, backend, { pauses }) => isCachedPair(ring) && backend === 'js' && pauses === 1,
      views: ['sweep'],
      x: 'pauses',
    }),
    sectionFor('ring', {
      id: 'round-trip',
      title: 'Round trips',
      question: 'What is the round-trip latency of one item, typically and in the tail?',
      law: 'a round trip is two handoffs, and each transfers at least one cache line',
      scenario: 'ping-pong',
      subjects: (ring) =>
        isFloor(ring) ||
        isCachedPair(ring) ||
        ((ring.peer !== undefined || (isOwnPair(ring) && ring.otherSide === 'slot')) && 'default'),
      backends,
      baseline: (ring) => isFloor(ring),
      views: ['percentiles'],
      advice: [{ when: 'for the shortest round trip', subjects: isOwnPair, over: isCachedPair }],
      claims: [
        {
          id: 'floor',
          title: 'No ring has a shorter round trip than two overwritten variables',
          law: 'a ring moves at least the cache line that a single word moves, and checks its indices besides',
          holds: [{ rows: { subjects: isOwn }, is: 'not faster', than: { subjects: isFloor } }],
        },
      ],
    }),
    sectionFor('ring', {
      id: 'many-to-one',
      title: 'Many producers, one consumer',
      question: 'What does it cost when several threads push into one ring?',
      law: 'every push is a read-modify-write on a cache line that all producers write',
      scenario: 'many',
      effort: 'default',
      subjects: (ring) => ring.producers === 'many',
      sweep: shapes((threads) => ({ producers: threads - 1, consumers: 1, seesAll: 1 })),
      baseline: takesLock,
      label: shapeLabel,
      views: ['strategies'],
      advice: [
        { when: 'for several producers with one thread per CPU', threads: 'one-per-cpu', over: takesLock },
        { when: 'for several producers when oversubscribed', threads: 'oversubscribed', over: takesLock },
      ],
    }),
    sectionFor('ring', {
      id: 'many-to-many',
      title: 'Many producers, many consumers',
      question: 'What does it cost when several threads share both ends of the ring?',
      law: 'two contended cache lines instead of one',
      scenario: 'many',
      effort: 'thorough',
      subjects: (ring) => ring.producers === 'many' && ring.consumers === 'many',
      sweep: shapes((threads) => ({ producers: threads >> 1, consumers: threads - (threads >> 1), seesAll: 0 })),
      baseline: takesLock,
      label: shapeLabel,
      views: ['strategies'],
    }),
    sectionFor('ring', {
      id: 'one-to-all',
      title: 'Broadcast: one producer, many consumers',
      question: 'How many items per second can one producer broadcast to several consumers?',
      law: 'the slowest consumer sets the pace, and when oversubscribed the scheduler does; an item counts once, however many consumers see it',
      scenario: 'many',
      effort: 'default',
      subjects: (ring) => ring.delivery === 'all',
      sweep: shapes((threads) => ({ producers: 1, consumers: threads - 1, seesAll: 1 })),
      baseline: (_ring, backend) => backend === 'js',
      label: shapeLabel,
      views: ['strategies'],
    }),
    sectionFor('ring', {
      id: 'waiting',
      title: 'How to wait',
      question: 'How soon does a waiting consumer notice an item, and how much CPU time does its waiting take?',
      law: 'spinning notices within a cache-line transfer and keeps a CPU busy; parking costs a wake-up by the kernel',
      scenario: 'waiting',
      effort: 'default',
      subjects: isCachedPair,
      backends: { wasm: false },
      sweep: ({ effort }) => WAITS.filter((wait) => wait.always || effort === 'thorough').map((wait) => wait.params),
      baseline: (_ring, backend, { spins, pausing }) => backend === 'js' && spins === -1 && pausing === 0,
      label: ({ spins, pausing }) =>
        WAITS.find((wait) => wait.params.spins === spins && wait.params.pausing === pausing)?.label ?? `${spins} spins`,
      views: ['waiting'],
    }),
    sectionFor('record-ring', {
      id: 'records',
      title: 'Variable-length messages',
      question: 'What do messages of variable length cost, written and read in place?',
      law: 'time per message = claim and commit + time per byte',
      scenario: 'throughput',
      effort: 'default',
      subjects: () => true,
      sweep: ({ effort }) =>
        (effort === 'thorough' ? [16, 64, 256, 1024] : [64]).map((messageBytes) => ({ messageBytes })),
      baseline: (_subject, backend) => backend === 'js',
      views: ['strategies'],
    }),
  ],
} satisfies LabSpec;

/** A message port is worth one point: it is far from all others at any batch. */
function batchSizes(effort: SweepContext['effort'], ring: AnySubject): readonly number[] {
  if (ring.peer?.wraps === 'message-port' && effort !== 'thorough') return [256];
  if (effort === 'quick') return [1, 256];
  if (effort === 'default') return [1, 8, 64, 256];
  return Array.from({ length: 11 }, (_, i) => 2 ** i);
}

/** A sweep over total threads, each count with one shape; single-threaded runs have none. */
function shapes(shape: (threads: number) => Params): (context: SweepContext) => readonly Params[] {
  return ({ threads }) => threads.filter((count) => count >= 2).map(shape);
}

function shapeLabel({ producers, consumers }: Params, ring: AnySubject): string {
  return `${ring.name} ${producers}P${consumers}C`;
}
