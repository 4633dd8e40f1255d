/** Runs the loops of a team, one at a time. */

import { types } from 'node:util';
import { codedError, typeError } from '../memory/errors.ts';
import { quoted } from '../memory/quoted.ts';
import { nowMs, perThread } from '../threads/host.ts';
import { atProgramEnd, failAtProgramEnd } from '../threads/program-end.ts';
import { cloneValue } from '../values/clone.ts';
import { Copy } from '../values/copy.ts';
import { unpack } from '../values/notes.ts';
import { onAbort } from '../waiting/on-abort.ts';
import { waitWatcher } from '../waiting/wait-watcher.ts';
import type { Body } from './bound-bodies.ts';
import { copyOf, type DataCopy } from './data-copy.ts';
import { ASYNC, Caller, isStopped, STATIC, stop } from './fork-join.ts';
import {
  blocksOf,
  type Deliver,
  type Loop,
  MAX_PARTIALS,
  notSynchronous,
  runLoop,
  type TeamMemory,
  VALUES,
  writeLoop,
} from './loop.ts';
import { BLOCKED, CALLER, FREE, StallWatcher, WORKING } from './stalls.ts';
import { type Scope, ThreadData } from './team-data.ts';
import type { TeamThreads } from './team-threads.ts';

export interface Reduction {
  readonly combine: (a: number, b: number) => number;
  readonly initial: number;
}

/** A loop, and what only the calling thread needs of it. */
export interface LoopCall {
  readonly loop: Loop;
  /** Undefined: the team's. */
  readonly data: unknown;
  readonly reduction: Reduction | undefined;
}

/** An async loop, with the data that it had at the call. */
interface QueuedLoop {
  readonly loop: Loop;
  readonly reduction: Reduction | undefined;
  readonly signal: AbortSignal | undefined;
  readonly teamData: DataCopy;
  readonly loopData: DataCopy | undefined;
}

/** That of a reduction, of `collect` or of a plain loop. */
export type LoopResult = number | unknown[] | undefined;

/** A unit costs a claim and a call, and the last one leaves the other threads idle. */
const MIN_UNITS_PER_THREAD = 4;
const MAX_UNITS_PER_THREAD = 256;
/** What the claim and the call cost together. */
const UNIT_COST_MS = 1e-4;
/** Reading the clock twice would cost a short loop several percent. */
const TIMED_EVERY = 16;

/** Of all teams of this thread. */
export const nesting = /* @__PURE__ */ perThread('loops', () => ({ isInLoop: false }));

function isTimeout(error: unknown): boolean {
  return error instanceof Error && 'code' in error && error.code === 'ERR_CROSSCORE_TIMEOUT';
}

export function nestedLoop(): Error {
  return codedError('ERR_CROSSCORE_INVALID_STATE', 'Parallel loops cannot be nested. Make the inner one a plain loop.');
}

function ignore(): void {}

export class TeamLoops {
  readonly #size: number;
  readonly #threads: TeamThreads;
  readonly #memory: TeamMemory;
  readonly #caller: Caller;
  readonly #names: readonly string[];
  readonly #indices = new Map<string, number>();
  /** By body, in its last timed loop. */
  readonly #msPerIndex: Float64Array;
  readonly #loopCounts: Uint32Array;
  readonly #data: ThreadData;
  readonly #stalls: StallWatcher;
  /** The team's data for new calls. */
  #latestData: DataCopy;
  /** The team's data that all threads have. It is undefined if a `vm` timeout or Ctrl-C has interrupted an update. */
  #installedData: DataCopy | undefined;
  /** The results of the current `collect`, by block. */
  #values: unknown[] = [];
  /** The async loops that are running or queued, and the end of the last one. */
  #pending = 0;
  #queue: Promise<unknown> = Promise.resolve();
  /** Why a thread has ended. */
  #ending: Error | undefined;
  #closing: Promise<unknown> | undefined;
  readonly #forgetProgramEnd: () => void;

  constructor(
    size: number,
    threads: TeamThreads,
    memory: TeamMemory,
    bodies: ReadonlyMap<string, Body>,
    data: DataCopy,
  ) {
    this.#size = size;
    this.#threads = threads;
    this.#memory = memory;
    this.#caller = new Caller(memory.control, size);
    this.#names = [...bodies.keys()];
    this.#data = new ThreadData([...bodies.values()], memory.args);
    this.#stalls = new StallWatcher(memory, CALLER);
    this.#msPerIndex = new Float64Array(bodies.size).fill(1);
    this.#loopCounts = new Uint32Array(bodies.size);
    for (const [at, body] of [...bodies.values()].entries())
      if (!types.isAsyncFunction(body) && !types.isGeneratorFunction(body)) this.#indices.set(this.#names[at], at);
    this.#latestData = data;
    this.#useTeamData(data);
    this.#forgetProgramEnd = atProgramEnd({
      settle: () => threads.settle(),
      mayEndEarly: () => threads.needsLoop, // A team cannot start its threads again, so it otherwise stays usable.
      needsLoop: () => threads.needsLoop,
      end: () => this.close(false).catch(failAtProgramEnd),
      isUsableAtExit: () => !threads.hasLostMember,
      finish: () => {
        if (this.#pending > 0 || nesting.isInLoop) return ignore; // The program has called process.exit(), or has crashed.
        this.#closing ??= Promise.resolve();
        return threads.endBlocking();
      },
    });
  }

  bodyNamed(name: string): number {
    const index = this.#indices.get(name);
    if (index !== undefined) return index;
    if (this.#names.includes(name)) throw notSynchronous(name);
    throw typeError(`Expected the name of an exported function (${this.#names.join(', ')}), found ${quoted(name)}.`);
  }

  setData(data: unknown): void {
    this.#requireOpen();
    const copy = copyOf(data);
    if (this.#pending === 0) this.#useTeamData(copy);
    this.#latestData = copy;
  }

  run(call: LoopCall): LoopResult {
    this.#requireIdle();
    if (call.data === undefined) {
      this.#useTeamData(this.#latestData);
      return this.#run(call);
    }
    this.#install('loop', copyOf(call.data));
    try {
      return this.#run(call);
    } finally {
      this.#install('loop', undefined);
    }
  }

  runAsync({ loop, data, reduction }: LoopCall, signal: AbortSignal | undefined): Promise<LoopResult> {
    this.#requireOpen();
    const loopData = data === undefined ? undefined : copyOf(data);
    const queued: QueuedLoop = { loop, reduction, signal, teamData: this.#latestData, loopData };
    this.#threads.supervisor.ref(); // a waitAsync keeps no process alive
    // Loops on the team's data settle in order: a program may await only the last one, and then use their arrays.
    if (this.#pending++ > 0) return this.#enqueue(queued, loopData && signal);
    const result = this.#runQueued(queued);
    this.#queue = result.then(ignore, ignore);
    return result;
  }

  /** @param leave - takes the loop out of the queue, and drops its data. */
  #enqueue(queued: QueuedLoop | undefined, leave: AbortSignal | undefined): Promise<LoopResult> {
    return new Promise((resolve, reject) => {
      const unsubscribe = onAbort(leave, () => {
        queued = undefined;
        unsubscribe();
        reject(leave?.reason);
        this.#endPending();
      });
      this.#queue = this.#queue.then(() => {
        if (queued === undefined) return;
        unsubscribe();
        return this.#runQueued(queued).then(resolve, reject);
      });
    });
  }

  async #runQueued({ loop, reduction, signal, teamData, loopData }: QueuedLoop): Promise<LoopResult> {
    const unsubscribe = onAbort(signal, () => stop(this.#memory.control));
    try {
      signal?.throwIfAborted();
      if (loopData) this.#install('loop', loopData);
      else this.#useTeamData(teamData);
      this.#fork(loop, ASYNC);
      await this.#caller.joinAsync();
      if (isStopped(this.#memory.control)) this.#fail(signal?.aborted ? [signal.reason] : []);
    } finally {
      unsubscribe();
      if (loopData) this.#install('loop', undefined);
      this.#endPending();
    }
    return this.#resultOf(loop, reduction);
  }

  async close(isForced: boolean): Promise<void> {
    if (isForced) {
      this.#ending = codedError(
        'ERR_CROSSCORE_CLOSED',
        'The team was closed with force before this loop had finished.',
      );
      // It is deferred, because a blocking loop whose function has called `close` would wait forever for dead threads.
      void Promise.resolve().then(() => this.#threads.force());
    }
    this.#closing ??= this.#queue.then(() => {
      this.#forgetProgramEnd();
      return this.#threads.end();
    });
    await this.#closing;
  }

  #requireOpen(): void {
    if (nesting.isInLoop) throw nestedLoop();
    if (this.#closing) throw codedError('ERR_CROSSCORE_CLOSED', 'The team is closed. Start another one.');
  }

  #requireIdle(): void {
    this.#requireOpen();
    if (this.#pending > 0)
      throw codedError('ERR_CROSSCORE_INVALID_STATE', 'An async loop of this team is pending. Await it first.');
  }

  /** Between two rounds. */
  #install(scope: Scope, copy: DataCopy | undefined): void {
    const teamData = scope === 'team' ? copy : this.#installedData;
    this.#installedData = undefined;
    this.#data.update(scope, copy);
    this.#threads.postData({ scope, copy: copy?.toPosted() });
    this.#installedData = teamData;
  }

  #useTeamData(copy: DataCopy): void {
    if (copy !== this.#installedData) this.#install('team', copy);
  }

  #endPending(): void {
    if (--this.#pending > 0) return;
    this.#threads.supervisor.unref();
    this.#useTeamData(this.#latestData);
  }

  #run({ loop, reduction }: LoopCall): LoopResult {
    this.#fork(loop, 0);
    const isTimed = this.#loopCounts[loop.body]++ % TIMED_EVERY === 0;
    const startMs = isTimed ? nowMs() : 0;
    let thrown: unknown[] | undefined;
    nesting.isInLoop = true;
    waitWatcher.current = this.#stalls;
    try {
      runLoop(this.#memory, 0, this.#data.bound, this.#deliver);
    } catch (error) {
      thrown = [error];
      stop(this.#memory.control);
    }
    waitWatcher.current = undefined;
    nesting.isInLoop = false;
    if (isTimed) this.#msPerIndex[loop.body] = (nowMs() - startMs) / (loop.to - loop.from || 1);
    this.#stalls.setState(BLOCKED);
    this.#caller.join();
    if (isStopped(this.#memory.control)) this.#fail(thrown);
    return this.#resultOf(loop, reduction);
  }

  /** It clones too, so that a result is the same on whichever thread its block runs. */
  readonly #deliver: Deliver = (block, value) => {
    this.#values[block] = unpack(cloneValue(Copy.of(value, {}).packed));
  };

  #fork(loop: Loop, kind: number): void {
    if (this.#ending) throw this.#ending;
    this.#threads.resume();
    if (loop.keeps === VALUES) this.#values = Array.from({ length: blocksOf(loop) });
    this.#stalls.setState(kind === ASYNC ? FREE : WORKING);
    writeLoop(this.#memory, loop, this.#maxUnits(loop));
    this.#caller.fork(loop.isStatic ? kind | STATIC : kind);
  }

  #maxUnits(loop: Loop): number {
    if (loop.isStatic) return this.#size;
    const units = this.#size * this.#unitsPerThread(loop);
    return loop.isFineGrained ? Math.max(units, MAX_PARTIALS) : units;
  }

  /** With n units, the overhead is n × their cost + the loop's time / n. A power of two keeps the ranges of a repeated loop the same. */
  #unitsPerThread({ body, from, to }: Loop): number {
    const best = Math.sqrt((this.#msPerIndex[body] * (to - from)) / UNIT_COST_MS);
    return 1 << (31 - Math.clz32(Math.min(MAX_UNITS_PER_THREAD, Math.max(MIN_UNITS_PER_THREAD, best))));
  }

  /** After a loop that was stopped. @param own - what this thread has to throw, if anything. */
  #fail(own: readonly unknown[] = []): never {
    this.#caller.resume();
    const errors = [...own, ...this.#threads.takeReports(this.#takeValues())];
    // Threads time out because they wait for one that has failed, so its error goes first.
    const [first] = [...errors.filter((error) => !isTimeout(error)), ...errors];
    this.#ending ??= this.#threads.takeEnding();
    throw this.#ending ?? first;
  }

  #takeValues(): unknown[] {
    const values = this.#values;
    this.#values = [];
    return values;
  }

  #resultOf(loop: Loop, reduction: Reduction | undefined): LoopResult {
    if (loop.keeps !== VALUES) return reduction && this.#reduce(loop, reduction);
    const values = this.#takeValues();
    const errors = this.#threads.takeReports(values);
    if (errors.length > 0) throw errors[0];
    return values;
  }

  /** In the order of the blocks. A loop in `combine` would overwrite their results. */
  #reduce(loop: Loop, { combine, initial }: Reduction): number {
    const { partials } = this.#memory;
    const blocks = blocksOf(loop);
    let result = initial;
    nesting.isInLoop = true;
    try {
      for (let block = 0; block < blocks; block++) result = combine(result, partials[block]); // plain: after the join
    } finally {
      nesting.isInLoop = false;
    }
    return result;
  }
}
