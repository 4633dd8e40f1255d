/** The options of `pool()`: their meanings, defaults and checks. */

import { type ResourceLimits, SHARE_ENV, type WorkerOptions } from 'node:worker_threads';
import { rangeError, typeError } from '../memory/errors.ts';
import { quoted, typeName } from '../memory/quoted.ts';
import { requireWhole } from '../memory/whole-number.ts';
import { requireOptions, strayOption } from '../options.ts';
import { availableCpus, type Pinning, pinningOf } from '../threads/pinning.ts';
import { MAX_TIMEOUT_MS } from './pool-timer.ts';
import { type Posted, Unpacked } from './pool-values.ts';

export interface PoolOptions {
  /** How many threads take calls and items of maps, each one at a time. Default: one for each CPU of `pin`, or else `os.availableParallelism()`. */
  readonly threads?: number | undefined;
  /**
   * How many calls of `run` may wait for a thread. While `threads + maxQueue` are pending, further ones are rejected with
   * an error named `QueueFullError`. Default: `Infinity`.
   */
  readonly maxQueue?: number | undefined;
  /**
   * How long `close()` and the end of the program wait for an abandoned task, and then for a thread's timers, connections,
   * writes and returned streams, before they terminate the thread. Pending work has no time limit. Default: 5,000 for an
   * abandoned task, and no limit for the rest.
   */
  readonly closeTimeoutMs?: number | undefined;
  /**
   * How long items and calls that were aborted, or whose map has failed, may hold all threads before the pool replaces
   * these threads for work that waits. Default: 3,000. With `Infinity`, no more than `threads` tasks ever run at once.
   */
  readonly replaceAfterMs?: number | undefined;
  /**
   * With `'any'`, a thread that such a task has held for `replaceAfterMs` is replaced even if others are free, so pending work
   * gets its full number of `threads`. Default: `'all'`.
   */
  readonly replaceWhen?: 'all' | 'any' | undefined;
  /**
   * End a thread that has had no task and no open stream for this long, once its event loop is empty. Until then it takes
   * tasks. Its module's state ends with it, and later work starts a new thread. Default: `Infinity`.
   */
  readonly idleTimeoutMs?: number | undefined;
  /** Pins each thread to a CPU: `chooseCpus('cores')` of `crosscore/machine`. A failure is a process warning. */
  readonly pin?: Pinning | undefined;
  /** The `workerData` of each thread, copied at the call. Default: an empty object. */
  readonly workerData?: unknown;
  /** The `process.env` of each thread, or `SHARE_ENV`, as for a `Worker`. Default: a copy of this thread's, as it is when the first one starts. */
  readonly env?: WorkerOptions['env'] | undefined;
  /** The Node.js options of each thread, as for a `Worker`. Default: those of this thread. */
  readonly execArgv?: readonly string[] | undefined;
  /**
   * The heap and stack limits of each thread, as for a `Worker`. A thread that exceeds its heap ends, which fails its task;
   * if it overshoots by much at once, Node.js aborts the process.
   */
  readonly resourceLimits?: ResourceLimits | undefined;
}

export interface Settings {
  readonly threads: number;
  readonly maxQueue: number;
  readonly closeTimeoutMs: number;
  readonly abandonedTimeoutMs: number;
  readonly replaceAfterMs: number;
  readonly replaceWhen: 'all' | 'any';
  readonly idleTimeoutMs: number;
  readonly pin: Pinning | undefined;
  readonly workerData: Posted;
  /** Returns the options for a thread that starts now. */
  workerOptions(): WorkerOptions;
}

const LIMITS = ['maxOldGenerationSizeMb', 'maxYoungGenerationSizeMb', 'codeRangeSizeMb', 'stackSizeMb'];

export function settingsOf(options: PoolOptions): Settings {
  const own = ['threads', 'maxQueue', 'closeTimeoutMs', 'replaceAfterMs', 'replaceWhen', 'idleTimeoutMs'];
  requireOptions('pool', options, ...own, 'workerData', 'env', 'execArgv', 'resourceLimits', 'pin');
  const pin = pinningOf(options.pin);
  const {
    threads = pin?.cpus.length ?? availableCpus(),
    maxQueue = Number.POSITIVE_INFINITY,
    closeTimeoutMs = Number.POSITIVE_INFINITY,
    replaceAfterMs = 3000,
    replaceWhen = 'all',
    idleTimeoutMs = Number.POSITIVE_INFINITY,
  } = options;
  requireWhole('threads', threads, 1, 1024);
  requireLimit('maxQueue', maxQueue, 0, 2 ** 32);
  requireLimit('closeTimeoutMs', closeTimeoutMs, 0, MAX_TIMEOUT_MS);
  requireLimit('replaceAfterMs', replaceAfterMs, 1, MAX_TIMEOUT_MS); // from 1, as doubling it bounds the threads
  requireLimit('idleTimeoutMs', idleTimeoutMs, 0, MAX_TIMEOUT_MS);
  if (replaceWhen !== 'all' && replaceWhen !== 'any')
    throw typeError(`Expected replaceWhen to be 'all' or 'any', found ${quoted(replaceWhen)}.`);
  const { workerData = {} } = options;
  return {
    threads,
    maxQueue,
    closeTimeoutMs,
    abandonedTimeoutMs: options.closeTimeoutMs ?? 5000,
    replaceAfterMs,
    replaceWhen,
    idleTimeoutMs,
    pin,
    workerOptions: workerOptionsOf(options),
    workerData: new Unpacked({ keepsBuffers: false }, workerData).snapshot(),
  };
}

export function requireLimit(name: string, value: number, least: number, most: number): void {
  if (value !== Number.POSITIVE_INFINITY) requireWhole(name, value, least, most, 'correct it, or pass Infinity');
}

/** `Worker` would report a wrong type only when work arrives, and ignores a wrong limit. */
function workerOptionsOf({ env, execArgv, resourceLimits }: PoolOptions): Settings['workerOptions'] {
  if (env !== undefined && env !== SHARE_ENV && (typeof env !== 'object' || env === null || Array.isArray(env)))
    throw typeError(
      `Expected env to be an object or SHARE_ENV, found ${typeName(env)}: write { ...process.env, NAME: 'value' }.`,
    );
  if (execArgv !== undefined && !(Array.isArray(execArgv) && execArgv.every((flag) => typeof flag === 'string')))
    throw typeError(`Expected execArgv to be an array of strings, found ${quoted(execArgv)}: write ['--no-warnings'].`);
  if (resourceLimits !== undefined) requireResourceLimits(resourceLimits);
  const copies: WorkerOptions = {
    argv: process.argv.slice(2),
    env: typeof env === 'object' ? { ...env } : env,
    execArgv: execArgv?.slice(),
    resourceLimits: resourceLimits && { ...resourceLimits },
  };
  if (env !== undefined) return () => copies;
  let firstEnv: NodeJS.ProcessEnv | undefined;
  return () => {
    firstEnv ??= { ...process.env };
    // Given an `env`, Worker rejects some flags in its NODE_OPTIONS. So it gets one only if it must.
    return JSON.stringify(firstEnv) === JSON.stringify(process.env) ? copies : { ...copies, env: firstEnv };
  };
}

export function requireResourceLimits(limits: ResourceLimits): void {
  const stray = strayOption(limits, LIMITS);
  if (stray !== undefined)
    throw typeError(
      `Expected resourceLimits with ${LIMITS.join(', ')}; found ${stray}: write { maxOldGenerationSizeMb: 256 }.`,
    );
  for (const [name, sizeMb] of Object.entries(limits))
    if (sizeMb !== undefined && !(Number.isFinite(sizeMb) && sizeMb >= 0))
      throw rangeError(`Expected ${name} to be a number of megabytes, found ${quoted(sizeMb)}: correct it.`);
}
