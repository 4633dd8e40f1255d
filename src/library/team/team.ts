/** Threads that run loops over shared arrays together with their caller, like OpenMP's `parallel for`. */
import { getEnvironmentData, type ResourceLimits } from 'node:worker_threads';
import { codedError, typeError } from '../memory/errors.ts';
import { requireWhole } from '../memory/whole-number.ts';
import { requireOptions } from '../options.ts';
import { requireLimit, requireResourceLimits } from '../pool/pool-options.ts';
import { MAX_TIMEOUT_MS } from '../pool/pool-timer.ts';
import { type CloseOptions, isForced } from '../threads/close-options.ts';
import { requireModuleUrl } from '../threads/module-url.ts';
import { availableCpus, type Pinning, pinAs, pinningOf } from '../threads/pinning.ts';
import { failAtProgramEnd } from '../threads/program-end.ts';
import { signalOf } from '../waiting/limits.ts';
import { copyOf } from './data-copy.ts';
import { createTeamMemory, type Keeps, NOTHING, NUMBERS, VALUES } from './loop.ts';
import { type AsyncLoopOptions, type LoopOptions, loopOf, requireLoopOptions } from './loop-options.ts';
import { importBodies } from './team-data.ts';
import { type LoopResult, nestedLoop, nesting, type Reduction, TeamLoops } from './team-loops.ts';
import { IN_TEAM } from './team-messages.ts';
import { TeamThreads } from './team-threads.ts';

export interface TeamOptions<Data = unknown> {
  /**
   * The third argument of each function. Every thread gets a read-only copy, as by `structuredClone`, so its typed arrays
   * must be on a `SharedArrayBuffer`.
   *
   * A loop that writes to the copy fails.
   */
  readonly data?: Data;
  /** How many threads work on a loop, the caller included. Default: one for each CPU of `pin`, or else `os.availableParallelism()`. */
  readonly threads?: number | undefined;
  /**
   * Pins each thread to a CPU: `chooseCpus('cores')` of `crosscore/machine`. The caller gets the first, until `close()`. A
   * failure is a process warning.
   */
  readonly pin?: Pinning | undefined;
  /** The heap and stack limits of each thread but the caller, as for a `Worker`. */
  readonly resourceLimits?: ResourceLimits | undefined;
  /**
   * How long `close()` and the end of the program wait for a thread's timers, connections and writes, before they terminate
   * the thread and fail. Default: `Infinity`.
   */
  readonly closeTimeoutMs?: number | undefined;
}

type BodyOf<Data, Result> = (from: number, to: number, data: Data, ...args: never[]) => Result;
type AnyLoops = Record<string, (from: number, to: number, data: unknown, ...args: number[]) => number>;
/** The names of the synchronous functions that take a range, and return a `Result`. */
type BodyName<M, Result = unknown> = {
  [K in keyof M]: M[K] extends BodyOf<never, PromiseLike<unknown>>
    ? never
    : M[K] extends BodyOf<never, Result>
      ? K
      : never;
}[keyof M] &
  string;
type ArgsOf<F> = F extends (
  from: never,
  to: never,
  data: never,
  ...args: infer Args extends (number | undefined)[]
) => unknown
  ? Args
  : never;
type DataFor<F> = F extends BodyOf<infer Data, unknown> ? Data : never;
/** Without the type of the module, any function may return any value. */
type ValueOf<M, K extends keyof M> = string extends keyof M
  ? unknown
  : M[K] extends BodyOf<never, infer Result>
    ? Result
    : never;
/** What all of the functions need. */
type DataOf<M> = {
  [K in BodyName<M>]: M[K] extends BodyOf<infer Data, unknown> ? (data: Data) => void : never;
}[BodyName<M>] extends (data: infer All) => void
  ? All
  : never;

/**
 * Start a team of threads for parallel loops over shared arrays. Each thread imports `module`, whose functions take a range
 * of indices: `(from, to, data, ...numbers)`. `M` is the type of the module, and is not checked at run time.
 *
 * An idle team uses no CPU time and keeps no process alive.
 *
 * @example
 * await using threads = await team(new URL('./steps.js', import.meta.url), { data: { grid, next } });
 * threads.for('relax', rows, dt); // export function relax(from, to, { grid, next }, dt) { … }
 */
export async function team<M = AnyLoops>(module: URL | string, options: TeamOptions<DataOf<M>> = {}): Promise<Team<M>> {
  requireOptions('team', options, 'data', 'threads', 'pin', 'resourceLimits', 'closeTimeoutMs');
  const url = String(module);
  requireModuleUrl(module);
  if (nesting.isInLoop) throw nestedLoop();
  if (getEnvironmentData(IN_TEAM))
    throw codedError(
      'ERR_CROSSCORE_INVALID_STATE',
      'A thread of a team cannot start a team. Put the functions in a module of their own.',
    );
  const pin = pinningOf(options.pin);
  const {
    threads: size = pin?.cpus.length ?? availableCpus(),
    resourceLimits,
    closeTimeoutMs = Number.POSITIVE_INFINITY,
  } = options;
  requireWhole('threads', size, 1, 1024);
  requireLimit('closeTimeoutMs', closeTimeoutMs, 0, MAX_TIMEOUT_MS);
  if (resourceLimits !== undefined) requireResourceLimits(resourceLimits);
  const data = copyOf(options.data);

  const memory = createTeamMemory(size);
  const threads = new TeamThreads(size, { module: url, memory, pin, resourceLimits }, closeTimeoutMs);
  try {
    const names = await threads.started();
    threads.supervisor.unref();
    const bodies = await importBodies(url);
    if (names.some((found) => String(found) !== String([...bodies.keys()])))
      throw typeError('The module exports other functions in a worker than in this thread. Export the same in both.');
    const loops = new TeamLoops(size, threads, memory, bodies, data);
    return new Team(size, loops, pin && (await pinAs(pin, 0, 'team')));
  } catch (error) {
    await threads.supervisor.terminate();
    throw error;
  }
}

const SUM: Reduction = { combine: (a, b) => a + b, initial: 0 };

async function closeTeam(loops: TeamLoops, unpin: (() => void) | undefined, options: CloseOptions = {}): Promise<void> {
  await loops.close(isForced(options)).finally(unpin);
}

const dropped = /* @__PURE__ */ new FinalizationRegistry<() => Promise<void>>((close) =>
  close().catch(failAtProgramEnd),
);

export class Team<M = AnyLoops> implements AsyncDisposable {
  /** How many threads work on a loop. */
  readonly threads: number;
  readonly #loops: TeamLoops;
  readonly #close: (options?: CloseOptions) => Promise<void>;

  constructor(threads: number, loops: TeamLoops, unpin: (() => void) | undefined) {
    this.threads = threads;
    this.#loops = loops;
    this.#close = closeTeam.bind(undefined, loops, unpin);
    dropped.register(this, this.#close, this);
  }

  /**
   * Call the function `name` with ranges that cover each index once, on all threads, and block until they have returned.
   * If a call throws, no further range starts, and the error is thrown once none is running. The team stays usable, unless
   * one of its threads has ended.
   *
   * The caller cannot receive from a queue meanwhile. If all threads wait for 10 s without a timeout, at objects that no thread
   * outside the team has opened, the loop fails with `ERR_CROSSCORE_TIMEOUT`. While the process has other threads, which might
   * still open them, it prints a warning and goes on waiting.
   *
   * @param args - up to 16 numbers, which follow the data.
   */
  for<K extends BodyName<M>>(name: K, range: number | LoopOptions<DataFor<M[K]>>, ...args: ArgsOf<M[K]>): void {
    this.#run('for', name, range, args, NOTHING);
  }

  /** As `for`, and add up what the calls return. The result has the same bits for any number of threads and either schedule. */
  sum<K extends BodyName<M, number>>(
    name: K,
    range: number | LoopOptions<DataFor<M[K]>>,
    ...args: ArgsOf<M[K]>
  ): number {
    return this.#run('sum', name, range, args, NUMBERS, SUM) as number;
  }

  /**
   * As `sum`, with another operation. `combine` runs in this thread, in the order of the ranges.
   *
   * @example const hottest = threads.reduce('max', cells, Math.max, -Infinity);
   */
  reduce<K extends BodyName<M, number>>(
    name: K,
    range: number | LoopOptions<DataFor<M[K]>>,
    combine: (a: number, b: number) => number,
    initial: number,
    ...args: ArgsOf<M[K]>
  ): number {
    return this.#run('reduce', name, range, args, NUMBERS, reductionOf(combine, initial)) as number;
  }

  /**
   * As `for`, and return what the calls return, in the order of their ranges. Each value is copied as by `structuredClone`. The
   * ranges do not depend on the number of threads.
   *
   * @example const primes = threads.collect('primesIn', 1e7).flat();
   */
  collect<K extends BodyName<M>>(
    name: K,
    range: number | LoopOptions<DataFor<M[K]>>,
    ...args: ArgsOf<M[K]>
  ): ValueOf<M, K>[] {
    return this.#run('collect', name, range, args, VALUES) as ValueOf<M, K>[];
  }

  /** As `for`, but another thread works in the caller's place. Async loops run in the order of the calls; a blocking one throws meanwhile. */
  async forAsync<K extends BodyName<M>>(
    name: K,
    range: number | AsyncLoopOptions<DataFor<M[K]>>,
    ...args: ArgsOf<M[K]>
  ): Promise<void> {
    await this.#runAsync('forAsync', name, range, args, NOTHING);
  }

  /** As `sum`, without blocking. */
  async sumAsync<K extends BodyName<M, number>>(
    name: K,
    range: number | AsyncLoopOptions<DataFor<M[K]>>,
    ...args: ArgsOf<M[K]>
  ): Promise<number> {
    return this.#runAsync('sumAsync', name, range, args, NUMBERS, SUM) as Promise<number>;
  }

  /** As `reduce`, without blocking. */
  async reduceAsync<K extends BodyName<M, number>>(
    name: K,
    range: number | AsyncLoopOptions<DataFor<M[K]>>,
    combine: (a: number, b: number) => number,
    initial: number,
    ...args: ArgsOf<M[K]>
  ): Promise<number> {
    return this.#runAsync('reduceAsync', name, range, args, NUMBERS, reductionOf(combine, initial)) as Promise<number>;
  }

  /** As `collect`, without blocking. */
  async collectAsync<K extends BodyName<M>>(
    name: K,
    range: number | AsyncLoopOptions<DataFor<M[K]>>,
    ...args: ArgsOf<M[K]>
  ): Promise<ValueOf<M, K>[]> {
    return this.#runAsync('collectAsync', name, range, args, VALUES) as Promise<ValueOf<M, K>[]>;
  }

  /**
   * Replace the data for the loops that are called afterwards; pending ones keep theirs. It posts a message to each thread: to
   * swap two arrays in each step, pass an index instead.
   */
  setData(data: DataOf<M>): void {
    this.#loops.setData(data);
  }

  /**
   * Let the pending async loops finish. Each thread then ends when it has nothing left to do, as a `Worker` does.
   * Garbage collection closes a team too. The options are those of a pool's `close`.
   */
  close(options?: CloseOptions): Promise<void> {
    dropped.unregister(this); // Its error would otherwise be reported again.
    return this.#close(options);
  }

  /** Calls `close()`, for `await using`. */
  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  #run(
    call: string,
    name: string,
    range: number | LoopOptions<unknown>,
    args: unknown[],
    keeps: Keeps,
    reduction?: Reduction,
  ): LoopResult {
    requireLoopOptions(call, range);
    const loop = loopOf(this.#loops.bodyNamed(name), range, args, keeps);
    return this.#loops.run({ loop, data: typeof range === 'object' ? range.data : undefined, reduction });
  }

  #runAsync(
    call: string,
    name: string,
    range: number | AsyncLoopOptions<unknown>,
    args: unknown[],
    keeps: Keeps,
    reduction?: Reduction,
  ): Promise<LoopResult> {
    requireLoopOptions(call, range, 'signal');
    const loop = loopOf(this.#loops.bodyNamed(name), range, args, keeps);
    const { data, signal }: Partial<AsyncLoopOptions<unknown>> = typeof range === 'object' ? range : {};
    return this.#loops.runAsync({ loop, data, reduction }, signalOf({ signal }));
  }
}

function reductionOf(combine: Reduction['combine'], initial: number): Reduction {
  if (typeof combine !== 'function' || typeof initial !== 'number')
    throw typeError("A reduction takes a function and an initial number: reduce('max', length, Math.max, -Infinity).");
  return { combine, initial };
}
