/**
 * The workers to which the main thread has sent an object. One that has not opened it yet may still end a wait at it, and
 * one that has never received it cannot.
 *
 * Structured cloning calls an object's getters, so a handle notices when it is copied. If that happens during `new Worker`
 * or `worker.postMessage`, the recipient is known. Any other copy, such as one for a MessagePort, may reach every worker.
 */
import { isMainThread, type Worker } from 'node:worker_threads';
import { intercept } from './intercept.ts';
import { hasWorkers, isRunning, observeWorkers } from './threads.ts';

/** The objects that were copied since the last call that sends to a worker, in the current synchronous run. */
const copied = new Set<Recipients>();

export class Recipients {
  #workers: number[] = [];
  #untrackedCopies = 0;

  constructor() {
    if (isMainThread) observeWorkers(trackCopiesTo); // not at the import: without an object there is nothing to track
  }

  /** Whether the object may have gone to a worker that has not ended. */
  get isAnyRunning(): boolean {
    return this.#untrackedCopies > 0 || this.#workers.some(isRunning);
  }

  /** The ids of the known recipients that have not ended. */
  get running(): number[] {
    return this.#workers.filter(isRunning);
  }

  /** Whether a running thread may have a copy that was not tracked. */
  get mayBeAnywhere(): boolean {
    return this.#untrackedCopies > 0 && (!isMainThread || hasWorkers());
  }

  /** The object has come from another thread, or is on its way to one. */
  addUntracked(): void {
    this.#untrackedCopies++;
  }

  noteCopy(): void {
    this.addUntracked();
    if (!isMainThread) return;
    if (copied.size === 0) void Promise.resolve().then(() => copied.clear());
    copied.add(this);
  }

  /** The last copy went to this worker. */
  track(worker: number): void {
    this.#untrackedCopies--;
    if (!this.#workers.includes(worker)) this.#workers = [...this.running, worker];
  }
}

/** Of `new Worker`, only the end can be observed. */
function trackCopiesTo(worker: Worker): void {
  const id = worker.threadId;
  assignCopies(id);
  intercept(worker, 'postMessage', (post) => {
    copied.clear();
    const result = post();
    assignCopies(id);
    return result;
  });
}

function assignCopies(worker: number): void {
  for (const recipients of copied) recipients.track(worker);
  copied.clear();
}
