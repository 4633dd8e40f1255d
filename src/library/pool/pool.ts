/** Threads that call the functions of a module: once, with each item of a list, or on every thread. */
import { codedError, rangeError, typeError } from '../memory/errors.ts';
import { quoted, typeName } from '../memory/quoted.ts';
import { requireOptions } from '../options.ts';
import { type CloseOptions, isForced } from '../threads/close-options.ts';
import { requireModuleUrl } from '../threads/module-url.ts';
import { signalOf } from '../waiting/limits.ts';
import { isNumericArray, type NumericArray } from './pool-arrays.ts';
import { Broadcast } from './pool-broadcast.ts';
import { copyOfItems } from './pool-items.ts';
import { Job, type MapIntoOptions, type MapOptions } from './pool-job.ts';
import { type Target, taskModules } from './pool-messages.ts';
import { type PoolOptions, type Settings, settingsOf } from './pool-options.ts';
import { Scheduler } from './pool-scheduler.ts';
import { parcelOf } from './pool-values.ts';

export type { CloseOptions, MapIntoOptions, MapOptions, NumericArray, PoolOptions };

export interface RunOptions {
  /**
   * Rejects the call at once with the signal's reason. If it is waiting, it never starts; if it runs, it is not interrupted.
   * `AbortSignal.timeout` also counts the time in the queue.
   */
  readonly signal?: AbortSignal | undefined;
}

export interface BroadcastOptions extends RunOptions {
  /**
   * Whether each thread that starts later makes the call too, before its first task. Pass `false` for work that happens once,
   * and `true` for a set-up that new threads repeat in order. `'latest'` is for a set-up that replaces an earlier one: new
   * threads repeat only the function's newest call with this value.
   */
  readonly replay: boolean | 'latest';
}

/** The names of a module's exported functions that need no more than the arguments `A`, and may return an `R`. */
type NameOf<M, A extends unknown[], R = unknown> = {
  [K in keyof M]: M[K] extends (...args: A) => unknown
    ? unknown extends ResultOf<M[K]>
      ? K
      : [ResultOf<M[K]>] extends [R]
        ? K
        : never
    : never;
}[keyof M] &
  string;
type FunctionName<M> = NameOf<M, [argument: never]>;
type MapperName<M, R = unknown> = NameOf<M, [item: never, index: never], R>;
type ArgumentOf<F> = F extends (...args: infer A) => unknown ? (A extends [] ? undefined : A[0]) : never;
type ResultOf<F> = F extends (...args: never[]) => infer R ? Awaited<R> : never;
/** The argument may be left out if the function needs none. */
type CallArguments<F> =
  undefined extends ArgumentOf<F>
    ? [argument?: ArgumentOf<F>, options?: RunOptions]
    : [argument: ArgumentOf<F>, options?: RunOptions];
type AnyModule = Record<string, (argument: unknown) => unknown>;

/** The exported functions of a module, called on the threads of a pool. `M` is the type of the module. */
export interface PoolModule<M> {
  /** As `run` of the pool: `run('hash', argument, options)`. */
  run<K extends FunctionName<M>>(name: K, ...rest: CallArguments<M[K]>): Promise<ResultOf<M[K]>>;
  /** As `map` of the pool with `into`. */
  map<K extends MapperName<M, T[number]>, T extends NumericArray>(
    name: K,
    items: Iterable<ArgumentOf<M[K]>>,
    options: MapIntoOptions<T>,
  ): Promise<T>;
  /** As `map` of the pool. */
  map<K extends MapperName<M>>(
    name: K,
    items: Iterable<ArgumentOf<M[K]>>,
    options?: MapOptions,
  ): Promise<ResultOf<M[K]>[]>;
  /** As `broadcast` of the pool: `broadcast('configure', argument, { replay: 'latest' })`. */
  broadcast<K extends FunctionName<M>>(
    name: K,
    argument: ArgumentOf<M[K]>,
    options: BroadcastOptions,
  ): Promise<ResultOf<M[K]>[]>;
}

/**
 * Create a thread pool for CPU-bound functions. Threads start on demand, and end when the pool is closed or
 * garbage-collected. If an item takes less than a few microseconds, a plain loop is faster.
 *
 * Piscina is the better tool if you need priorities, or to interrupt a task that has begun.
 *
 * @example
 * await using workers = pool();
 * const sizes = await workers.map(files, new URL('./resize.js', import.meta.url)); // export default (file) => …
 */
export function pool(options: PoolOptions = {}): Pool {
  return new Pool(settingsOf(options));
}

/** The default export, as the pool's own methods call it. Those of `module()` pass a string. */
const DEFAULT = Symbol('default');
type Name = string | typeof DEFAULT;

/** Threads refer to the scheduler and never to its Pool, so a Pool that the program has dropped can be collected. */
const dropped = /* @__PURE__ */ new FinalizationRegistry<Scheduler>((scheduler) => scheduler.drain());

export class Pool implements AsyncDisposable {
  /** How many calls and items run at a time. */
  readonly threads: number;
  readonly #scheduler: Scheduler;
  readonly #maxQueue: number;
  /** By the URL of the module and the name of the export. */
  readonly #targets = new Map<string, Map<Name, Target>>();
  #targetCount = 0;
  #lastTarget: Target | undefined;
  #lastName: Name | undefined;

  constructor(settings: Settings) {
    this.threads = settings.threads;
    this.#maxQueue = settings.maxQueue;
    this.#scheduler = new Scheduler(settings);
    dropped.register(this, this.#scheduler);
  }

  /** The number of calls of `run` that are waiting or running. Aborted ones do not count. */
  get pending(): number {
    return this.#scheduler.pendingCalls;
  }

  /**
   * Call the default export of `module` with `argument` on one of the threads, and return its result. Both are copied as
   * by `structuredClone`, the argument before `run` returns; use `transfer` to move buffers instead. A `Buffer` arrives as a
   * `Uint8Array`, except with `module`. If the function throws, the call is rejected with a copy of that error.
   *
   * @example const digest = await workers.run<string>(password, new URL('./hash.js', import.meta.url));
   */
  run<R>(argument: unknown, module: URL | string, options?: RunOptions): Promise<R> {
    return this.#run(module, DEFAULT, argument, options) as Promise<R>;
  }

  /** As the other `map`, with the results in the typed array `into`. Typed arrays over shared memory are read and written in place. */
  map<T extends NumericArray>(items: Iterable<unknown>, module: URL | string, options: MapIntoOptions<T>): Promise<T>;
  /**
   * Call the default export of `module` with each item and its index, and return the results in the order of the items.
   * Items and results are copied as by `structuredClone`, the items before `map` returns. Typed arrays over shared memory
   * stay shared.
   *
   * If a call throws, its thread ends, or an item or result cannot be copied, the map is rejected with `item 17 failed: …`.
   * That error's `cause` is the original one, with its `name`, `code`, `stack`, `cause` and other fields. To get the other
   * results, catch the error in the function and return it.
   *
   * After a failure or an abort no further item starts. Running items finish in the background, and later work waits for
   * their threads; see `replaceAfterMs` for items that never end.
   *
   * @param module - `new URL('./resize.js', import.meta.url)`; a promise or thenable that the function returns is awaited.
   */
  map<R>(items: Iterable<unknown>, module: URL | string, options?: MapOptions): Promise<R[]>;
  map(items: Iterable<unknown>, module: URL | string, options?: MapOptions): Promise<unknown> {
    return this.#map(module, DEFAULT, items, options);
  }

  /**
   * Call the default export of `module` once on every thread, and return the results in no particular order. It starts all
   * `threads`, and each makes this call before any later one. The first error rejects it.
   *
   * @example await workers.broadcast(dictionary, new URL('./load.js', import.meta.url), { replay: true });
   */
  broadcast<R>(argument: unknown, module: URL | string, options: BroadcastOptions): Promise<R[]> {
    return this.#broadcast(module, DEFAULT, argument, options) as Promise<R[]>;
  }

  /**
   * Return `run`, `map` and `broadcast` for the named exports of a module, with their types. `M` is not checked at run time.
   * A `Buffer` in an argument or a result of these arrives as a `Buffer`.
   *
   * @example
   * const images = workers.module<typeof import('./images.ts')>(new URL('./images.ts', import.meta.url));
   * const thumbnail = await images.run('resize', { path, width: 200 });
   */
  module<M = AnyModule>(module: URL | string): PoolModule<M> {
    const url = this.#targetOf(module, DEFAULT).module;
    return {
      run: (name: string, argument: unknown, options?: RunOptions) => this.#run(url, name, argument, options),
      map: (name: string, items: Iterable<unknown>, options?: MapOptions) => this.#map(url, name, items, options),
      broadcast: (name: string, argument: unknown, options: BroadcastOptions) =>
        this.#broadcast(url, name, argument, options),
    } as PoolModule<M>;
  }

  /**
   * Accept no more work, and let the pending calls and maps finish. Each thread then ends when it has nothing left to do, as
   * a `Worker` does. Resolves when all threads have exited, except those that serve a returned stream, which exit after it.
   *
   * `close({ force: true })` terminates the threads, and also cuts an earlier `close()` short.
   */
  async close(options: CloseOptions = {}): Promise<void> {
    if (isForced(options))
      this.#scheduler.terminate(
        codedError('ERR_CROSSCORE_CLOSED', 'The pool was closed with force before this work had finished.'),
      );
    await this.#scheduler.close();
  }

  /** Calls `close()`, for `await using`. */
  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  /** Not async, which would take a second promise. */
  #run(module: URL | string, name: Name, argument: unknown, options: RunOptions | undefined): Promise<unknown> {
    try {
      const target = this.#targetOf(module, name);
      if (options !== undefined) requireOptions('run', options, 'signal');
      const signal = this.#requireUsable('run', target, options?.signal);
      if (this.pending >= this.threads + this.#maxQueue) throw queueFull(this.#maxQueue);
      return this.#scheduler.call(target, parcelOf(argument, target), signal);
    } catch (error) {
      return Promise.reject(error);
    }
  }

  async #map(
    module: URL | string,
    name: Name,
    items: Iterable<unknown>,
    options: Partial<MapIntoOptions<NumericArray>> = {},
  ): Promise<unknown> {
    requireOptions('map', options, 'into', 'chunk', 'signal', 'onProgress');
    const { chunk = 1, signal, onProgress, into } = options;
    if (!(Number.isInteger(chunk) && chunk >= 1))
      throw rangeError(
        `Expected chunk to be a whole number from 1, found ${quoted(chunk)}: correct it, or leave it out.`,
      );
    const target = this.#targetOf(module, name);
    if (onProgress && typeof onProgress !== 'function')
      throw typeError(`Expected onProgress to be a function, found ${quoted(onProgress)}: pass (done, total) => ….`);
    if (into !== undefined && !isNumericArray(into))
      throw typeError(`Expected into to be a typed array, found ${typeName(into)}: pass new Float64Array(length).`);
    this.#requireUsable('map', target, signal);
    const all = copyOfItems(items, into, target);
    const { length } = all.list;
    this.#requireUsable('map', target, signal); // the iterator or a getter may have closed the pool or aborted the signal
    if (into && into.length !== length)
      throw rangeError(`Expected into to have ${length} elements, one for each item, found ${into.length}.`);
    if (length === 0) return into ?? [];
    return await this.#scheduler.run(new Job(all, target, { ...options }));
  }

  async #broadcast(
    module: URL | string,
    name: Name,
    argument: unknown,
    options: Partial<BroadcastOptions> = {},
  ): Promise<unknown> {
    requireOptions('broadcast', options, 'signal', 'replay');
    const { replay } = options;
    if (typeof replay !== 'boolean' && replay !== 'latest')
      throw typeError(
        `broadcast() needs the option replay, which says whether threads that start later repeat the call; found ${quoted(replay)}. Pass { replay: false } for work that happens once, { replay: true } for a set-up that new threads repeat in order, or { replay: 'latest' } to repeat only the newest call of this function.`,
      );
    const target = this.#targetOf(module, name);
    const signal = this.#requireUsable('broadcast', target, options.signal);
    return await this.#scheduler.run(new Broadcast(target, argument, replay, signal));
  }

  #targetOf(module: URL | string, name: Name): Target {
    const url = module instanceof URL ? module.href : String(module);
    if (this.#lastTarget?.module !== url || this.#lastName !== name) {
      this.#lastTarget = this.#targets.get(url)?.get(name) ?? this.#addTarget(module, url, name);
      this.#lastName = name;
    }
    return this.#lastTarget;
  }

  #addTarget(module: URL | string, url: string, name: Name): Target {
    requireModuleUrl(module);
    if (typeof name !== 'string' && name !== DEFAULT)
      throw typeError(
        `Expected the name of an exported function, found ${typeName(name)}: pass it first, as a string.`,
      );
    const isNamed = name !== DEFAULT;
    const target = { id: this.#targetCount++, module: url, name: isNamed ? name : 'default', keepsBuffers: isNamed };
    this.#targets.set(url, (this.#targets.get(url) ?? new Map()).set(name, target));
    return target;
  }

  #requireUsable(call: string, target: Target, signal: AbortSignal | undefined): AbortSignal | undefined {
    if (taskModules.has(target.module))
      throw codedError(
        'ERR_CROSSCORE_INVALID_STATE',
        `A thread of a pool has called ${call}() for ${target.module}, which it has itself loaded as a task. That could start threads without end. Make this call only if (isMainThread), or move the nested tasks to another module.`,
      );
    if (this.#scheduler.isClosed)
      throw codedError(
        'ERR_CROSSCORE_CLOSED',
        `The pool is closed: call ${call}() before close(), or make another pool.`,
      );
    return signal === undefined ? undefined : signalOf({ signal });
  }
}

function queueFull(maxQueue: number): Error {
  const message = `All threads of the pool are busy and its queue of ${maxQueue} calls is full: try again later, or raise maxQueue.`;
  return Object.assign(codedError('ERR_CROSSCORE_QUEUE_FULL', message), { name: 'QueueFullError' });
}
