/** What a pool and one of its threads say to each other through their link (pool-link.ts). */

import { types } from 'node:util';
import type { MessagePort } from 'node:worker_threads';
import type { i32, Words } from '../../contract.ts';
import type { ErrorCode } from '../memory/errors.ts';
import type { EndLink } from '../threads/end-link.ts';
import { perThread } from '../threads/host.ts';
import type { Pinning } from '../threads/pinning.ts';
import type { Notes, Packed } from '../values/notes.ts';
import type { PortableArray } from './pool-arrays.ts';
import { pack } from './pool-errors.ts';
import type { LinkEnd } from './pool-link.ts';
import type { Encoding, Parcel } from './pool-values.ts';

/** What a thread is started with. */
export interface Seat {
  readonly pin: Pinning | undefined;
  readonly index: number;
  /** The user's, which takes the place of this object before the thread loads a module. */
  readonly workerData: unknown;
  readonly notes: Notes | undefined;
  readonly link: LinkEnd;
  /** Of the link. `parentPort` is left to the user's module. */
  readonly port: MessagePort;
  /** What the thread tells the pool apart from its replies. */
  readonly status: Words;
  readonly end: EndLink;
}

/** The words of the status. The first is the index of the item of a map that the thread is running + 1; 0: none. */
export const ITEM = 0;
/** 1 while it writes results to a shared `into`. */
export const IS_WRITING = 1;
export const STATUS_WORDS = 2;

/** An exported function. */
export interface Target extends Encoding {
  /** Unique in its pool. */
  readonly id: i32;
  /** The URL of its module. */
  readonly module: string;
  readonly name: string;
}

/** The header of a request is its kind, plus the id of a target above these bits. */
export const KIND_BITS = 2;
/** The value is the argument. */
export const CALL = 0;
/** The value is a `Chunk`, and the result is `Results`. */
export const CHUNK = 1;
/** The value is a `Target`, which later requests name by its id. */
export const DEFINE = 2;

/** The headers of replies. This one answers a request that was withdrawn or has no result. */
export const PASSED = 0;
export const RETURNED = 1;
/** The value is a `Failure`. */
export const FAILED = 2;

/** Work for one thread, as the pool sees it. */
export interface Task {
  readonly kind: typeof CALL | typeof CHUNK;
  readonly target: Target;
  /** Whether nobody waits for its result any more. */
  readonly isOver: boolean;
  /** Whether it can be withdrawn and sent to another thread. If not, it is sent only to an idle thread. */
  readonly isMovable: boolean;
  /** The same for chunks of one map that have a fixed length: how long the last ones took predicts the next. */
  readonly series?: number | undefined;
  /** Its thread has ended before starting it. Returns whether it got a parked argument back, and so can be sent again. */
  recover?(takePort: () => MessagePort | undefined): boolean;
  parcel(): Parcel;
  receive(header: i32, value: unknown): void;
  /** Its parcel could not be cloned. */
  failToSend(cause: unknown): void;
  /** Its thread has ended or could not start. `what` says what was going on, if that is known. */
  fail(code: ErrorCode, cause: unknown, what?: string): void;
  reject(reason: unknown): void;
}

/** Consecutive items of one map. */
export interface Chunk {
  /** One word, set by the pool when the map settles and by a thread whose item fails: no further item may start. */
  readonly stop: Words;
  /** The index of the first item. */
  readonly first: number;
  readonly items: unknown[] | PortableArray;
  /** Takes the results, if the map has `into`. It may cover the same elements as `items`. */
  readonly into: PortableArray | undefined;
  /** The chunk's part of the shared memory that was allocated for this map. */
  readonly newBytes: number;
}

/** The ordinary buffers of a chunk's typed arrays. They move to the thread and back, so that it keeps none when it is idle. */
export function unsharedBuffersOf({ items, into }: Chunk): ArrayBuffer[] {
  const buffers = new Set([Array.isArray(items) ? undefined : items.buffer, into?.buffer]);
  return [...buffers].filter(types.isArrayBuffer);
}

export interface Results {
  /** Fewer than the chunk's items if the map was stopped. */
  readonly count: number;
  /** Undefined if the map has `into`. */
  readonly results: unknown[] | undefined;
  /** That of the chunk, unless it is shared. */
  readonly into: PortableArray | undefined;
  readonly elapsedMs: number;
}

export interface Failure {
  /** What failed in a map: `item 17`, or a module's URL. Absent: the task as a whole. */
  readonly what: string | undefined;
  readonly cause: Packed;
}

/** The reply in place of a request or a reply that could not be deserialized. */
export function unreadable(error: unknown): Failure {
  return { what: undefined, cause: pack(error) };
}

/** The URLs of the modules that this thread has loaded as the tasks of a pool, or is loading. */
export const taskModules = /* @__PURE__ */ perThread('task-modules', () => new Set<string>());
