/** The rows of the micro-benchmark, one per operation. */
import { join } from 'node:path';
import type { AnySubject, Backend, Kind, Words } from '../../../src/contract.ts';
import type { FoundSubject } from '../../../src/kernel/registry.ts';
import { footprint, type Sizes, setUp } from '../../../src/kernel/set-up.ts';
import { ATOMICS_WORDS } from './atomics.ts';
import { VALUE_WORDS, WALK_LINES } from './own-words.ts';

export interface MicroRow {
  readonly group: string;
  readonly operation: string;
  readonly backends: readonly Backend[];
  /** The file with the loop, and the name of the exported loop function. */
  readonly entry: string;
  readonly role: string;
  readonly subject: FoundSubject | null;
  /** Items pushed before they are popped, or lines per walk. */
  readonly burst: number;
  readonly sizeWords: number;
  init(words: Words): void;
}

/** A loop over one kind of subject. */
interface KindLoop {
  readonly group: string;
  readonly role: string;
  readonly bursts: readonly number[];
  readonly operation: (burst: number) => string;
}

const CAPACITY_SLOTS = 1024;
const SIZES: Sizes = {
  threads: 1,
  capacitySlots: CAPACITY_SLOTS,
  capacityBytes: 65_536,
  consumers: 1,
  valueWords: VALUE_WORDS,
  count: 1,
  lines: WALK_LINES,
};
const BURST_ITEMS = 64;
const BOTH: readonly Backend[] = ['js', 'wasm'];

const ATOMIC_LOOPS: readonly (readonly [operation: string, role: string])[] = [
  ['empty loop', 'emptyLoop'],
  ['plain load', 'plainLoad'],
  ['plain store', 'plainStore'],
  ['load', 'atomicLoad'],
  ['store', 'atomicStore'],
  ['add', 'atomicAdd'],
  ['sub', 'atomicSub'],
  ['and', 'atomicAnd'],
  ['or', 'atomicOr'],
  ['xor', 'atomicXor'],
  ['exchange', 'atomicExchange'],
  ['compareExchange, successful', 'atomicCompareExchange'],
  ['compareExchange, failed', 'failedCompareExchange'],
  ['pause (WebAssembly: a bounded delay)', 'spinPause'],
  ['notify, no waiters', 'notifyNobody'],
  ['wait, value differs', 'waitNotEqual'],
];

/** A handle beside the functions that it calls. */
const HANDLE_LOOPS: readonly (readonly [operation: string, role: string])[] = [
  ['functions', 'oneByFunctions'],
  ['handle', 'oneByHandle'],
  ['functions, batches of 64', 'batchByFunctions'],
  ['handle, batches of 64', 'batchByHandle'],
];

const KIND_LOOPS: Readonly<Record<Kind, KindLoop>> = {
  ring: {
    group: 'Rings: push and pop one item',
    role: 'pushAndPop',
    bursts: [1, BURST_ITEMS],
    operation: oneOrMany,
  },
  'record-ring': {
    group: 'Record rings: write and read 16 bytes',
    role: 'writeAndRead',
    bursts: [1, BURST_ITEMS],
    operation: oneOrMany,
  },
  lock: { group: 'Locks: uncontended lock and unlock', role: 'lockAndUnlock', bursts: [1], operation: () => '' },
  counter: { group: 'Counters: uncontended addition', role: 'addOne', bursts: [1], operation: () => '' },
  rwlock: {
    group: 'Reader-writer locks: uncontended read lock and unlock',
    role: 'readLockAndUnlock',
    bursts: [1],
    operation: () => '',
  },
  register: { group: `Registers: read ${VALUE_WORDS} words`, role: 'readValue', bursts: [1], operation: () => '' },
  barrier: { group: 'Barriers: a single thread', role: 'passAlone', bursts: [1], operation: () => '' },
  eventcount: { group: 'Eventcounts: advance without waiters', role: 'advanceAlone', bursts: [1], operation: () => '' },
  semaphore: {
    group: 'Semaphores: uncontended acquire and release',
    role: 'acquireAndRelease',
    bursts: [1],
    operation: () => '',
  },
  condition: { group: 'Conditions: notify without waiters', role: 'notifyNobody', bursts: [1], operation: () => '' },
  latch: { group: 'Latches: pass an open latch', role: 'passOpen', bursts: [1], operation: () => '' },
  once: { group: 'Once: already done', role: 'askAgain', bursts: [1], operation: () => '' },
  stack: {
    group: 'Stacks: push and pop one item',
    role: 'pushAndPop',
    bursts: [1, BURST_ITEMS],
    operation: oneOrMany,
  },
  deque: {
    group: 'Deques: push and pop one item as the owner',
    role: 'pushAndPop',
    bursts: [1, BURST_ITEMS],
    operation: oneOrMany,
  },
  map: { group: 'Maps: look up a present key', role: 'getValue', bursts: [1], operation: () => '' },
  delegation: { group: 'Delegation: uncontended addition', role: 'addOne', bursts: [1], operation: () => '' },
  dispatch: {
    group: `Dispatch: a unit of a job of ${BURST_ITEMS}, single thread`,
    role: 'takeJobs',
    bursts: [BURST_ITEMS],
    operation: () => '',
  },
  signal: { group: 'Signals: pass a turn, single thread', role: 'passTurns', bursts: [1], operation: () => '' },
  operation: { group: 'Operations: one word, single thread', role: 'applyAgain', bursts: [1], operation: () => '' },
  walk: {
    group: `Walks: one of ${WALK_LINES} lines in the L1 cache`,
    role: 'walkAround',
    bursts: [BURST_ITEMS],
    operation: () => '',
  },
  call: { group: 'Calls: one of several nested calls', role: 'callAgain', bursts: [BURST_ITEMS], operation: () => '' },
  litmus: {
    group: 'Litmus tests: the first thread’s accesses, single thread',
    role: 'accessAlone',
    bursts: [1],
    operation: () => '',
  },
};

function oneOrMany(burst: number): string {
  return burst === 1 ? 'one at a time' : `in bursts of ${burst}`;
}

/** Every atomic operation, handles, then every subject, in the order of the registry. */
export function microRows(subjects: readonly FoundSubject[]): MicroRow[] {
  const file = (name: string) => join(import.meta.dirname, `${name}.ts`);
  const alone = { subject: null, burst: 1, sizeWords: ATOMICS_WORDS, init: () => {} };
  const atomics = ATOMIC_LOOPS.map(([operation, role]) => {
    const group = 'Atomics and plain accesses, single thread';
    return { ...alone, group, operation, backends: BOTH, entry: file('atomics'), role };
  });
  const handles = HANDLE_LOOPS.map(([operation, role]): MicroRow => {
    return {
      ...alone,
      group: 'Handles: push and pop one item of spsc-cached',
      operation,
      backends: ['js'],
      entry: file('handles'),
      role,
    };
  });
  const kinds = Object.keys(KIND_LOOPS) as Kind[];
  const perSubject = kinds.flatMap((kind) =>
    subjects
      .filter(({ spec }) => spec.kind === kind)
      .flatMap((subject) => {
        const { group, role, bursts, operation } = KIND_LOOPS[kind];
        return bursts
          .filter((burst) => holds(subject.spec, burst))
          .map((burst) => ({
            group,
            operation: [subject.spec.name, operation(burst)].filter((part) => part !== '').join(', '),
            backends: subject.spec.backends ?? BOTH,
            entry: file(kind),
            role,
            subject,
            burst,
            sizeWords: footprint(subject.spec, SIZES),
            init: (words: Words) => setUp(subject.spec, words, SIZES),
          }));
      }),
  );
  return [...atomics, ...handles, ...perSubject];
}

/** An overwriting ring holds only one item. */
function holds(spec: AnySubject, burst: number): boolean {
  if (needsServer(spec)) return false;
  return burst === 1 || spec.kind !== 'ring' || spec.overflow === 'reject';
}

/** Without a server, or an event loop, a single thread would wait forever for its answer. */
export function needsServer(spec: AnySubject): boolean {
  if (spec.kind === 'call') return spec.callNested === undefined;
  return spec.kind === 'delegation' && spec.runs === 'server';
}

/** The capacity passed to a peer's `connect`. */
export const PEER_CAPACITY_SLOTS = CAPACITY_SLOTS;
