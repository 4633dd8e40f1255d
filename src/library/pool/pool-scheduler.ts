/**
 * Assigns the tasks of a pool to its threads: calls, and the chunks of maps.
 *
 * Every event (work arrives or settles, a thread replies or exits, a timer expires, the pool is closed or dropped) changes
 * the state and then calls `#update`, which derives all that must happen from the state alone.
 *
 * pool-states.ts has the states of a thread. These are those of the pool. `terminate` rejects the pending work and
 * interrupts all threads, in any state.
 *
 * | state    | test                            | next state                                                              |
 * |----------|---------------------------------|-------------------------------------------------------------------------|
 * | open     | !#isDraining                    | draining by `close`, or by `drain` when the Pool is garbage-collected   |
 * | draining | #isDraining && #hasPendingWork  | ending when the last work has settled                                   |
 * | ending   | #isDraining && !#hasPendingWork | ended when all threads have exited or only serve streams. Idle ones     |
 * |          |                                 | are asked to end. After `close`, abandoned tasks are terminated after   |
 * |          |                                 | abandonedTimeoutMs                                                      |
 * | ended    | ending, and no awaited thread   | none; `close` resolves                                                  |
 */
import { AsyncResource } from 'node:async_hooks';
import { codedError } from '../memory/errors.ts';
import { EndWarnings } from '../threads/end-warnings.ts';
import { availableCpus } from '../threads/pinning.ts';
import { failAtProgramEnd } from '../threads/program-end.ts';
import { type Entry, Queue } from '../waiting/queue.ts';
import { isTurnDue, takeTurn } from '../waiting/turns.ts';
import { Broadcast, Part, type PinnedCall } from './pool-broadcast.ts';
import { Call, type CallListener } from './pool-call.ts';
import { Job } from './pool-job.ts';
import type { Target, Task } from './pool-messages.ts';
import type { Settings } from './pool-options.ts';
import { ReplayLog } from './pool-replay.ts';
import { SparePolicy } from './pool-spares.ts';
import { hasPlace, isEnding } from './pool-states.ts';
import { PoolThread, type ThreadListener } from './pool-thread.ts';
import { type Parcel, Posted } from './pool-values.ts';
import { createEvent, Waiter } from './pool-waiter.ts';

/** Threads start in this context. In that of a map, they would keep its AsyncLocalStorage stores, and the pool in them. */
const neutral = /* @__PURE__ */ new AsyncResource('crosscore.pool');

type Work = Task | Job | Broadcast;

/** The number of tasks that it still needs a thread for, at most. */
const tasksOf = (work: Work): number => (work instanceof Job ? work.unsent : Number(!work.isOver));

export class Scheduler {
  /** The number of calls of `run` that have not settled. */
  pendingCalls = 0;
  /** What each new thread calls first. */
  readonly #replayLog = new ReplayLog();
  readonly #settings: Settings;
  readonly #spares: SparePolicy;
  readonly #cpus = availableCpus();
  /** Oldest first, until they exit. */
  #threads: readonly PoolThread[] = [];
  /** How many of them have given up their place, because they are replaced or leaving. */
  #replacedCount = 0;
  readonly #pending = new Set<Job | Broadcast>();
  /** What no thread has yet. Maps take turns, one chunk each; tasks that were withdrawn from a thread go first. */
  readonly #queue = new Queue<Work>();
  readonly #event = createEvent();
  readonly #hasReply = (): boolean => this.#threads.some((thread) => thread.hasReply);
  readonly #waiter = new Waiter(this.#event, 'to-probe', this.#hasReply);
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
  /** Set from `close` until that settles. */
  #settleClosed: (() => void) | undefined;
  /** Why `close` will be rejected. */
  #loss: Error | undefined;
  /** Set while the end of the program would report `#loss`, because no `close` was pending. */
  #forgetLoss: (() => void) | undefined;
  #closeTimer: NodeJS.Timeout | undefined;
  #isUpdating = false;
  /**
   * The work whose `call` or `run` is on the stack. It has several entries if a getter of an argument calls the pool.
   * An entry stays if a `vm` timeout or Ctrl-C in the REPL interrupts that method, because those skip `finally` blocks.
   */
  readonly #entering: (Call | Job | Broadcast)[] = [];
  #isRepairScheduled = false;

  constructor(settings: Settings) {
    this.#settings = settings;
    this.#spares = new SparePolicy(settings.threads);
    void neutral.runInAsyncScope(() => this.#listen());
  }

  get isClosed(): boolean {
    return this.#closed !== undefined;
  }

  call(target: Target, argument: Parcel, signal: AbortSignal | undefined): Promise<unknown> {
    const call = new Call(target, argument, signal, this.#callListener);
    this.#enter(call);
    this.pendingCalls++;
    if (this.#open?.hasRoom && !(argument instanceof Posted)) {
      this.#open.send(call);
      this.#entering.pop();
      return call.result;
    }
    const isFirst = this.#queue.first === undefined; // otherwise no thread has room
    call.entry = this.#queue.push(call) as Entry<Call>;
    if (isFirst || this.#canGrow) this.#update();
    const wasCopied = call.entry && call.keepArgument(this.pendingCalls, this.#spares);
    if (wasCopied) this.#update();
    this.#entering.pop();
    return call.result;
  }

  async run(work: Job | Broadcast): Promise<unknown> {
    this.#enter(work);
    const entry = this.#queue.push(work);
    this.#pending.add(work);
    this.#update();
    this.#entering.pop();
    try {
      return await work.results;
    } catch (error) {
      this.#reclaim();
      // A thread that has missed the stop is still copying a block of results, which must not overwrite those of a retry.
      for (const thread of this.#threads) while (thread.isWriting) await takeTurn();
      throw error;
    } finally {
      if (work instanceof Broadcast) this.#replayLog.settle(work.request);
      this.#queue.remove(entry);
      this.#pending.delete(work);
      this.#update();
    }
  }

  #enter(work: Call | Job | Broadcast): void {
    if (!this.#isRepairScheduled) void Promise.resolve().then(this.#repair);
    this.#isRepairScheduled = true;
    this.#entering.push(work);
  }

  /** As a microtask, it runs when none of the pool's methods is on the stack. */
  readonly #repair = (): void => {
    this.#isRepairScheduled = false;
    if (this.#entering.length === 0) return;
    const reason = codedError(
      'ERR_CROSSCORE_INVALID_STATE',
      'A call of the pool was interrupted while it sent work to this thread.',
    );
    for (const work of this.#entering.splice(0)) {
      (work instanceof Call ? work.result : work.results).catch(() => {}); // Its caller has never got the promise.
      work.reject(reason);
      if (work instanceof Broadcast) this.#replayLog.settle(work.request);
      if (!(work instanceof Call)) this.#pending.delete(work);
    }
    for (const thread of this.#threads) thread.repair(reason);
    this.#isUpdating = false;
    this.#reclaim();
    this.#update();
  };

  /** Lets each thread end once no work is pending. Interrupts nothing, not even what a module does in the background. */
  drain(): void {
    this.#isDraining = true;
    this.#update();
  }

  /** Ends each thread once no work is pending, with the close timeout. Settles when the pool has ended. */
  close(): Promise<void> {
    if (!this.isClosed) this.#forgetLoss?.();
    this.#closed ??= new Promise((resolve, reject) => {
      this.#settleClosed = () => (this.#loss ? reject(this.#loss) : resolve());
    });
    this.drain();
    return this.#closed;
  }

  /** Rejects the pending work and interrupts all threads. */
  terminate(reason: Error): void {
    this.#loss = undefined;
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
      if (this.#spares.isMeasurementDue) await this.#spares.measureTurns();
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
      if (this.#settings.threads > 1)
        for (const thread of this.#threads) if (thread.isBlocking) this.#requeue(thread.steal());
      this.#update();
    }
  }

  /** Returns whether a reply has arrived. It does not take a CPU from a thread that has work. */
  #poll(): boolean {
    const working = this.#threads.reduce((count, thread) => count + Number(thread.owesReply), 0);
    return this.#hasReply() || (working < this.#cpus && this.#waiter.poll());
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
    if (this.#isUpdating || this.#entering.length > 1) return; // a getter of an argument has called the pool
    this.#isUpdating = true;
    do this.#dispatch();
    while (this.#replaceOverdue());
    this.#isUpdating = false;
    if (this.#resumeListening && this.#isOwedReply) {
      this.#resumeListening();
      this.#resumeListening = undefined;
    }
    this.#setTimers();
    this.#keepAlive();
    if (this.#isDraining && !this.#hasPendingWork) this.#endThreads();
  }

  #keepAlive(): void {
    const isListening = !this.#isAsleep && this.#isOwedReply;
    const isNeeded = this.#hasPendingWork && !isListening;
    for (const thread of this.#threads) thread.keepAlive(isNeeded || this.#isAwaited(thread));
  }

  /** Whether the program must not end before a thread that has no pending work. The reader of a stream keeps it alive by itself. */
  #isAwaited(thread: PoolThread): boolean {
    return this.isClosed ? !thread.isOnlyStreaming : thread.isAbandoned && !thread.graceTimer.hasExpired;
  }

  /** Gives a first task to as many threads as the pool may have, then further ones to those with the fewest. */
  #dispatch(): void {
    this.#open = undefined;
    for (;;) {
      let replaying = 0;
      let idle: PoolThread | undefined;
      let busy: PoolThread | undefined;
      for (const thread of this.#threads) {
        if (thread.pinned.length > 0) thread.sendPinned();
        if (thread.isIdle) {
          if (thread.hasRoom)
            idle ??= thread; // the oldest, so that the others can time out
          else if (thread.state === 'replaced' && !thread.isOnlyStreaming) thread.end('retire');
        } else if (thread.hasRoom) {
          if (!thread.isAbandoned && !(busy && busy.load <= thread.load)) busy = thread;
        } else if (thread.state === 'replaying') replaying++;
      }
      const hasVacancy = idle !== undefined || this.#canGrow;
      if (hasVacancy && !this.#first) this.#steal();
      const entry = this.#first;
      if (!entry) {
        if (!hasVacancy) this.#open = busy;
        return;
      }
      const work = entry.value;
      if (work instanceof Broadcast) {
        this.#queue.remove(entry);
        this.#spread(work);
      } else if (idle) idle.send(this.#take(entry));
      else if (this.#canGrow && this.#hasMoreTasksThan(replaying)) {
        const thread = this.#start([], () => [this.#take(entry)]);
        if (thread?.isIdle) thread.send(this.#take(entry));
      } else if (busy && (work instanceof Job || work.isMovable)) busy.send(this.#take(entry));
      else return;
    }
  }

  /** Lets a new thread take its place. */
  #vacate(thread: PoolThread): void {
    if (hasPlace(thread.state)) this.#replacedCount++;
    thread.vacate();
    this.#handOnParts(thread);
  }

  get #canGrow(): boolean {
    return this.#threads.length - this.#replacedCount < this.#settings.threads;
  }

  #hasMoreTasksThan(count: number): boolean {
    let tasks = 0;
    for (const work of this.#queue) {
      tasks += tasksOf(work);
      if (tasks > count) return true;
    }
    return false;
  }

  /** The oldest pending work that no thread has. */
  get #first(): Entry<Work> | undefined {
    for (let entry = this.#queue.first; entry; entry = this.#queue.first) {
      if (tasksOf(entry.value) > 0) return entry;
      this.#queue.remove(entry);
    }
    return undefined;
  }

  /** The next task of an entry that is no broadcast. */
  #take(entry: Entry<Work>): Task {
    const work = entry.value;
    if (work instanceof Job) {
      this.#queue.moveToBack(entry);
      return work.cut(this.#settings.threads);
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
    for (const thread of this.#threads) this.#requeue(thread.reclaim());
  }

  /** Pins a call to each thread, and starts the missing ones. One that is ending hands its call on to its successor. */
  #spread(broadcast: Broadcast): void {
    for (const thread of this.#threads) if (hasPlace(thread.state)) thread.pinned.push(broadcast.createPart());
    while (this.#canGrow && !broadcast.isOver) this.#start([broadcast.createPart()]);
    if (!broadcast.isOver) this.#replayLog.add(broadcast.request);
  }

  /** Replaces threads that take too long to end, and stuck ones that hold up work. Returns whether it did. */
  #replaceOverdue(): boolean {
    if (!this.#threads.some((thread) => thread.replaceTimer.hasExpired)) return false;
    const slowToEnd = this.#threads.filter((thread) => thread.state === 'ending' && thread.replaceTimer.hasExpired);
    const overdue = [...slowToEnd, ...this.#holdingUpWork()];
    for (const thread of overdue) this.#vacate(thread);
    return overdue.length > 0;
  }

  /** The stuck threads that are to be replaced, as `replaceWhen` defines it. */
  #holdingUpWork(): PoolThread[] {
    const stuck = this.#threads.filter((thread) => thread.state === 'stuck');
    const { threads, replaceWhen } = this.#settings;
    const isDue = replaceWhen === 'any' ? this.#hasPendingWork : stuck.length >= threads && this.#first !== undefined;
    return stuck.filter((thread) => isDue || thread.pinned.some((call) => !call.isOver));
  }

  /** Moves the parts of broadcasts that a thread will not run to a new thread. */
  #handOnParts(thread: PoolThread): void {
    const parts = thread.pinned.splice(0).filter((call) => call instanceof Part && !call.isOver);
    if (parts.length > 0) this.#start(parts);
  }

  /** @param takeFailed - returns the tasks that fail if the thread cannot be created. */
  #start(parts: readonly PinnedCall[], takeFailed = (): readonly Task[] => parts): PoolThread | undefined {
    const used = new Set(this.#threads.filter(({ state }) => hasPlace(state)).map(({ index }) => index));
    let index = 0;
    while (used.has(index)) index++;
    let thread: PoolThread;
    try {
      thread = neutral.runInAsyncScope(() => new PoolThread(this.#settings, index, this.#event, this.#threadListener));
    } catch (cause) {
      for (const task of takeFailed()) task.fail('ERR_CROSSCORE_THREAD_START_FAILED', cause, 'starting a thread');
      return undefined;
    }
    for (const call of this.#replayLog.firstCalls(parts, (cause) => this.#failReplay(thread, cause)))
      thread.pinned.push(call);
    this.#threads = [...this.#threads, thread];
    return thread;
  }

  /** The thread lacks its set-up. The work that it was started for fails, or the pool would start new threads forever. */
  #failReplay(thread: PoolThread, cause: unknown): void {
    if (!isEnding(thread.state)) thread.end('retire');
    const failed: Task[] = thread.pinned.splice(0).filter((call) => call instanceof Part);
    const entry = this.#first;
    if (failed.length === 0 && entry && !(entry.value instanceof Broadcast)) failed.push(this.#take(entry));
    for (const task of failed)
      task.fail('ERR_CROSSCORE_THREAD_START_FAILED', cause, 'replaying a broadcast on a new thread');
  }

  readonly #threadListener: ThreadListener = {
    onArrival: this.#waiter.wake,
    onChange: () => this.#update(),
    onLoss: (error) => {
      this.#loss ??= error;
      if (!this.#settleClosed) this.#forgetLoss ??= failAtProgramEnd(error);
    },
    warnings: new EndWarnings('pool'),
    onEnding: (thread) => this.#vacate(thread),
    onExit: (thread, unstarted) => {
      this.#threads = this.#threads.filter((other) => other !== thread);
      if (!hasPlace(thread.state)) this.#replacedCount--;
      this.#requeue(unstarted);
      this.#handOnParts(thread);
      this.#waiter.interrupt();
      this.#update();
    },
  };

  #setTimers(): void {
    const { threads, idleTimeoutMs, replaceAfterMs, abandonedTimeoutMs } = this.#settings;
    for (const thread of this.#threads) {
      const { state, isAbandoned } = thread;
      if (isAbandoned) thread.graceTimer.start(abandonedTimeoutMs);
      else thread.graceTimer.reset();
      if (state === 'idle' || state === 'timed-out') thread.idleTimer.start(idleTimeoutMs);
      else thread.idleTimer.reset();
      // Exponential backoff: if tasks or threads never end, the number of threads grows only with the logarithm of the time.
      if (state === 'abandoned' || state === 'stuck' || state === 'ending')
        thread.replaceTimer.start(replaceAfterMs * 2 ** Math.floor(this.#replacedCount / threads));
      else thread.replaceTimer.reset();
    }
  }

  #endThreads(): void {
    // `close` cannot wait for a stream, because its caller may begin to read only afterwards.
    const awaited = this.#threads.filter((thread) => !thread.isOnlyStreaming);
    for (const thread of awaited) if (thread.isIdle) thread.end(this.isClosed ? 'close' : undefined);
    if (this.isClosed) for (const thread of this.#threads) if (thread.isOnlyStreaming) thread.serveLastStreams();
    if (awaited.length === 0) {
      clearTimeout(this.#closeTimer);
      this.#settleClosed?.();
      this.#settleClosed = undefined;
    } else if (this.isClosed && this.#settings.abandonedTimeoutMs !== Number.POSITIVE_INFINITY) {
      this.#closeTimer ??= setTimeout(() => this.#closeTimedOut(), this.#settings.abandonedTimeoutMs);
    }
  }

  #closeTimedOut(): void {
    const overdue = this.#threads.filter((thread) => !thread.isIdle);
    const interrupted = overdue.map((thread) => thread.terminate());
    if (interrupted.includes(true))
      process.emitWarning(
        `close() has terminated abandoned items or calls that were still running after ${this.#settings.abandonedTimeoutMs} ms: raise closeTimeoutMs to let them finish, or call close({ force: true }) to skip the wait.`,
      );
  }
}
