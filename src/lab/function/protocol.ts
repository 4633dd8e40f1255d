/** What the lab and the process that runs the user's function tell each other. */
import type { Reason } from '../../io/reason.ts';

/** A way to map the items. `copy` computes nothing: it clones the items and their results. */
export type Method = 'loop' | 'promise-all' | 'pool' | 'piscina' | 'copy';

export interface Variant {
  readonly method: Method;
  readonly threads: number;
  /** Items per message; 0: the method's own choice. */
  readonly chunk: number;
  /** Absent: the time of an item. `stall`: the longest time for which one pass blocks the event loop. */
  readonly quantity?: 'start-up' | 'stall' | undefined;
}

/** The methods of other libraries, which are measured only for comparison. */
export const PEERS: readonly string[] = ['piscina'] satisfies Method[];

export function hasThreads(method: string): boolean {
  return method === 'pool' || method === 'piscina';
}

/** Whether each trial is one pass on fresh threads, because further passes would measure only a cache's hits. */
export function isCold({ method }: Variant, { cache }: Probe): boolean {
  return cache !== null && method !== 'copy';
}

export interface ProbeOptions {
  readonly url: string;
  /** `null`: the default export, or else the only function. */
  readonly exportName: string | null;
  /** The most threads that will share the items. */
  readonly threads: number;
  /** How long a pass over the items should take. A longer list is sampled. */
  readonly passMs: number;
  readonly budgetMs: number;
}

/** The typical times of the first call for an item, and of a repeated one. */
export interface Cache {
  readonly firstMs: number;
  readonly repeatedMs: number;
}

/** The largest part of what threads must copy. */
export interface Payload {
  readonly side: 'items' | 'results';
  readonly content: 'buffers' | 'strings' | 'objects' | 'primitives';
}

/** What calling the function in a loop has shown. */
export interface Probe {
  readonly exportName: string;
  /** Whether it is a property of `module.exports` that an import by name does not find. */
  readonly isProperty: boolean;
  /** Of the module's source with its local imports, the export and the number of items. */
  readonly hash: string;
  readonly items: number;
  /** How many of the items a pass has. */
  readonly measuredItems: number;
  readonly loadMs: number;
  readonly passMs: number;
  readonly copyMs: number;
  readonly isAsync: boolean;
  /** The items are a typed array and the results numbers, which every method then stores in a Float64Array. */
  readonly isNumeric: boolean;
  readonly isDeterministic: boolean;
  /** It is not deterministic, but fresh instances of the module return the same results. */
  readonly dependsOnEarlierCalls: boolean;
  readonly mutatesItems: boolean;
  readonly returnsNothing: boolean;
  /** The items contain shared memory, so the threads' writes to it reach the caller. */
  readonly sharesMemory: boolean;
  /** `null`: a repeated call takes as long as the first. */
  readonly cache: Cache | null;
  /** How many copies of the sample Promise.all maps at once, how long that takes, and what it threw. `null`: only the sample. */
  readonly overlap: { readonly copies: number; readonly passMs: number; readonly error: Reason | null } | null;
  readonly payload: Payload;
  /** The class of an item, and of a result, that structured cloning does not preserve. */
  readonly alteredItem: string | null;
  readonly alteredResult: string | null;
}

/** A result that differs from that of the loop. */
export interface Mismatch {
  readonly item: number;
  readonly expected: string;
  readonly found: string;
  /** Whether a loop in reverse order has other results too. */
  readonly dependsOnOrder: boolean;
}

export interface Timing {
  /** Items; 1 for a start-up or a stall. */
  readonly ops: number;
  readonly durationNs: number;
  /** How many results of the last pass differ from those of the loop, and the first of them. */
  readonly wrong: number;
  readonly mismatch?: Mismatch;
}

export type Request =
  | { readonly type: 'probe'; readonly options: ProbeOptions }
  | { readonly type: 'trial'; readonly variant: Variant; readonly durationMs: number }
  | { readonly type: 'release'; readonly variant: Variant };

export type Reply = { readonly value: unknown } | { readonly error: Reason; readonly isLoadError: boolean };

/** The file descriptor on which the process says, in one sentence, why it ends. */
export const LAST_WORDS_FD = 4;

/** New threads map the items until so long after their start, without being timed: until V8 has compiled their code, a pool is a fifth slower. */
export const THREAD_WARMUP_MS = 400;

/** Unless a chunk size is given, Piscina gets so many tasks for each thread: enough to balance uneven items. */
const TASKS_PER_THREAD = 4;

export function piscinaChunk({ threads, chunk }: Variant, items: number): number {
  return chunk || Math.ceil(items / (TASKS_PER_THREAD * threads));
}

/** A thread finds its next task already posted. It must not block between two tasks while one awaits something. */
export function piscinaOptions(threads: number, isAsync: boolean) {
  const options = { minThreads: threads, maxThreads: threads, concurrentTasksPerWorker: 2, recordTiming: false };
  return { ...options, ...(isAsync && { atomics: 'disabled' as const }) };
}
