/**
 * Lets the garbage collector free the shared memory of dropped objects. Two things would keep it from doing so:
 *
 * - V8 ignores shared memory when it schedules a collection, so a thread with a small heap would keep gigabytes of it.
 * - A WeakRef keeps its target alive until the end of the current job (ECMA-262, ClearKeptObjects). A worker of Piscina
 *   reaches none while tasks keep arriving, nor does one that blocks in a loop.
 *
 * Both remedies cost the program something, so they follow the memory that is really in use: pages that an object has never
 * touched do not count.
 */
import { scheduler } from 'node:timers/promises';
import { type Context, createContext, Script } from 'node:vm';

/** About what the smallest object takes, with its handle. */
const MIN_OBJECT_BYTES = 2 ** 13;
/** Reading the resident set size is a system call. */
const MIN_REPORT_BYTES = 2 ** 20;
const MAX_BALLAST_BYTES = 2 ** 24;
/** V8 starts a collection when ordinary buffers have grown by this much. */
const COLLECTION_BYTES = 2 ** 26;
/** What one job may keep alive before the objects of its WeakRefs are released. */
const MAX_KEPT_BYTES = 2 ** 26;

const ballast = new WeakMap<object, ArrayBuffer>();
/** The sizes of the objects since the last report, and the resident set size at that time. */
let unreportedBytes = 0;
let residentBytes = 0;
/** What was reported since the thread last returned to its event loop. */
let keptBytes = 0;

/** Call it for each new handle, with the size of its shared memory. */
export function addMemoryPressure(owner: object, sizeBytes: number): void {
  unreportedBytes += Math.max(sizeBytes, MIN_OBJECT_BYTES);
  if (unreportedBytes >= MIN_REPORT_BYTES) report(owner);
  if (keptBytes >= MAX_KEPT_BYTES) clearKeptObjects();
}

function report(owner: object): void {
  const before = residentBytes;
  residentBytes = process.memoryUsage.rss();
  const grownBytes = Math.min(residentBytes - before, unreportedBytes);
  unreportedBytes = 0;
  if (grownBytes <= 0) return;
  addBallast(owner, Math.min(grownBytes, MAX_BALLAST_BYTES));
  if (keptBytes === 0)
    void scheduler.yield().then(() => {
      keptBytes = 0;
    });
  keptBytes += grownBytes;
}

let uncountedBytes = 0;

/** For shared memory that is known to be new and in use, so that the resident set size need not confirm it. */
export function countSharedMemory(owner: object, sizeBytes: number): void {
  uncountedBytes += sizeBytes;
  if (uncountedBytes < MIN_REPORT_BYTES) return;
  addBallast(owner, Math.min(uncountedBytes, COLLECTION_BYTES));
  uncountedBytes = 0;
}

/** V8 counts an ordinary buffer. It is resizable, so it gets fresh pages rather than malloc's, and these are never touched. */
function addBallast(owner: object, bytes: number): void {
  ballast.set(owner, new ArrayBuffer(bytes, { maxByteLength: bytes }));
}

let checkpoint: { readonly script: Script; readonly context: Context } | undefined;

/**
 * An empty script in a context with a microtask queue of its own ends with a checkpoint, and runs none of the program's
 * microtasks. It takes about 3 µs. It also releases the targets of the program's own WeakRefs, hence MAX_KEPT_BYTES.
 */
function clearKeptObjects(): void {
  checkpoint ??= { script: new Script(''), context: createContext({}, { microtaskMode: 'afterEvaluate' }) };
  checkpoint.script.runInContext(checkpoint.context);
}
