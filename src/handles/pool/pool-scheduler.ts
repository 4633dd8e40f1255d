/**
 * Assigns the tasks of a pool to its threads: calls, and the chunks of maps.
 *
 * Every event (work arrives or settles, a thread replies or exits, the pool is closed or dropped) changes the state and
 * then calls `#update`, which derives all that must happen from the state alone. The two timers are timeouts for
 * abandoned tasks: no result waits for one.
 */
import { AsyncResource } from 'node:async_hooks';
import { availableParallelism } from 'node:os';
import { type Entry, Queue } from '../waiting/queue.ts';
import { isTurnDue, takeTurn } from '../waiting/turns.ts';
import { Broadcast, Part, type PinnedCall, Replay } from './pool-broadcast.ts';
import { Call, type CallListener } from './pool-call.ts';
import { Job } from './pool-job.ts';
import type { Target, Task } from './pool-messages.ts';
import { PoolThread } from './pool-thread.ts';
import { type Parcel, Posted } from './pool-values.ts';
import { createEvent, POOL_SPIN_MS, Waiter } from './pool-waiter.ts';

/** A pool may have this many times its `threads`, so that it can replace those that run abandoned tasks. */
const MAX_THREADS_FACTOR = 2;
/** Work is rejected once all of these have run abandoned tasks for so long. */
const STALL_TIMEOUT_MS = 3000;

/** Threads start in this context. In that of a map, they would keep its AsyncLocalStorage stores, and the pool in them. */
const neutral = /* @__PURE__ */ new AsyncResource('crosscore.pool');

type Work = Task | Job | Broadcast;

const isUsable = (thread: PoolThread): boolean => !thread.isRetired && !thread.isAbandoned;

export class Scheduler {
  /** The number of calls of `run` that have not settled. */
  pendingCalls = 0;
  /** How many threads may do pending work at a time. */
  readonly #concurrency: number;
  readonly #closeTimeoutMs: number;
  readonly #cpus = availableParallelism();
  /** Oldest first, until they exit. */
  #threads: readonly PoolThread[] = [];
  readonly #pending = new Set<Job | Broadcast>();
  /** What no thread has yet. Maps take turns, one chunk each; tasks that were withdrawn from a thread go first. */
  readonly #queue = new Queue<Work>();
  /** What each new thread calls first. */
  readonly #replayed = new Set<Broadcast>();
  readonly #event = createEvent();
  readonly #waiter = new Waiter(this.#event, POOL_SPIN_MS, () => this.#threads.some((thread) => thread.hasReply));
  /** The busy thread that `#dispatch` would give the next call to, while nothing has changed since: a shortcut. */
  #open: PoolThread | undefined;
  /** Set while `#listen` has no reply to wait for. */
  #resumeListening: (() => void) | undefined;
  /** Whether `#listen` sleeps. Otherwise it keeps the process alive by itself, which saves a `ref` and an `unref` per call. */
  #isAsleep = false;
  /** Set once no work can arrive any more. */
  #isDraining = false;
  /** Set by `close`. */
  #closed: Promise<void> | undefined;
  #resolveClosed: (() => void) | undefined;
  #closeTimer: NodeJS.Timeout | undefined;
  #stallTimer: NodeJS.Timeout | undefined;
  #isStalled = false;
  #isUpdating = false;

  constructor(concurrency: number, closeTimeoutMs: number) {
    this.#concurrency = concurrency;
    this.#closeTimeoutMs = closeTimeoutMs;
    void neutral.runInAsyncScope(() => this.#listen());
  }

  get isClosed(): boolean {
    return this.#closed !== undefined;
  }

  call(target: Target, argument: Parcel, signal: AbortSignal | undefined): Promise<unknown> {
    const call = new Call(target, argument, signal, this.#callListener);
    this.pendingCalls++;
    if (this.#open?.hasRoom && !(argument instanceof Posted)) {
      this.#open.send(call);
      return call.result;
    }
    const isFirst = this.#queue.first === undefined; // otherwise no thread has room
    call.entry = this.#queue.push(call) as Entry<Call>;
    if (isFirst || this.#isStalled) this.#update();
    if (call.entry && call.keepArgument()) this.#update();
    return call.result;
  }

  async run(work: Job | Broadcast): Promise<unknown> {
    const entry = this.#queue.push(work);
    this.#pending.add(work);
    this.#update();
    try {
      return await work.results;
    } catch (error) {
      if (work instanceof Broadcast) this.#replayed.delete(work);
      this.#reclaim();
      throw error;
    } finally {
      this.#queue.remove(entry);
      this.#pending.delete(work);
      this.#update();
    }
  }

  /** Ends each thread once it is idle and no work is pending. Interrupts nothing. */
  drain(): void {
    this.#isDraining = true;
    this.#update();
  }

  /** As `drain`, with the close timeout. Resolves when all threads have exited. */
  close(): Promise<void> {
    this.#closed ??= new Promise((resolve) => {
      this.#resolveClosed = resolve;
    });
    this.drain();
    return this.#closed;
  }

  /** Rejects the pending work and interrupts all threads. */
  terminate(reason: Error): void {
    for (const work of [...this.#pending, ...this.#queue]) work.reject(reason);
    for (const thread of this.#threads) thread.terminate(reason);
  }

  readonly #callListener: CallListener = {
    onSettled: (call) => {
      this.pendingCalls--;
      this.#dequeue(call);
    },
    onAborted: (wasSent) => {
      if (wasSent) this.#reclaim();
      void Promise.resolve().then(() => this.#update()); // not now: it would start other calls of the same signal
    },
  };

  #dequeue(call: Call): void {
    if (call.entry) this.#queue.remove(call.entry);
    call.entry = undefined;
  }

  /** Receives the replies of all threads. It never ends, and is collected with the scheduler. */
  async #listen(): Promise<never> {
    for (let sleep: Promise<void> | undefined; ; ) {
      if (this.#isOwedReply) await undefined; // callers go on first: they may have more calls
      if (!this.#isOwedReply) await new Promise<void>(this.#suspendListening);
      if (!sleep && isTurnDue()) await takeTurn(); // the last sleep was a turn
      sleep = this.#isOwedReply && !this.#poll() ? this.#waiter.sleep() : undefined;
      if (sleep) {
        this.#isAsleep = true;
        this.#keepAlive();
        await sleep;
        this.#isAsleep = false;
      }
      this.#open = undefined;
      for (const thread of this.#threads) thread.receive();
      if (this.#concurrency > 1)
        for (const thread of this.#threads) if (thread.isBlocking) this.#requeue(thread.steal());
      this.#update();
    }
  }

  /** Returns whether a reply has arrived. It does not take a CPU from a thread that has work. */
  #poll(): boolean {
    let working = 0;
    let wereAsleep = true;
    for (const thread of this.#threads) {
      if (!thread.owesReply) continue;
      if (thread.hasReply) return true;
      working++;
      wereAsleep &&= thread.wasAsleep;
    }
    return working < this.#cpus && this.#waiter.poll(wereAsleep);
  }

  readonly #suspendListening = (resume: () => void): void => {
    this.#resumeListening = resume;
  };

  get #isOwedReply(): boolean {
    return this.#threads.some((thread) => thread.owesReply);
  }

  get #hasPendingWork(): boolean {
    return this.pendingCalls > 0 || this.#pending.size > 0;
  }

  #update(): void {
    if (this.#isUpdating) return; // a getter of an item has called the pool
    this.#isUpdating = true;
    this.#dispatch();
    this.#isUpdating = false;
    if (this.#resumeListening && this.#isOwedReply) {
      this.#resumeListening();
      this.#resumeListening = undefined;
    }
    this.#watchForStall();
    this.#keepAlive();
    if (this.#isDraining && !this.#hasPendingWork) this.#endThreads();
  }

  #keepAlive(): void {
    const isListening = !this.#isAsleep && this.#isOwedReply;
    const isNeeded = this.isClosed || (this.#hasPendingWork && !isListening);
    for (const thread of this.#threads) thread.keepAlive(isNeeded);
  }

  /** Gives a first task to as many threads as may be active, then further ones to those with the fewest. */
  #dispatch(): void {
    this.#open = undefined;
    for (;;) {
      let active = 0;
      let idle: PoolThread | undefined;
      let busy: PoolThread | undefined;
      for (const thread of this.#threads) {
        if (thread.pinned.length > 0) thread.sendPinned();
        if (thread.isIdle) {
          if (thread.hasRoom) idle ??= thread;
          else if (thread.isRetired) thread.end();
          else active++; // still skipping withdrawn tasks
        } else if (!thread.isAbandoned) {
          active++;
          if (thread.hasRoom && !(busy && busy.load <= thread.load)) busy = thread;
        }
      }
      const canActivate = active < this.#concurrency && (idle !== undefined || this.#canGrow);
      if (canActivate && !this.#first) this.#steal();
      const entry = this.#first;
      if (!entry) {
        if (!canActivate) this.#open = busy;
        return;
      }
      const work = entry.value;
      if (work instanceof Broadcast) {
        if (!this.#canGrow && !this.#threads.some(isUsable)) return;
        this.#queue.remove(entry);
        this.#spread(work);
      } else if (canActivate) {
        const thread =
          idle ??
          this.#start([], (cause) =>
            this.#take(entry).fail('ERR_CROSSCORE_THREAD_START_FAILED', cause, 'starting a thread'),
          );
        if (thread?.isIdle) thread.send(this.#take(entry));
      } else if (busy && (work instanceof Job || work.isMovable)) busy.send(this.#take(entry));
      else return;
    }
  }

  get #canGrow(): boolean {
    return this.#threads.length < MAX_THREADS_FACTOR * this.#concurrency;
  }

  /** The oldest pending work that no thread has. */
  get #first(): Entry<Work> | undefined {
    for (let entry = this.#queue.first; entry; entry = this.#queue.first) {
      if (!(entry.value instanceof Job ? entry.value.isSent : entry.value.isOver)) return entry;
      this.#queue.remove(entry);
    }
    return undefined;
  }

  /** The next task of an entry that is no broadcast. */
  #take(entry: Entry<Work>): Task {
    const work = entry.value;
    if (work instanceof Job) {
      this.#queue.moveToBack(entry);
      return work.cut(this.#concurrency);
    }
    this.#queue.remove(entry);
    if (work instanceof Call) work.entry = undefined;
    return work as Task;
  }

  #requeue(tasks: readonly Task[]): void {
    for (let at = tasks.length - 1; at >= 0; at--) this.#queue.unshift(tasks[at]);
  }

  #steal(): void {
    for (const thread of this.#threads) if (thread.load > 1 && !this.#queue.first) this.#requeue(thread.steal());
  }

  /** After an abort or a failure: takes from each thread what would wait behind an abandoned task. */
  #reclaim(): void {
    this.#open = undefined;
    for (const thread of this.#threads) {
      this.#requeue(thread.reclaim());
      if (thread.pinned.length === 0 || !thread.isAbandoned) continue;
      thread.isRetired = true;
      this.#replace(thread);
    }
  }

  /**
   * Pins a call to as many threads as may be active. The others are retired, so that each thread that takes later tasks
   * has either made the call or started after it.
   */
  #spread(broadcast: Broadcast): void {
    const usable = this.#threads.filter(isUsable);
    const chosen = usable.sort((a, b) => Number(a.isIdle) - Number(b.isIdle)).slice(0, this.#concurrency);
    for (const thread of this.#threads) if (!chosen.includes(thread)) thread.isRetired = true;
    for (const thread of chosen) thread.pinned.push(broadcast.createPart());
    for (let count = chosen.length; count < this.#concurrency && this.#canGrow && !broadcast.isOver; count++) {
      const part = broadcast.createPart();
      this.#start([part], (cause) => part.fail('ERR_CROSSCORE_THREAD_START_FAILED', cause, 'starting a thread'));
    }
    if (broadcast.replays) this.#replayed.add(broadcast);
  }

  /** Moves the parts of broadcasts that a thread will not run to a new thread, if the pool may have one. */
  #replace(thread: PoolThread): void {
    const parts = thread.pinned.splice(0).filter((call) => call instanceof Part && !call.isOver);
    if (parts.length === 0) return;
    if (!this.#canGrow) for (const { broadcast } of parts) broadcast.finishPart();
    else
      this.#start(parts, (cause) => {
        for (const part of parts) part.fail('ERR_CROSSCORE_THREAD_START_FAILED', cause, 'starting a thread');
      });
  }

  #start(parts: readonly PinnedCall[], onFailure: (cause: unknown) => void): PoolThread | undefined {
    let thread: PoolThread;
    try {
      thread = neutral.runInAsyncScope(() => new PoolThread(this.#event, this.#waiter.wake, this.#onExit));
    } catch (cause) {
      onFailure(cause);
      return undefined;
    }
    for (const broadcast of this.#replayed)
      if (!parts.some((part) => part.broadcast === broadcast))
        thread.pinned.push(new Replay(broadcast, (cause) => this.#failReplay(thread, cause)));
    thread.pinned.push(...parts);
    this.#threads = [...this.#threads, thread];
    return thread;
  }

  /** The thread lacks its set-up. The work that it was started for fails, or the pool would start new threads forever. */
  #failReplay(thread: PoolThread, cause: unknown): void {
    thread.isRetired = true;
    const failed: Task[] = thread.pinned.splice(0).filter((call) => call instanceof Part);
    const entry = this.#first;
    if (failed.length === 0 && entry && !(entry.value instanceof Broadcast)) failed.push(this.#take(entry));
    for (const task of failed)
      task.fail('ERR_CROSSCORE_THREAD_START_FAILED', cause, 'replaying a broadcast on a new thread');
  }

  readonly #onExit = (thread: PoolThread, unstarted: Task[]): void => {
    this.#threads = this.#threads.filter((other) => other !== thread);
    this.#requeue(unstarted);
    this.#replace(thread);
    this.#waiter.interrupt();
    this.#update();
  };

  /** While abandoned tasks occupy every thread that the pool may have, work waits, and after the timeout is rejected. */
  #watchForStall(): void {
    if (this.#canGrow || !this.#threads.every((thread) => thread.isAbandoned)) {
      if (this.#stallTimer) clearTimeout(this.#stallTimer);
      this.#stallTimer = undefined;
      this.#isStalled = false;
    } else if (this.#isStalled) {
      const message = `All ${this.#threads.length} threads of the pool still run items or calls that were aborted or whose map has failed: try again later, or call close({ force: true }) and make another pool.`;
      for (let entry = this.#first; entry; entry = this.#first) entry.value.reject(new Error(message));
    } else {
      this.#stallTimer ??= setTimeout(() => {
        this.#isStalled = true;
        this.#update();
      }, STALL_TIMEOUT_MS).unref();
    }
  }

  #endThreads(): void {
    for (const thread of this.#threads) if (thread.isIdle) thread.end();
    if (this.#threads.length === 0) {
      clearTimeout(this.#closeTimer);
      this.#resolveClosed?.();
    } else if (this.isClosed && this.#closeTimeoutMs !== Number.POSITIVE_INFINITY) {
      this.#closeTimer ??= setTimeout(() => this.#closeTimedOut(), this.#closeTimeoutMs);
    }
  }

  #closeTimedOut(): void {
    const interrupted = this.#threads.map((thread) => thread.terminate());
    if (interrupted.includes(true))
      process.emitWarning(
        `close() has terminated abandoned items or calls that were still running after ${this.#closeTimeoutMs} ms: raise closeTimeoutMs to let them finish, or call close({ force: true }) to skip the wait.`,
      );
  }
}
