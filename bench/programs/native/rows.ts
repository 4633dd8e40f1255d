/** What `npm run bench:native` compares. */
import type { AnySubject, Kind, Params } from '../../../src/contract.ts';

export interface NativeRow {
  readonly title: string;
  readonly kind: Kind;
  readonly scenario: string;
  /** Those that differ from the scenario's defaults. The peers get the same ones. */
  readonly params?: Params;
  readonly subjects: readonly string[];
  /** Which of the user's own subjects of this kind also fit; absent: all that the scenario supports. */
  readonly admits?: (spec: AnySubject) => boolean;
  /** The peers of this row: the part of their names before the slash in bench/programs/native/*.cpp. */
  readonly peers: string;
  /** The title of another row with the same task. If it is measured, its peers compete in this row too. */
  readonly sharesPeersOf?: string;
  /**
   * How often peers may pause after a failed attempt. They are measured with each, and the best
   * one counts. Absent: peers that do not depend on it.
   */
  readonly pauses?: readonly number[];
  /** Also measured by `--quick`. */
  readonly quick?: true;
  /** What differs between our subjects and the peers; printed with the row. */
  readonly notes?: readonly RowNote[];
}

export interface RowNote {
  readonly text: string;
  /** The note holds only if this subject or peer was measured. */
  readonly about: string;
  /** The note holds only on this architecture. */
  readonly arch?: NodeJS.Architecture;
}

/** Returns the row's notes that hold for the measured programs on this architecture. */
export function notesOf(
  { notes = [] }: Pick<NativeRow, 'notes'>,
  measured: readonly { readonly name: string }[],
  measuredArch: string,
): string[] {
  return notes
    .filter(({ about, arch = measuredArch }) => arch === measuredArch && measured.some(({ name }) => name === about))
    .map(({ text }) => text);
}

const PAUSES = [8, 32, 128];

const mutex = (title: string, params: Params): NativeRow => ({
  title: `Mutex, ${title}`,
  kind: 'lock',
  scenario: 'contended',
  params,
  subjects: ['futex', 'adaptive'],
  admits: (spec) => spec.kind === 'lock' && spec.waiting !== 'spin',
  peers: 'mutex',
});

/** The price of JavaScript and WebAssembly for one algorithm, with and without that of the memory order. */
const sameRing = (title: string, peers: string): NativeRow => ({
  title: `The same ring in C++, ${title}`,
  kind: 'ring',
  scenario: 'throughput',
  subjects: ['spsc-cached'],
  admits: () => false,
  peers,
  pauses: PAUSES,
});

const RELEASE_RING = sameRing('with release stores', 'spsc-release');

export const ROWS: readonly NativeRow[] = [
  {
    title: 'Ring, one item at a time',
    kind: 'ring',
    scenario: 'throughput',
    subjects: ['spsc-adaptive', 'spsc-batched', 'spsc-cached', 'spsc-fastforward', 'ringbuf-js'],
    peers: 'spsc',
    sharesPeersOf: RELEASE_RING.title,
    pauses: PAUSES,
    quick: true,
    notes: [
      {
        about: 'spsc-adaptive',
        text: 'spsc-adaptive and spsc-batched publish several items at once.',
      },
      {
        about: 'buffered boost spsc_queue',
        text: 'The buffered spsc_queue publishes 128 items at once, from a private buffer; the other C++ rings publish each one.',
      },
    ],
  },
  sameRing('with the stores of JavaScript', 'spsc-seq-cst'),
  RELEASE_RING,
  {
    title: 'Ring, 256 items per call',
    kind: 'ring',
    scenario: 'batches',
    subjects: ['spsc-adaptive', 'spsc-cached', 'ringbuf-js'],
    peers: 'batches',
    pauses: PAUSES,
  },
  {
    title: 'Queue for many threads, one at each end',
    kind: 'ring',
    scenario: 'throughput',
    subjects: ['mpmc-vyukov'],
    admits: (spec) => spec.kind === 'ring' && spec.producers === 'many' && spec.consumers === 'many',
    peers: 'mpmc',
    pauses: PAUSES,
  },
  {
    title: 'Round trip of one item',
    kind: 'ring',
    scenario: 'ping-pong',
    subjects: ['mailbox', 'spsc-cached', 'spsc-fastforward'],
    peers: 'round-trip',
    pauses: [0, 1, 2],
    quick: true,
  },
  {
    ...mutex('two threads, empty section', {}),
    quick: true,
    notes: [
      {
        about: 'adaptive',
        text: 'A waiter of adaptive polls only every 32 pauses (about 3.7 µs in WebAssembly), so the holder reacquires the lock many times in a row. The lock is fast because it is unfair.',
      },
    ],
  },
  mutex('100 ns inside', { insideNs: 100 }),
  mutex('1,000 ns inside', { insideNs: 1000 }),
  mutex('20,000 ns inside', { insideNs: 20_000 }),
  mutex('4 threads per CPU, empty section', { threads: 8 }),
  {
    title: 'Spin lock, two threads, empty section',
    kind: 'lock',
    scenario: 'contended',
    subjects: ['ttas-backoff'],
    admits: (spec) => spec.kind === 'lock' && spec.waiting === 'spin',
    peers: 'spin-lock',
    notes: [
      {
        about: 'ck_spinlock_fas',
        text:
          'ck_spinlock_fas backs off for up to 2^20 loop iterations, so one thread ' +
          'runs alone for long periods, and it unlocks with a plain store. ttas-backoff backs off for at most ' +
          '64 pauses (about 7.4 µs in WebAssembly) and unlocks with an atomic exchange.',
      },
    ],
  },
  {
    title: 'Counter',
    kind: 'counter',
    scenario: 'add',
    subjects: ['fetch-add'],
    peers: 'counter',
    quick: true,
    notes: [
      {
        about: 'fetch-add',
        arch: 'x64',
        text:
          'V8 14.6 compiles an atomic add to a compare-and-swap loop (lock cmpxchg) in both backends, which ' +
          'retries under contention. C++ uses one locked add, which cannot fail.',
      },
    ],
  },
  {
    title: 'Barrier, two threads',
    kind: 'barrier',
    scenario: 'episodes',
    subjects: ['barrier()', 'parking', 'dissemination'],
    peers: 'barrier',
    notes: [
      {
        about: 'ck_barrier_dissemination',
        text: 'The barriers of Concurrency Kit (ck) only spin, so each thread needs a CPU of its own.',
      },
    ],
  },
];
