/** One thread as its pool sees it: the pool's side of the protocol in pool-link.ts. */

import { MessageChannel, type Worker } from 'node:worker_threads';
import type { i32, Words } from '../../contract.ts';
import { allocateWords } from '../memory/blocks.ts';
import { codedError } from '../memory/errors.ts';
import { POOL_WORKER } from '../threads/embedded-workers.ts';
import type { EndWarnings, Occasion } from '../threads/end-warnings.ts';
import { nowMs } from '../threads/host.ts';
import { atProgramEnd, warnAtOnce } from '../threads/program-end.ts';
import { crashedAfterWork, ThreadEnd } from '../threads/thread-end.ts';
import { entryPoint, startWorker } from '../threads/worker-entry.ts';
import { takeTurn } from '../waiting/turns.ts';
import { type PinnedCall, Replay } from './pool-broadcast.ts';
import { describe } from './pool-errors.ts';
import { createLink, Link, MAX_UNANSWERED, MAX_UNANSWERED_BYTES, VOID } from './pool-link.ts';
import {
  CHUNK,
  DEFINE,
  FAILED,
  IS_WRITING,
  ITEM,
  KIND_BITS,
  type Seat,
  STATUS_WORDS,
  type Task,
  unreadable,
} from './pool-messages.ts';
import type { Settings } from './pool-options.ts';
import { isEnding, type Phase, type ThreadState } from './pool-states.ts';
import { discard, OpenStreams } from './pool-streams.ts';
import { StateTimer } from './pool-timer.ts';
import { type Parcel, Posted } from './pool-values.ts';

/** A thread has one task to run and one to start next, so that it need not wait for the pool in between. */
const MIN_WINDOW = 2;
/** It has more if they are short calls, or short chunks of one series: as many as take this long. */
const WINDOW_MS = 2;
/** Few, as other maps wait behind them, and later items may take longer. */
const MAX_CHUNK_WINDOW = 16;
/** Behind so many, calls are sent in batches. */
const MIN_BATCHED_LOAD = 16;
/** Calls that have waited for this long behind one task go to other threads, even if these are not idle. */
const MAX_BLOCKED_MS = 10;
/** The callers of so many go on before the next, or the thread would fall asleep for lack of new calls. */
const MAX_REPLIES_AT_ONCE = 64;

export interface ThreadListener {
  /** A reply was posted, which does not signal the event. */
  readonly onArrival: () => void;
  /** One of its timers has expired, one of its streams has finished, or it has begun to end after its idle timeout. */
  readonly onChange: () => void;
  /** It has crashed outside a task, or was terminated after `closeTimeoutMs`, so no call reports the error. */
  readonly onLoss: (error: Error) => void;
  readonly warnings: EndWarnings;
  /** It is about to be ended with the program. */
  readonly onEnding: (thread: PoolThread) => void;
  /** `unstarted`: the tasks that other threads can run. */
  readonly onExit: (thread: PoolThread, unstarted: Task[]) => void;
}

export class PoolThread {
  /** The calls of broadcasts that it has to make before it takes other tasks. */
  readonly pinned: PinnedCall[] = [];
  /** The lowest number that no other working thread had at its start. It selects the CPU of a pinned thread. */
  readonly index: number;
  /** The number of its tasks that are neither answered nor withdrawn. */
  load = 0;
  /** For `idleTimeoutMs`, `replaceAfterMs` and the limit of an abandoned task. The scheduler starts and resets them. */
  readonly idleTimer: StateTimer;
  readonly replaceTimer: StateTimer;
  readonly graceTimer: StateTimer;
  readonly #streams: OpenStreams;
  readonly #listener: ThreadListener;
  readonly #end: ThreadEnd;
  readonly #worker: Worker;
  readonly #link: Link;
  readonly #status = allocateWords(STATUS_WORDS);
  /** By the id of a target. */
  readonly #isDefined: boolean[] = [];
  /** The tasks by ticket, from `#oldest` up to `#next`. Other messages and withdrawn tasks leave a gap. */
  readonly #sent = new Array<Task | undefined>(MAX_UNANSWERED).fill(undefined);
  /** The sizes of their encoded values, and the sum. */
  readonly #sentBytes = new Int32Array(MAX_UNANSWERED);
  #unansweredBytes = 0;
  #oldest: i32 = 0;
  #next: i32 = 0;
  /** The load up to which it takes tasks. */
  #window = MIN_WINDOW;
  /** While tasks wait in it: when the first of them arrived or it last replied. */
  #progressAtMs = 0;
  /** Of the chunk that it was sent last. */
  #series: number | undefined;
  #hasReplied = false;
  #phase: Phase = 'working';
  /** Whether the pool has terminated it for a reason that it reports itself. */
  #isTerminated = false;
  #keepsAlive = true;
  /** The task that is being sent. It stays set if a `vm` timeout or Ctrl-C interrupts that. */
  #sending: Task | undefined;
  #lastHeader: i32 = 0;

  /** @param event - is signalled after each reply. */
  constructor(settings: Settings, index: number, event: Words, listener: ThreadListener) {
    this.index = index;
    const { port1, port2 } = new MessageChannel();
    const [mine, link] = createLink(event);
    const { value, notes } = settings.workerData;
    this.#end = new ThreadEnd(listener.warnings, settings.closeTimeoutMs, () => this.#stop());
    const seat: Seat = {
      workerData: value,
      notes,
      link,
      port: port2,
      status: this.#status,
      end: this.#end.link,
      pin: settings.pin,
      index,
    };
    const entry = entryPoint('pool/pool-worker', POOL_WORKER);
    const transferList = [port2, seat.end.port];
    this.#worker = startWorker(entry, { ...settings.workerOptions(), workerData: seat, transferList });
    this.idleTimer = new StateTimer(() => void this.#timeOut());
    this.replaceTimer = new StateTimer(listener.onChange);
    this.graceTimer = new StateTimer(listener.onChange);
    this.#streams = new OpenStreams(listener.onChange);
    this.#listener = listener;
    this.#link = new Link(mine, port1, listener.onArrival);
    port1.unref(); // after the listeners, which ref it
    let error: unknown;
    this.#worker.on('error', (cause) => {
      error = cause;
    });
    const forget = atProgramEnd({
      settle: () => (this.#runsAbandonedTask || this.#servesStream ? undefined : this.#end.settle('close')),
      mayEndEarly: () => this.#end.isParked,
      needsLoop: () => this.#end.needsLoop || (this.#servesStream && !this.#runsAbandonedTask),
      end: () => {
        listener.onEnding(this);
        this.end('close');
        return this.#end.whenEnded();
      },
      isUsableAtExit: () => false,
      finish: () => this.#finishWithProgram(),
    });
    this.#worker.on('exit', (code) => {
      forget();
      listener.onExit(this, this.#exited(code, error));
    });
  }

  /** pool-states.ts has the table. */
  get state(): ThreadState {
    if (this.#phase !== 'working') return this.#phase;
    if (this.isOnlyStreaming) return 'streaming';
    if (this.isIdle) return this.idleTimer.hasExpired ? 'timed-out' : 'idle';
    // A reply that the pool was too busy to read disproves that it is stuck.
    if (this.isAbandoned) return this.replaceTimer.hasExpired && !this.hasReply ? 'stuck' : 'abandoned';
    return this.#taskOf(this.#next - 1) instanceof Replay ? 'replaying' : 'busy';
  }

  /** Whether it has no task to run. A thread that is ending only keeps its pinned calls for its successor. */
  get isIdle(): boolean {
    return this.load === 0 && (this.pinned.length === 0 || isEnding(this.#phase));
  }

  /** Whether it has no task, but serves a stream that one has returned. */
  get isOnlyStreaming(): boolean {
    return !this.#streams.isEmpty && this.isIdle;
  }

  /** Whether it may be writing results to the shared memory of a map, also of one that has just been rejected. */
  get isWriting(): boolean {
    return Atomics.load(this.#status, IS_WRITING) !== 0; // [seq-cst] Dekker; pairs with the stores in ChunkRun
  }

  /** Whether it runs a task whose result nobody waits for. The task may never end. */
  get isAbandoned(): boolean {
    // Earlier tasks may only await `receive`, and `reclaim` leaves none behind an abandoned one.
    return this.#newest?.isOver === true;
  }

  get #runsAbandonedTask(): boolean {
    return this.isAbandoned && !this.hasReply;
  }

  /** Such a thread must not park, because the program may still begin to read. */
  get #servesStream(): boolean {
    return !this.#streams.isEmpty && !isEnding(this.#phase);
  }

  /** Whether it takes another task, unless it is abandoned. */
  get hasRoom(): boolean {
    return this.load < this.#window && this.pinned.length === 0 && this.#canSend;
  }

  get owesReply(): boolean {
    return this.#oldest !== this.#next;
  }

  get hasReply(): boolean {
    return this.owesReply && this.#link.hasMessage;
  }

  /** Whether calls have waited behind its task for too long. Chunks may: their map has to wait for that task anyway. */
  get isBlocking(): boolean {
    return this.load > 1 && this.#newest?.kind !== CHUNK && nowMs() - this.#progressAtMs > MAX_BLOCKED_MS;
  }

  /** The last of the tasks that `load` counts. */
  get #newest(): Task | undefined {
    if (this.load === 0) return undefined;
    let ticket = (this.#next - 1) | 0;
    while (!this.#taskOf(ticket)) ticket = (ticket - 1) | 0;
    return this.#taskOf(ticket);
  }

  /** A task may take two messages. */
  get #canSend(): boolean {
    if (this.#phase !== 'working' || this.#sending || this.#unansweredBytes > MAX_UNANSWERED_BYTES) return false;
    return ((this.#next - this.#oldest) | 0) + 2 <= MAX_UNANSWERED;
  }

  /** Fails the task if it cannot be cloned. */
  send(task: Task): void {
    const { kind, target } = task;
    this.#sending = task;
    // The reply may come without a turn of the event loop, but only a turn brings another `beforeExit`.
    if (this.#end.resume()) void takeTurn();
    if (!this.#isDefined[target.id]) {
      this.#isDefined[target.id] = true;
      this.#post(DEFINE, new Posted(target), undefined);
    }
    try {
      this.#post(kind | (target.id << KIND_BITS), task.parcel(), task);
    } catch (cause) {
      this.#sending = undefined;
      task.failToSend(cause);
      return;
    }
    this.#sending = undefined;
    if (++this.load === 2) this.#progressAtMs = nowMs();
    if (kind !== CHUNK) return;
    const isSameSeries = task.series !== undefined && task.series === this.#series;
    this.#window = isSameSeries ? Math.min(this.#window, MAX_CHUNK_WINDOW) : MIN_WINDOW;
    this.#series = task.series;
  }

  /** Makes the thread usable again if `send` was interrupted during a copy. At any other point, its link cannot be trusted. */
  repair(reason: Error): void {
    const task = this.#sending;
    if (!task) return;
    this.#sending = undefined;
    task.reject(reason);
    const isOfDefinition = this.#lastHeader === DEFINE;
    if (this.#link.repairPost() && !isOfDefinition) this.#link.claim((this.#next - 1) | 0);
    else this.terminate(reason);
  }

  /** Sends the next call of a broadcast, if the thread has finished all else. */
  sendPinned(): void {
    while (this.pinned.length > 0 && this.load === 0 && this.#canSend) {
      const call = this.pinned.shift()!;
      if (!call.isOver) this.send(call);
      this.#window = 1; // no task may follow a replay that fails
    }
  }

  /** Hands replies that have arrived to their tasks. */
  receive(): void {
    const hadBacklog = this.load > 1;
    let finished = 0;
    for (let left = MAX_REPLIES_AT_ONCE; left > 0 && this.hasReply; left--) if (this.#receiveOne()) finished++;
    if (finished === 0) return;
    this.#hasReplied = true;
    this.#window = Math.max(this.#window, MIN_WINDOW);
    if (!hadBacklog) return;
    const now = nowMs();
    // At least twice what it has finished since the pool last looked, which may be seldom.
    const growth = Math.max(MIN_WINDOW, WINDOW_MS / (now - this.#progressAtMs));
    this.#window = Math.min(MAX_UNANSWERED, finished * growth) | 0;
    this.#progressAtMs = now;
  }

  /**
   * Withdraws the tasks that wait behind another one. The thread then gets no more until it has finished that.
   *
   * Of chunks it gives up only the newest, for an idle thread. Others could land behind a later item that waits for them.
   * The same goes for calls that have only their spare copy left, because each of them needs an idle thread.
   */
  steal(): Task[] {
    const newest = this.#newest;
    const isOneByOne = newest?.kind === CHUNK || newest?.isMovable === false;
    const tasks = this.#withdrawWaiting(isOneByOne ? Math.max(1, this.load - 1) : 1);
    if (tasks.length > 0) this.#window = 1;
    return tasks;
  }

  /** Withdraws the tasks that are over. If one of them has started, returns all behind it: they could wait forever. */
  reclaim(): Task[] {
    let hasStarted = false;
    for (let ticket = this.#oldest; ticket !== this.#next; ticket = (ticket + 1) | 0) {
      const task = this.#taskOf(ticket);
      if (!task?.isOver) continue;
      if (!this.#withdraw(ticket)) hasStarted = true;
      // Only the thread can free a large argument that it was sent, so it gets no more until it has finished its task.
      else if (!task.isMovable) this.#window = 1;
    }
    return hasStarted ? this.#withdrawWaiting(1) : [];
  }

  /** Sets whether the thread keeps the process alive. */
  keepAlive(isNeeded: boolean): void {
    if (isNeeded === this.#keepsAlive) return; // asked after each reply
    this.#keepsAlive = isNeeded;
    if (isNeeded) this.#worker.ref();
    else this.#worker.unref();
  }

  /** Gives up its place among the pool's `threads`. It gets no more tasks. */
  vacate(): void {
    this.#phase = isEnding(this.#phase) ? 'leaving' : 'replaced';
  }

  /** Asks an idle thread to exit once its event loop is empty. */
  end(occasion: Occasion | undefined): void {
    this.#beginEnding();
    this.#end.end(occasion);
  }

  /** Its pool is closed, and only its streams keep it from ending. */
  serveLastStreams(): void {
    this.#end.serveStreams();
  }

  #beginEnding(): void {
    if (!isEnding(this.#phase)) this.#phase = this.#phase === 'replaced' ? 'leaving' : 'ending';
  }

  /** It is ended only once its event loop is empty, so that it can take tasks for as long as its module keeps it alive. */
  async #timeOut(): Promise<void> {
    while (this.state === 'timed-out') {
      const change = this.#end.settle('retire');
      if (change) await change;
      else this.end('retire');
    }
    this.#listener.onChange();
  }

  /** Rejects its tasks, which are over unless `reason` is given. Returns whether this call interrupts one. */
  terminate(reason?: Error): boolean {
    const interrupts = !isEnding(this.#phase) && !this.isIdle;
    if (reason) for (const task of this.#sent) task?.reject(reason);
    this.#streams.fail(
      reason ?? codedError('ERR_CROSSCORE_CLOSED', 'The pool has terminated the thread of this stream.'),
    );
    this.#isTerminated = true;
    this.#stop();
    return interrupts;
  }

  #stop(): void {
    this.#beginEnding();
    void this.#worker.terminate();
    this.#end.markTerminated();
  }

  /** A task that still runs has had its time. Otherwise only `process.exit()` or a crash leaves a thread that is not parked. */
  #finishWithProgram(): () => void {
    if (this.#runsAbandonedTask && !this.#isTerminated)
      warnAtOnce(
        'ERR_CROSSCORE_TIMEOUT',
        'The program has ended while an abandoned item or call of a pool was still running: raise closeTimeoutMs to let it finish.',
      );
    if (!this.#end.isParked) return () => {};
    const wait = this.#end.endBlocking();
    return () => {
      wait();
      const { loss } = this.#end;
      if (loss) throw loss;
    };
  }

  #taskOf(ticket: i32): Task | undefined {
    return this.#sent[ticket & (MAX_UNANSWERED - 1)];
  }

  #post(header: i32, parcel: Parcel, task: Task | undefined): void {
    const at = this.#next & (MAX_UNANSWERED - 1);
    this.#next = (this.#next + 1) | 0; // also if it throws: a VOID message gets its reply
    this.#sentBytes[at] = typeof parcel === 'number' || parcel instanceof Posted ? 0 : parcel.byteLength;
    this.#unansweredBytes += this.#sentBytes[at];
    this.#lastHeader = header;
    this.#link.send(header, parcel, this.load >= MIN_BATCHED_LOAD);
    this.#sent[at] = task;
  }

  #remove(ticket: i32): void {
    this.#sent[ticket & (MAX_UNANSWERED - 1)] = undefined;
    this.load--;
  }

  #withdraw(ticket: i32): boolean {
    if (!this.#link.claim(ticket)) return false;
    this.#remove(ticket);
    return true;
  }

  /** Leaves `kept` tasks, and those that have started. Newest first, so that the thread cannot run one out of order. */
  #withdrawWaiting(kept: number): Task[] {
    const tasks: Task[] = [];
    for (let ticket = (this.#next - 1) | 0; this.load > kept; ticket = (ticket - 1) | 0) {
      const task = this.#taskOf(ticket);
      if (!task) continue;
      if (!this.#withdraw(ticket)) break;
      tasks.push(task);
    }
    return tasks.reverse();
  }

  /** Returns whether the reply was that of a task. */
  #receiveOne(): boolean {
    let header: i32;
    let value: unknown;
    try {
      value = this.#link.receive();
      header = this.#link.header;
    } catch (error) {
      [header, value] = [FAILED, unreadable(error)];
    }
    if (header === VOID) return false; // the thread's next message says why
    const ticket = this.#oldest;
    const task = this.#taskOf(ticket);
    this.#oldest = (ticket + 1) | 0;
    this.#unansweredBytes -= this.#sentBytes[ticket & (MAX_UNANSWERED - 1)];
    if (task) this.#remove(ticket);
    for (const stream of this.#link.streams ?? []) {
      if (task && !task.isOver && !(task instanceof Replay)) this.#streams.add(stream);
      else discard(stream);
    }
    task?.receive(header, value);
    return task !== undefined;
  }

  /** Returns whether another thread can run a task. Only the first of a thread's tasks can be parked without a spare. */
  #recover(task: Task): boolean {
    return task.isMovable || task.recover?.(() => this.#link.port.takeBackParked()) === true;
  }

  /** Fails the task that the thread was running, and returns those for other threads. */
  #exited(code: number, error: unknown): Task[] {
    const cause = error ?? codedError('ERR_CROSSCORE_THREAD_ENDED', `its thread ended with exit code ${code}`);
    const hasQuitWhileIdle = this.state === 'timed-out' && code !== 0 && !this.#end.loss;
    this.#beginEnding();
    while (this.hasReply) this.receive(); // the `exit` event may arrive before the thread's last replies
    this.idleTimer.reset();
    this.replaceTimer.reset();
    this.graceTimer.reset();
    this.#streams.fail(error ?? this.#end.loss ?? cause);
    Atomics.store(this.#status, IS_WRITING, 0); // [relaxed] the thread has ended; pairs with the load in isWriting
    this.#end.markEnded();
    const unstarted = this.#withdrawWaiting(0);
    // At most one task is left, as the thread replies before it claims the next.
    // A thread that could not start fails its first task, or the pool would start new threads forever.
    const losesFirst = !this.#hasReplied || (unstarted.length > 0 && !this.#recover(unstarted[0]));
    this.#link.port.close();
    const failed = this.#sent.find((task) => task) ?? (losesFirst ? unstarted.shift() : undefined);
    const item = this.#status[ITEM]; // plain: the thread has ended
    if (failed) failed.fail('ERR_CROSSCORE_THREAD_ENDED', cause, item === 0 ? undefined : `item ${item - 1}`);
    else if (!this.#end.wasAsked || hasQuitWhileIdle || error !== undefined)
      process.emitWarning(`A thread of the pool has ended after its work: ${describe(cause)}`);
    if (failed || !this.#hasReplied || this.#isTerminated) return unstarted;
    const loss = error === undefined ? this.#end.loss : crashedAfterWork('pool', { cause });
    if (loss) this.#listener.onLoss(loss);
    return unstarted;
  }
}
