/** The module through which `lab`, `explore` and `stress` use a user's own object: docs/guide/own-code.md. */

export const GUIDE = 'docs/guide/own-code.md';

/** What `create` is asked for. Each kind needs only some of it. */
export interface CreateOptions {
  /** How many threads will open the object. */
  readonly threads: number;
  /** Of a queue, in items: a power of two, at least 2. */
  readonly capacity: number;
  /** Of a semaphore. */
  readonly permits: number;
}

export interface OpenOptions extends CreateOptions {
  /** From 0 to `threads - 1`. A queue's producers come first. */
  readonly thread: number;
  /** Only for a queue. */
  readonly role?: 'producer' | 'consumer';
}

/** Each method may return a promise. If `lock` or `acquire` returns an object or a function, its counterpart gets it. */
export interface Methods {
  lock(): unknown;
  tryLock(): unknown;
  unlock(guard?: unknown): unknown;
  acquire(): unknown;
  tryAcquire(): unknown;
  release(guard?: unknown): unknown;
  /** Each takes or returns several permits at once. */
  acquireMany(permits: number): unknown;
  releaseMany(permits: number, guard?: unknown): unknown;
  readLock(): unknown;
  tryReadLock(): unknown;
  readUnlock(guard?: unknown): unknown;
  writeLock(): unknown;
  tryWriteLock(): unknown;
  writeUnlock(guard?: unknown): unknown;
  /** Of a barrier, or of a condition variable, which releases its lock meanwhile. */
  wait(guard?: unknown): unknown;
  notifyOne(): unknown;
  notifyAll(): unknown;
  /** Of a counter, which starts at 0. */
  add(amount: number): unknown;
  read(): unknown;
  /** Waits while the queue is full, or returns `false` or 0. */
  push(item: number): unknown;
  tryPush(item: number): unknown;
  /** Waits while the queue is empty, or returns `undefined` or `null`. */
  pop(): unknown;
  tryPop(): unknown;
  /** Each moves as many items as it can, in order, and returns their number. */
  pushMany(items: Int32Array): unknown;
  popMany(into: Int32Array): unknown;
  /** Publishes items that the producer holds back. */
  flush(): unknown;
}

export type MethodName = keyof Methods;

/** For each kind, the methods of which it needs one in each group, and those that are used if present. */
export const KIND_METHODS = {
  lock: { required: [['lock'], ['unlock']], optional: ['tryLock'] },
  semaphore: { required: [['acquire'], ['release']], optional: ['tryAcquire', 'acquireMany', 'releaseMany'] },
  barrier: { required: [['wait']], optional: [] },
  queue: {
    required: [
      ['push', 'tryPush'],
      ['pop', 'tryPop'],
    ],
    optional: ['pushMany', 'popMany', 'flush'],
  },
  rwlock: {
    required: [['readLock'], ['readUnlock'], ['writeLock'], ['writeUnlock']],
    optional: ['tryReadLock', 'tryWriteLock'],
  },
  condition: { required: [['lock'], ['unlock'], ['wait'], ['notifyOne', 'notifyAll']], optional: [] },
  counter: { required: [['add'], ['read']], optional: [] },
} as const satisfies Record<string, { required: readonly MethodName[][]; optional: readonly MethodName[] }>;

export type AdapterKind = keyof typeof KIND_METHODS;

/** The kinds that a lab can benchmark. */
export type MeasuredKind = Exclude<AdapterKind, 'condition'>;

/** Uses that a correct object need not support. An adapter sets a key to `false` to skip its programs. */
export const OPT_OUTS = {
  lateOpen: { use: 'a late open()', reason: 'all threads must open the object before any uses it' },
  overlappingCalls: {
    use: 'overlapping calls in one thread',
    reason: 'the object is reentrant, or a thread must await each call before the next',
  },
  slowThreads: {
    use: 'threads that are slower than a timeout',
    reason: 'the object relies on timing, as a lease does',
  },
} as const;

export type OptOut = keyof typeof OPT_OUTS;
export const OPT_OUT_KEYS = Object.keys(OPT_OUTS) as OptOut[];

/** The default export of such a module, or its named exports. */
export interface Adapter<Shared = unknown> extends Readonly<Partial<Record<OptOut, boolean>>> {
  readonly kind: AdapterKind;
  /** Of a queue. Default: 1. */
  readonly producers?: 1 | 'many';
  readonly consumers?: 1 | 'many';
  /** `false`: the object keeps its state outside any SharedArrayBuffer, as `navigator.locks` does. */
  readonly sharedMemory?: boolean;
  /** Runs once. Each thread gets a structured clone of the result. */
  create(options: CreateOptions): Shared;
  /** Runs in each thread. */
  open(shared: Shared, options: OpenOptions): Partial<Methods>;
}

/** What an adapter turned out to be. */
export interface Shape<Kind = AdapterKind> {
  readonly kind: Kind;
  readonly methods: readonly MethodName[];
  readonly producers: 1 | 'many';
  readonly consumers: 1 | 'many';
  readonly optOuts?: readonly OptOut[];
  /** Why threads cannot share what `create` returns, if they cannot. */
  readonly notShared?: string;
}

/** The default export, or else the named ones. A bundler or CommonJS may have wrapped the default export once more. */
export function adapterIn(exports: unknown): Adapter {
  const inner = (exports as { default?: unknown }).default;
  if (typeof inner !== 'object' || inner === null) return exports as Adapter;
  const isOuter = 'create' in (exports as object) || 'open' in (exports as object);
  if (!isOuter) return adapterIn(inner);
  // Node.js detects only some of the names in `module.exports = { … }`, which is also the default export.
  const hasAllNames = Object.entries(exports as object).every(
    ([name, value]) => value === inner || value === Reflect.get(inner, name),
  );
  return inner === exports || !hasAllNames ? (exports as Adapter) : adapterIn(inner);
}

/** What to pass to `unlock` or `release`. A number or `true` might be taken for a count of permits. */
export function guardOf(result: unknown): unknown {
  return typeof result === 'object' || typeof result === 'function' ? result : undefined;
}

/** Whether the queue was full, by the result of one of its methods. */
export function wasFull(method: 'push' | 'tryPush', result: unknown): boolean {
  return method === 'tryPush' ? !result : result === false || result === 0;
}

/** A sentence, unless the result of `pushMany` or `popMany` is a possible number of items. */
export function wrongCount(method: string, result: unknown, length: number): string | undefined {
  if (Number.isInteger(result) && (result as number) >= 0 && (result as number) <= length) return undefined;
  return `Expected ${method}() to return a number of items from 0 to ${length}, found ${String(result)}.`;
}

/** The methods that transfer an item: those that may wait, if the queue has them. */
export function queueMethods({ methods }: Pick<Shape, 'methods'>): ['push' | 'tryPush', 'pop' | 'tryPop'] {
  return [methods.includes('push') ? 'push' : 'tryPush', methods.includes('pop') ? 'pop' : 'tryPop'];
}
