import type {
  BarrierSpec,
  ConditionSpec,
  CounterSpec,
  DelegationSpec,
  DequeSpec,
  DispatchSpec,
  EventcountSpec,
  i32,
  LatchSpec,
  LockSpec,
  MapSpec,
  OnceSpec,
  RecordRingSpec,
  RegisterSpec,
  RingSpec,
  RwLockSpec,
  SemaphoreSpec,
  StackSpec,
  SubjectSpec,
  Words,
} from './contract.ts';
import { allocateWords, allocationError } from './library/memory/blocks.ts';
import { rangeError } from './library/memory/errors.ts';
import { WASM_PAGE_BYTES } from './library/memory/memories.ts';
import type { Memory } from './library/memory/shared-memory.ts';
import { requireWhole } from './library/memory/whole-number.ts';

/** Two cache lines. Regions start and end on this boundary, so that neighbours share no line. */
const LINE_BYTES = 128;
/** Page-aligned regions start at different lines within the page: the same line of every page maps to one cache set. */
const STAGGER = 8;

/**
 * One block of shared memory, divided into regions of words that share no cache line.
 *
 * A shared WebAssembly.Memory serves both backends. It is page-aligned (a plain SharedArrayBuffer starts 16 bytes into
 * a page, or inside the heap) and lazily backed: a page is placed on the NUMA node of the thread that first touches it.
 */
export class Arena {
  readonly memory: Memory;
  /** Byte offsets of the regions, in the order given. */
  readonly offsets: readonly number[];

  /**
   * @param sizesWords - length of each region in words.
   * @param pageBytes - the OS page size: regions then share no page, so that each is placed on its first user's NUMA
   *   node. If absent, regions share no cache line.
   * @throws RangeError if the memory cannot be allocated: it exceeds 4 GiB or what the OS grants.
   */
  constructor(sizesWords: readonly number[], pageBytes?: number) {
    const offsets: number[] = [];
    let end = WASM_PAGE_BYTES; // the first page stays empty, so that address 0 is never a valid region
    for (const [i, sizeWords] of sizesWords.entries()) {
      const from = pageBytes === undefined ? end : roundUp(end, pageBytes) + (i % STAGGER) * 2 * LINE_BYTES;
      offsets.push(from);
      end = from + roundUp(sizeWords * 4, LINE_BYTES) + LINE_BYTES;
    }
    this.memory = allocateMemory(Math.ceil(end / WASM_PAGE_BYTES));
    this.offsets = offsets;
  }

  /** A view of `sizeWords` words that starts at a region's offset. */
  words(offset: number, sizeWords: number): Words {
    return new Int32Array(this.memory.buffer, offset, sizeWords);
  }
}

function allocateMemory(pages: number): Memory {
  try {
    return new WebAssembly.Memory({ initial: pages, maximum: pages, shared: true });
  } catch (cause) {
    throw allocationError(pages * WASM_PAGE_BYTES, cause);
  }
}

function roundUp(bytes: number, to: number): number {
  return Math.ceil(bytes / to) * to;
}

/**
 * Allocate and initialize the shared words of one ring, ready to be posted to workers.
 *
 * @param capacity - a power of two: items of a ring (2 to 2²⁸) or bytes of a record ring (64 to 2³⁰).
 * @param consumers - number of consumers, from 1 to 65536; used only by rings that deliver every item to all of them.
 * @param spareWords - words to leave free after the ring, from the next 128-byte boundary on.
 * @throws RangeError if an argument is out of range or the memory cannot be allocated.
 * @example const words = createRing(spscCached, 1024); // then worker.postMessage(words)
 */
export function createRing(
  spec: RingSpec | RecordRingSpec,
  capacity: i32,
  consumers: i32 = 1,
  spareWords: i32 = 0,
): Words {
  const [least, most] = spec.kind === 'ring' ? [2, spec.mostSlots ?? 2 ** 28] : [64, 2 ** 30];
  requirePowerOfTwo('capacity', capacity, least, most);
  requireWhole('consumers', consumers, 1, MOST_THREADS, 'pass the number of consumers');
  requireWhole('spareWords', spareWords, 0, 2 ** 28);
  const sizeWords = spec.kind === 'ring' ? spec.sizeWords(capacity, consumers) : spec.sizeWords(capacity);
  const words = allocateWords(sizeWords, spareWords);
  if (spec.kind === 'ring') spec.init(words, capacity, consumers);
  else spec.init(words, capacity);
  return withTunables(spec, words);
}

/** Sanity limit: a larger number of threads is a mistake. */
const MOST_THREADS = 65_536;

type ForThreads = LockSpec | RwLockSpec | CounterSpec | BarrierSpec | EventcountSpec | DelegationSpec | DispatchSpec;
type ForItems = StackSpec | DequeSpec | MapSpec;
type ForCount = SemaphoreSpec | LatchSpec;
type ForNothing = ConditionSpec | OnceSpec;
type Shareable = ForThreads | RegisterSpec | ForItems | ForCount | ForNothing;

type Check = (size: number) => void;

const threads: Check = (size) =>
  requireWhole('threads', size, 1, MOST_THREADS, 'pass the number of threads that will use it');

/** Checks of each kind's sizes, in the order of its `sizeWords`. */
const CHECKS: Readonly<Record<Shareable['kind'], readonly Check[]>> = {
  lock: [threads],
  rwlock: [threads],
  counter: [threads],
  barrier: [threads],
  eventcount: [threads],
  delegation: [threads],
  dispatch: [threads],
  register: [threads, (size) => requireWhole('valueWords', size, 1, 1024)],
  stack: [(size) => requireWhole('capacity', size, 1, 2 ** 16 - 2), threads],
  deque: [(size) => requirePowerOfTwo('capacity', size, 2, 2 ** 28), threads],
  map: [(size) => requirePowerOfTwo('capacity', size, 2, 2 ** 26), threads],
  semaphore: [(size) => requireWhole('permits', size, 0, 2 ** 30)],
  latch: [(size) => requireWhole('count', size, 0, 2 ** 30)],
  condition: [],
  once: [],
};

/**
 * Allocate and initialize the shared words of any structure other than a ring, ready to be posted to workers.
 *
 * @param sizes - the arguments of the kind's `sizeWords`: the number of threads (each passes its own number, from 0, as
 *   `self`); for a register also the words of its value; for a stack, a deque or a map the capacity, then the threads;
 *   for a semaphore its permits; for a latch its count.
 * @throws RangeError if an argument is out of range or the memory cannot be allocated.
 * @example const words = createShared(futex, 4); // then worker.postMessage({ words, self })
 */
export function createShared(spec: ForThreads, threads: i32): Words;
/** Allocate and initialize a register for values of `valueWords` words, ready to be posted to workers. */
export function createShared(spec: RegisterSpec, threads: i32, valueWords: i32): Words;
/** Allocate and initialize a stack, deque or map for `capacity` items, ready to be posted to workers. */
export function createShared(spec: ForItems, capacity: i32, threads: i32): Words;
/** Allocate and initialize a semaphore with `count` permits, or a latch that opens after `count` calls, ready to be posted to workers. */
export function createShared(spec: ForCount, count: i32): Words;
/** Allocate and initialize a condition variable or a one-time initialization, ready to be posted to workers. */
export function createShared(spec: ForNothing): Words;
export function createShared(spec: Shareable, ...sizes: i32[]): Words {
  return createWithSpare(spec, sizes, 0);
}

/** As `createShared`, and leaves `spareWords` free behind the structure, from the next 128-byte boundary on. */
export function createWithSpare(spec: Shareable, sizes: readonly i32[], spareWords: i32): Words {
  const checks = CHECKS[spec.kind];
  for (const [nth, check] of checks.entries()) check(sizes[nth]);
  const { sizeWords, init } = spec as {
    sizeWords(...sizes: i32[]): i32;
    init?(words: Words, ...sizes: i32[]): void;
  };
  const words = allocateWords(sizeWords(...sizes), spareWords);
  init?.(words, ...sizes);
  return withTunables(spec, words);
}

function withTunables({ tunables = {} }: SubjectSpec, words: Words): Words {
  for (const tunable of Object.values(tunables)) words[tunable.word] = tunable.default; // plain: not shared yet
  return words;
}

/** @throws RangeError if `value` is not a power of two in [least, most]. */
export function requirePowerOfTwo(name: string, value: number, least: number, most: number): void {
  if (Number.isInteger(value) && value >= least && value <= most && (value & (value - 1)) === 0) return;
  const near = 2 ** Math.round(Math.log2(Math.min(Math.max(value || least, least), most)));
  throw rangeError(
    `Expected a ${name} that is a power of two from ${least} to ${most}, found ${value}: use ${near}, for example.`,
  );
}
