/** Runs the loops of a team, one at a time. */

import { types } from 'node:util';
import { codedError, typeError } from '../../memory/errors.ts';
import { quoted } from '../../memory/quoted.ts';
import { nowMs, perThread } from '../threads/host.ts';
import { onAbort } from '../waiting/on-abort.ts';
import { type Body, BoundBodies } from './bound-bodies.ts';
import { ASYNC, Caller, isStopped, STATIC, stop } from './fork-join.ts';
import { blocksOf, type Loop, notSynchronous, runLoop, type TeamMemory, writeLoop } from './loop.ts';
import { copyOf } from './team-data.ts';
import type { TeamThreads } from './team-threads.ts';

export type Combine = (a: number, b: number) => number;

/** A unit costs a claim and a call, and the last one leaves the other threads idle. */
const MIN_UNITS_PER_THREAD = 4;
const MAX_UNITS_PER_THREAD = 256;
/** What the claim and the call cost together. */
const UNIT_COST_MS = 1e-4;
/** Reading the clock twice would cost a short loop several percent. */
const TIMED_EVERY = 16;

/** Of all teams of this thread. */
export const nesting = /* @__PURE__ */ perThread('loops', () => ({ isInLoop: false }));

export function nestedLoop(): Error {
  return codedError('ERR_CROSSCORE_INVALID_STATE', 'Parallel loops cannot be nested. Make the inner one a plain loop.');
}

export class TeamLoops {
  readonly #size: number;
  readonly #threads: TeamThreads;
  readonly #memory: TeamMemory;
  readonly #caller: Caller;
  readonly #names: readonly string[];
  readonly #bodies: readonly Body[];
  readonly #indices = new Map<string, number>();
  /** By body, in its last timed loop. */
  readonly #msPerIndex: Float64Array;
  readonly #loopCounts: Uint32Array;
  #bound!: BoundBodies;
  /** The async loops that are running or queued, and the end of the last one. */
  #pending = 0;
  #queue: Promise<unknown> = Promise.resolve();
  /** Why a thread has ended. */
  #ending: Error | undefined;
  #closing: Promise<unknown> | undefined;

  constructor(size: number, threads: TeamThreads, memory: TeamMemory, bodies: ReadonlyMap<string, Body>) {
    this.#size = size;
    this.#threads = threads;
    this.#memory = memory;
    this.#caller = new Caller(memory.control, size);
    this.#names = [...bodies.keys()];
    this.#bodies = [...bodies.values()];
    this.#msPerIndex = new Float64Array(bodies.size).fill(1);
    this.#loopCounts = new Uint32Array(bodies.size);
    for (const [at, body] of this.#bodies.entries())
      if (!types.isAsyncFunction(body) && !types.isGeneratorFunction(body)) this.#indices.set(this.#names[at], at);
  }

  bodyNamed(name: string): number {
    const index = this.#indices.get(name);
    if (index !== undefined) return index;
    if (this.#names.includes(name)) throw notSynchronous(name);
    throw typeError(`Expected the name of an exported function (${this.#names.join(', ')}), found ${quoted(name)}.`);
  }

  setData(data: unknown): void {
    this.#requireIdle();
    const copy = copyOf(data);
    this.#bound = new BoundBodies(this.#bodies, copy, this.#memory.args);
    this.#threads.postData(copy);
    this.#caller.announceData();
  }

  run(loop: Loop, combine?: Combine, initial: number = 0): number {
    this.#requireIdle();
    this.#fork(loop, 0);
    const isTimed = this.#loopCounts[loop.body]++ % TIMED_EVERY === 0;
    const startMs = isTimed ? nowMs() : 0;
    let thrown: unknown[] | undefined;
    nesting.isInLoop = true;
    try {
      runLoop(this.#memory, 0, this.#bound);
    } catch (error) {
      thrown = [error];
      stop(this.#memory.control);
    }
    nesting.isInLoop = false;
    if (isTimed) this.#msPerIndex[loop.body] = (nowMs() - startMs) / (loop.to - loop.from || 1);
    this.#caller.join();
    if (isStopped(this.#memory.control)) this.#fail(thrown);
    return combine ? this.#reduce(loop, combine, initial) : initial;
  }

  runAsync(loop: Loop, signal: AbortSignal | undefined, combine?: Combine, initial: number = 0): Promise<number> {
    this.#requireOpen();
    const { supervisor } = this.#threads;
    const run = async (): Promise<number> => {
      const unsubscribe = onAbort(signal, () => stop(this.#memory.control));
      try {
        signal?.throwIfAborted();
        this.#fork(loop, ASYNC);
        await this.#caller.joinAsync();
        if (isStopped(this.#memory.control)) this.#fail(signal?.aborted ? [signal.reason] : []);
      } finally {
        unsubscribe();
        if (--this.#pending === 0) supervisor.unref();
      }
      return combine ? this.#reduce(loop, combine, initial) : initial;
    };
    supervisor.ref(); // a waitAsync keeps no process alive
    const result = this.#pending++ === 0 ? run() : this.#queue.then(run);
    this.#queue = result.catch(() => {});
    return result;
  }

  async close(): Promise<void> {
    this.#closing ??= this.#queue.then(() => this.#threads.supervisor.terminate());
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

  #fork(loop: Loop, kind: number): void {
    if (this.#ending) throw this.#ending;
    writeLoop(this.#memory, loop, this.#size * (loop.isStatic ? 1 : this.#unitsPerThread(loop)));
    this.#caller.fork(loop.isStatic ? kind | STATIC : kind);
  }

  /** With n units, the overhead is n × their cost + the loop's time / n. A power of two keeps the ranges of a repeated loop the same. */
  #unitsPerThread({ body, from, to }: Loop): number {
    const best = Math.sqrt((this.#msPerIndex[body] * (to - from)) / UNIT_COST_MS);
    return 1 << (31 - Math.clz32(Math.min(MAX_UNITS_PER_THREAD, Math.max(MIN_UNITS_PER_THREAD, best))));
  }

  /** After a loop that was stopped. @param own - what this thread has to throw, if anything. */
  #fail(own: readonly unknown[] = []): never {
    this.#caller.resume();
    const [first] = [...own, ...this.#threads.takeErrors()];
    this.#ending = this.#threads.takeEnding();
    throw this.#ending ?? first;
  }

  /** In the order of the blocks. A loop in `combine` would overwrite their results. */
  #reduce(loop: Loop, combine: Combine, initial: number): number {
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
