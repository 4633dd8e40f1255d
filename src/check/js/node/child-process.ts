/** `node:child_process`. A process from `fork` is a simulated thread that shares no memory. No other command can run. */
import real, { type ForkOptions } from 'node:child_process';
import { EventEmitter } from 'node:events';
import { resolve } from 'node:path';
import type { Readable } from 'node:stream';
import { Unavailable } from '../execution.ts';
import { running } from '../running.ts';
import { nodeError, notModelled, withGaps } from './gaps.ts';
import { MessageChannel, MessagePort } from './ports.ts';
import { threadProcess } from './process.ts';
import { ownThread, Worker } from './worker.ts';

const SIGNALS = ['SIGINT', 'SIGKILL', 'SIGTERM'];

interface Channel {
  readonly port: MessagePort;
  readonly isJson: boolean;
}

/** Gives one end of the IPC channel to a `ChildProcess` or to the child's `process`. */
function connect(owner: EventEmitter, { port, isJson }: Channel): void {
  const forward = (message: unknown): unknown => owner.emit('message', message);
  const end = Object.assign(owner, {
    connected: true,
    channel: { ref: () => port.ref(), unref: () => port.unref() },
    send(message: unknown, ...rest: unknown[]): boolean {
      const callback = rest.find((one) => typeof one === 'function') as ((error: unknown) => void) | undefined;
      const error = end.connected ? null : nodeError('ERR_IPC_CHANNEL_CLOSED', 'Channel closed', Error);
      if (!error) port.postMessage(isJson ? JSON.parse(JSON.stringify(message)) : message);
      if (callback) process.nextTick(callback, error);
      else if (error) process.nextTick(() => owner.emit('error', error));
      return !error;
    },
    disconnect(): void {
      end.connected = false;
      port.close();
    },
  });
  port.on('close', () => {
    end.connected = false;
    owner.emit('disconnect');
  });
  const events = ['message', 'disconnect'];
  owner.on('newListener', (event) => events.includes(event) && port.on('message', forward));
  owner.on(
    'removeListener',
    () => events.some((event) => owner.listenerCount(event) > 0) || port.off('message', forward),
  );
}

export function connectToParent(): void {
  connect(Object.assign(threadProcess(), { pid: 1 + running().threadId }), ownThread().workerData as Channel);
  threadProcess().on(
    'newListener',
    (event) => SIGNALS.includes(event) && running().uses(`a ${event} listener in a child process`),
  );
}

class ChildProcess extends EventEmitter {
  readonly pid: number;
  readonly stdin: object | null;
  readonly stdout: Readable | null;
  readonly stderr: Readable | null;
  exitCode: number | null = null;
  signalCode: string | null = null;
  killed = false;
  readonly #worker: Worker;
  #signal: string | null = null;

  constructor(file: string | URL, argv: string[], options: ForkOptions) {
    super();
    const { cwd = '.', env, execArgv, silent, stdio = silent ? 'pipe' : 'inherit', serialization } = options;
    if (resolve(String(cwd)) !== process.cwd() || options.signal || options.timeout || options.detached)
      running().uses('fork() with cwd, signal, timeout or detached');
    const { port1, port2 } = new MessageChannel();
    const isJson = serialization !== 'advanced';
    const start = { argv, env, execArgv, workerData: { port: port2, isJson }, transferList: [port2 as never] };
    const worker = new Worker(file instanceof URL ? file : resolve(file), { ...start, isChildProcess: true });
    const isPiped = (fd: number): boolean => (Array.isArray(stdio) ? (stdio[fd] ?? 'pipe') : stdio) === 'pipe';
    this.#worker = worker;
    this.pid = 1 + worker.threadId;
    this.stdin = isPiped(0) ? notModelled('the stdin of a child process') : null;
    this.stdout = isPiped(1) ? worker.stdout : null;
    this.stderr = isPiped(2) ? worker.stderr : null;
    connect(this, { port: port1, isJson });
    worker.on('error', () => {}); // the parent sees only the exit code
    worker.on('exit', (code: number) => {
      const next = () => MessagePort.receive(port1, 'deliver');
      for (let left = next(); left; left = next()) this.emit('message', left.message);
      this.signalCode = code === 1 ? this.#signal : null;
      this.exitCode = this.signalCode ? null : code;
      this.emit('exit', this.exitCode, this.signalCode);
      void running()
        .later({ kind: 'post' })
        .then(() => this.emit('close', this.exitCode, this.signalCode));
    });
    process.nextTick(() => this.emit('spawn'));
  }

  kill(signal = 'SIGTERM'): boolean {
    if (!SIGNALS.includes(signal)) running().uses(`the signal ${signal}`);
    if (this.#worker.threadId < 0) return false;
    this.killed = true;
    this.#signal ??= signal;
    void this.#worker.terminate();
    return true;
  }

  ref(): void {
    this.#worker.ref();
  }

  unref(): void {
    this.#worker.unref();
  }
}
withGaps('ChildProcess', real.ChildProcess.prototype, ChildProcess.prototype);

/** Packages run commands to learn about the machine, and have a fallback. A program's own command is part of its work. */
function unavailable(name: string): () => never {
  return () => {
    const error = new Unavailable(`child_process.${name}`);
    const [, , caller] = String(error.stack).split('\n');
    if (!caller?.includes('node_modules')) running().uses(error.message);
    running().machine.untried.add(`a successful ${name}()`);
    throw error;
  };
}

export const CHILD_PROCESS = {
  fork: (file: string | URL, args?: string[] | ForkOptions, options: ForkOptions = {}): object =>
    Array.isArray(args) ? new ChildProcess(file, args, options) : new ChildProcess(file, [], args ?? options),
  execSync: unavailable('execSync'),
  execFileSync: unavailable('execFileSync'),
};
