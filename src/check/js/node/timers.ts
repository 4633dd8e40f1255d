/** `node:timers` and `node:timers/promises` in virtual time. */
import { AsyncResource } from 'node:async_hooks';
import { promisify } from 'node:util';
import { perThread, running } from '../running.ts';
import { eventLoop } from './event-loop.ts';
import { nodeError, requireCallback } from './gaps.ts';

type Callback = (...args: unknown[]) => void;

const MAX_DELAY_MS = 2 ** 31 - 1;

/** The timeouts that were converted to numbers, which count from 1. */
const numbered = perThread((): Timeout[] => []);

/** A callback that keeps the event loop alive while it is pending, unless it is unreferenced. */
class Scheduled {
  protected isPending = false;
  protected readonly call: () => void;
  #hasRef = true;

  constructor(callback: Callback, args: unknown[]) {
    requireCallback(callback);
    const context = new AsyncResource(new.target.name);
    this.call = () => context.runInAsyncScope(callback, this, ...args);
  }

  hasRef(): boolean {
    return this.#hasRef;
  }

  ref(): this {
    this.#hasRef = true;
    return this.setPending(this.isPending);
  }

  unref(): this {
    this.#hasRef = false;
    return this.setPending(this.isPending);
  }

  close(): this {
    return this.setPending(false);
  }

  [Symbol.dispose](): void {
    this.close();
  }

  protected setPending(isPending: boolean): this {
    this.isPending = isPending;
    if (isPending && this.#hasRef) running().refs.add(this);
    else running().refs.delete(this);
    return this;
  }
}

class Immediate extends Scheduled {
  constructor(callback: Callback, args: unknown[]) {
    super(callback, args);
    this.setPending(true);
    eventLoop().setImmediate(() => {
      if (this.isPending) this.close().call();
    });
  }
}

export class Timeout extends Scheduled {
  readonly #delayUs: number;
  readonly #repeats: boolean;
  #task = 0;
  #isCleared = false;

  constructor(callback: Callback, ms: number, args: unknown[], repeats: boolean) {
    super(callback, args);
    this.#delayUs = 1000 * (ms >= 1 && ms <= MAX_DELAY_MS ? Math.trunc(ms) : 1);
    this.#repeats = repeats;
    this.refresh();
  }

  refresh(): this {
    if (this.#isCleared) return this;
    const thread = running();
    this.#cancel();
    this.#task = thread.newTask();
    thread.perform({ kind: 'timer', operand: this.#delayUs, task: this.#task, detail: this.#repeats && 'interval' });
    thread.onTask(this.#task, () => {
      thread.guard(this.setPending(false).call);
      if (this.#repeats) this.refresh();
    });
    return this.setPending(true);
  }

  override close(): this {
    this.#cancel();
    this.#isCleared = true;
    return super.close();
  }

  [Symbol.toPrimitive](): number {
    return numbered().indexOf(this) + 1 || numbered().push(this);
  }

  #cancel(): void {
    if (this.isPending) running().perform({ kind: 'cancel', task: this.#task });
  }
}

function clearTimeout(timer: unknown): void {
  const found = typeof timer === 'number' || typeof timer === 'string' ? numbered()[Number(timer) - 1] : timer;
  if (found instanceof Timeout) found.close();
}

interface Options {
  readonly signal?: AbortSignal;
  readonly ref?: boolean;
}

function promised<T>(schedule: (done: () => void) => Scheduled, value: T, { signal, ref }: Options = {}): Promise<T> {
  const aborted = (): Error =>
    Object.assign(nodeError('ABORT_ERR', 'The operation was aborted', Error), {
      name: 'AbortError',
      cause: signal!.reason,
    });
  if (signal?.aborted) return Promise.reject(aborted());
  const { promise, resolve, reject } = Promise.withResolvers<T>();
  const timer = schedule(() => resolve(value));
  if (ref === false) timer.unref();
  if (!signal) return promise;
  const abort = (): void => {
    timer.close();
    reject(aborted());
  };
  signal.addEventListener('abort', abort);
  return promise.finally(() => signal.removeEventListener('abort', abort));
}

function delay(ms = 0, value?: unknown, options?: Options): Promise<unknown> {
  return promised((done) => new Timeout(done, ms, [], false), value, options);
}

function immediate(value?: unknown, options?: Options): Promise<unknown> {
  return promised((done) => new Immediate(done, []), value, options);
}

export const TIMER_PROMISES = {
  setTimeout: delay,
  setImmediate: immediate,
  async *setInterval(ms: number, value?: unknown, options?: Options): AsyncGenerator<unknown> {
    for (;;) yield await delay(ms, value, options);
  },
  scheduler: { wait: (ms: number, options?: Options) => delay(ms, undefined, options), yield: () => immediate() },
};

export const TIMERS = {
  setTimeout: (callback: Callback, ms = 0, ...args: unknown[]) => new Timeout(callback, ms, args, false),
  setInterval: (callback: Callback, ms = 0, ...args: unknown[]) => new Timeout(callback, ms, args, true),
  setImmediate: (callback: Callback, ...args: unknown[]): object => new Immediate(callback, args),
  clearTimeout,
  clearInterval: clearTimeout,
  clearImmediate(timer: unknown): void {
    if (timer instanceof Immediate) timer.close();
  },
};
Object.assign(TIMERS.setTimeout, { [promisify.custom]: delay });
Object.assign(TIMERS.setImmediate, { [promisify.custom]: immediate });

/** `AbortSignal.timeout`. */
export function timeoutSignal(ms: number): AbortSignal {
  const controller = new AbortController();
  const abort = (): void =>
    controller.abort(new DOMException('The operation was aborted due to timeout', 'TimeoutError'));
  TIMERS.setTimeout(abort, ms).unref();
  return controller.signal;
}
