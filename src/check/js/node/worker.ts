/** `new Worker` for the code under test: the parent's object, and the worker's side of its events. */
import { AsyncResource } from 'node:async_hooks';
import { EventEmitter } from 'node:events';
import { isAbsolute } from 'node:path';
import { Readable } from 'node:stream';
import { pathToFileURL } from 'node:url';
import { inspect } from 'node:util';
import real, { type WorkerOptions } from 'node:worker_threads';
import { type Message, signalOf, WORKER_QUEUE, workerBuffer } from '../mailboxes.ts';
import { perThread, running } from '../running.ts';
import { channel } from './diagnostics.ts';
import { nodeError, notModelled, withGaps } from './gaps.ts';
import { listen, MessagePort, type Transfers, take, unpack } from './ports.ts';
import { outputSinks, threadProcess, variables } from './process.ts';

/** What a worker runs. */
export interface MainModule {
  /** A URL, or with `isEval` the code itself. */
  readonly source: string;
  readonly isEval: boolean;
  /** Of `--require` and `--import`. */
  readonly preloads: readonly string[];
}

/** A worker's first message. */
export interface Start {
  readonly main: MainModule;
  readonly workerData: unknown;
  readonly environment: Map<unknown, unknown>;
  readonly variables: ReturnType<typeof variables>;
  readonly argv: string[];
  readonly execArgv: string[];
  readonly threadName: string;
  readonly isChildProcess: boolean;
}

/** What `node:worker_threads` tells a thread about itself. */
export const ownThread = perThread(() => ({
  parentPort: null as object | null,
  workerData: null as unknown,
  threadName: '',
  isChildProcess: false,
  environment: new Map<unknown, unknown>(),
}));

interface Options extends WorkerOptions {
  /** Whether the thread stands for a process from `fork`. */
  readonly isChildProcess?: boolean;
}

function queueOf(threadId: number, byte: number): number {
  return running().cellAt(workerBuffer(threadId), byte, 4);
}

export class Worker extends EventEmitter {
  readonly performance = notModelled('Worker.performance');
  readonly #id: number;
  readonly #port: MessagePort;
  readonly #options: WorkerOptions;
  /** By file descriptor. */
  readonly #outputs: Readable[] = [];
  /** Listeners run in the async context that has created the worker. */
  readonly #context = new AsyncResource('WORKER');
  #isOnline = false;
  #hasExited = false;

  constructor(file: string | URL, options: Options = {}) {
    super();
    const detail = MessagePort.pack('start', startOf(file, options), options.transferList);
    const id = running().perform({ kind: 'create', detail });
    this.#id = id;
    this.#options = options;
    this.#port = new MessagePort(queueOf(id, WORKER_QUEUE.PARENT));
    running().refs.add(id);
    this.#listen(WORKER_QUEUE.END, (message) => this.#onEnd(message));
    const forward = (value: unknown): void => this.#emit('message', value);
    this.on('removeListener', (event) => {
      if (event === 'message' && this.listenerCount(event) === 0) this.#port.off(event, forward);
    });
    this.on('newListener', (event) => {
      if (event === 'message') this.#port.on(event, forward);
      if (event === 'exit') this.#hear(WORKER_QUEUE.END);
      if (event !== 'online') return;
      this.#hear(WORKER_QUEUE.ONLINE);
      this.#listen(WORKER_QUEUE.ONLINE, () => this.#comeOnline());
    });
    process.nextTick(() => threadProcess().emit('worker', this));
    channel('worker_threads').publish({ worker: this });
  }

  get threadId(): number {
    return this.#isGone() ? -1 : this.#id;
  }

  get threadName(): string | null {
    return this.#isGone() ? null : (this.#options.name ?? '');
  }

  get resourceLimits(): object {
    return { ...this.#options.resourceLimits };
  }

  get stdin(): null {
    return this.#options.stdin ? running().uses('Worker.stdin') : null;
  }

  get stdout(): Readable {
    return this.#output(1);
  }

  get stderr(): Readable {
    return this.#output(2);
  }

  postMessage(value: unknown, transfers?: Transfers): void {
    if (!this.#hasExited) this.#port.postMessage(value, transfers);
  }

  ref(): void {
    if (!this.#hasExited) running().refs.add(this.#id);
  }

  unref(): void {
    running().refs.delete(this.#id);
    this.#port.unref();
  }

  terminate(): Promise<number | undefined> {
    if (this.#isGone()) return Promise.resolve(undefined);
    this.ref();
    running().perform({ kind: 'terminate', value: this.#id });
    return new Promise((resolve) => this.once('exit', resolve));
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.terminate();
  }

  #listen(byte: number, callback: (message: Message) => void): void {
    listen(queueOf(this.#id, byte), (message) => this.#context.runInAsyncScope(callback, this, message));
  }

  /** From now on, the search tries each order of this queue's events (unheard.ts). */
  #hear(byte: number): void {
    running().mailboxes.heard.add(queueOf(this.#id, byte));
  }

  #isGone(): boolean {
    this.#hear(WORKER_QUEUE.END);
    return this.#hasExited;
  }

  #output(fd: number): Readable {
    if (this.#outputs.length > 0) return this.#outputs[fd];
    running().needs('output');
    for (const one of [1, 2]) this.#outputs[one] = new Readable({ read() {} });
    if (this.#isGone()) this.#endOutput();
    else if (running().has('output')) this.#listen(WORKER_QUEUE.OUTPUT, (message) => this.#onOutput(message));
    return this.#outputs[fd];
  }

  #onOutput({ value }: Message): void {
    const [fd, bytes] = value as [number, Uint8Array];
    this.#outputs[fd].push(Buffer.from(bytes));
  }

  #endOutput(): void {
    const next = () => running().has('output') && take(queueOf(this.#id, WORKER_QUEUE.OUTPUT), 'deliver');
    for (let left = next(); left; left = next()) this.#onOutput(left);
    for (const output of this.#outputs) output?.push(null);
  }

  #comeOnline(): void {
    if (this.#isOnline) return;
    this.#isOnline = true;
    this.emit('online');
  }

  #emit(event: string, value: unknown): void {
    this.#comeOnline();
    this.emit(event, value);
  }

  /** All messages precede `exit`, but `error` may overtake them. */
  #onEnd({ event, value }: Message): void {
    if (event === 'error') {
      const [error, properties] = unpack(value as [unknown, object?]);
      this.#emit('error', properties ? Object.assign(error as Error, properties) : error);
      return;
    }
    if (!this.#isOnline && take(queueOf(this.#id, WORKER_QUEUE.ONLINE), 'deliver')) this.#comeOnline();
    const next = () => MessagePort.receive(this.#port, 'deliver');
    for (let left = next(); left; left = next()) this.#port.emit('message', left.message);
    this.unref();
    this.#hasExited = true;
    if (this.#outputs.length > 0) this.#endOutput();
    if (this.listenerCount('exit') > 0) this.#hear(WORKER_QUEUE.END);
    this.emit('exit', value);
    this.removeAllListeners();
  }
}
withGaps('Worker', real.Worker.prototype, Worker.prototype);

function startOf(file: string | URL, options: Options): Start {
  const { env, workerData, argv = [], execArgv = threadProcess().execArgv } = options;
  const isEval = Boolean(options.eval);
  if (!isEval && typeof file === 'string' && !isAbsolute(file) && !/^\.\.?[\\/]/.test(file))
    throw nodeError(
      'ERR_WORKER_PATH',
      `The worker script or module filename must be an absolute path or a relative path starting with './' or '../'. Received "${file}"`,
    );
  const source = String(isEval || file instanceof URL ? file : pathToFileURL(file));
  const isShared = env === real.SHARE_ENV;
  variables().isShared ||= isShared;
  const given = typeof env === 'object' ? env : undefined;
  const json = given ? JSON.stringify(given, (key, value) => (key === '' ? value : String(value))) : variables().json;
  return {
    main: { source, isEval, preloads: preloadsOf(given?.NODE_OPTIONS ?? '', execArgv) },
    workerData,
    environment: ownThread().environment,
    variables: { json, isShared },
    argv: argv.map(String),
    execArgv,
    threadName: options.name ?? '',
    isChildProcess: options.isChildProcess ?? false,
  };
}

function preloadsOf(nodeOptions: string, execArgv: readonly string[]): string[] {
  const words = (nodeOptions.match(/(?:"(?:\\.|[^"\\])*"|[^\s"])+/g) ?? []).map((word) =>
    word.includes('"') ? word.replace(/\\(.)|"/g, '$1') : word,
  );
  const flags = [...words, ...execArgv].flatMap((word) => /^(--[\w-]+)=(.*)/.exec(word)?.slice(1) ?? word);
  const unknown = flags.find((flag) =>
    /^(?:-C|--(?:(?:experimental-)?loader|conditions|unhandled-rejections))$/.test(flag),
  );
  if (unknown) running().uses(`a Worker with ${unknown}`);
  return flags.filter((_, at) => ['-r', '--require', '--import'].includes(flags[at - 1]));
}

/** Sets up the running thread as the worker that its parent has asked for. */
export function startWorker(): MainModule {
  const thread = running();
  const queue = queueOf(thread.threadId, WORKER_QUEUE.CHILD);
  const start = unpack(take(queue, 'deliver')!.value as Start);
  const { workerData, environment, threadName, isChildProcess } = start;
  Object.assign(ownThread(), {
    parentPort: new MessagePort(queue),
    workerData,
    environment,
    threadName,
    isChildProcess,
  });
  Object.assign(variables(), start.variables);
  threadProcess().argv.push(...start.argv);
  threadProcess().execArgv = start.execArgv;
  for (const fd of thread.has('output') ? [1, 2] : [])
    outputSinks().set(fd, (bytes) => {
      const detail = MessagePort.pack('output', [fd, bytes]);
      thread.perform({ kind: 'send', cell: queueOf(thread.threadId, WORKER_QUEUE.OUTPUT), detail });
    });
  thread.perform({ kind: 'send', cell: queueOf(thread.threadId, WORKER_QUEUE.ONLINE), detail: signalOf('online') });
  return start.main;
}

/** Sends an uncaught error to the parent. Unlike a message, it keeps its name and its properties. */
export function reportError(error: unknown): void {
  const isCloneable = (value: unknown): boolean => {
    try {
      return Boolean(MessagePort.pack('error', value));
    } catch {
      return false;
    }
  };
  const fields =
    error instanceof Error && !(error instanceof DOMException) && Object.entries({ ...error, name: error.name });
  const properties = fields && Object.fromEntries(fields.filter(isCloneable));
  const detail = MessagePort.pack('error', isCloneable(error) ? [error, properties] : [inspect(error)]);
  running().perform({ kind: 'send', cell: queueOf(running().threadId, WORKER_QUEUE.END), detail });
}
