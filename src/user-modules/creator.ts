/** Calls an adapter's `create`, or the `setup` of a file's scenarios, in a worker, so that the module's timers, output and globals stay out of the main thread. */

import { fileURLToPath } from 'node:url';
import { MessageChannel, type MessagePort, receiveMessageOnPort, type Worker } from 'node:worker_threads';
import { ExplainedError, type Reason, reason } from '../io/reason.ts';
import { ContractError } from '../kernel/registry.ts';
import { runningTime } from '../machine/threads/running-time.ts';
import type { CreateOptions } from './adapter.ts';
import { conditionFlags } from './conditions.ts';
import type { AdapterSource } from './connection.ts';
import type { Differences, Kinds } from './copies.ts';
import type { PortPlace } from './ports.ts';
import type { SetupOptions } from './scenario.ts';
import { startThread } from './start-thread.ts';
import { loadFailure, threadFailure } from './thread-failure.ts';

export interface Created {
  readonly shared: unknown;
  readonly ports: readonly PortPlace[];
  /** Only a scenario has these two. */
  readonly kinds?: Kinds;
  readonly differences?: Differences;
}

export interface Request {
  readonly options: CreateOptions | SetupOptions;
  readonly exportName: string;
}

export type Reply = Created | { readonly failure: Reason };
export type Creator = (options: Request['options'], exportName?: string) => Created;

const TIMEOUT_MS = 20_000;
const POLL_MS = 100;

/**
 * The function blocks, and returns a structured clone. The worker does not keep the process alive.
 *
 * @throws ContractError if the module does not load.
 */
export async function startCreator(source: AdapterSource): Promise<Creator> {
  let thread = new CreatorThread(source);
  const failure = await thread.loaded;
  if (failure) throw new ContractError(`${fileURLToPath(source.prepared.url)} cannot be used: ${failure.text}`);
  const method = source.isScenario ? 'setup()' : 'create()';
  const hanging = new Set<string>();
  return (options, exportName = 'default') => {
    if (!hanging.has(exportName)) {
      const reply = thread.ask({ options, exportName });
      if (reply && 'shared' in reply) return reply;
      if (reply) throw new ExplainedError(reason`${method} failed: ${reply.failure}`);
      hanging.add(exportName);
      thread = new CreatorThread(source); // for the file's other scenarios
    }
    throw new ExplainedError(`The module has failed: ${method} takes over ${TIMEOUT_MS / 1000} s.`);
  };
}

class CreatorThread {
  /** Resolves when the module has loaded, or with the reason why it has not. */
  readonly loaded: Promise<Reason | undefined>;
  readonly #worker: Worker;
  readonly #port: MessagePort;
  readonly #replies = new Int32Array(new SharedArrayBuffer(4));
  #failure: Reason | undefined;

  constructor(source: AdapterSource) {
    const { port1, port2: port } = new MessageChannel();
    this.#port = port1;
    const worker = startThread(new URL('./creator-worker.ts', import.meta.url), {
      workerData: { source, port, replies: this.#replies },
      transferList: [port],
      execArgv: ['--no-warnings', ...conditionFlags()],
    });
    this.#worker = worker;
    this.loaded = new Promise<Reason | undefined>((resolve) => {
      const fail = (failure: Reason): void => {
        this.#failure ??= failure;
        resolve(failure);
      };
      worker.once('message', () => resolve(undefined));
      worker.on('error', (error) => fail(threadFailure(error)));
      worker.on('exit', () =>
        fail(loadFailure(new ExplainedError('It ends the thread that loads it'), source.prepared).crosscoreReason),
      );
    }).finally(() => worker.unref());
  }

  /** Without a reply in time, it ends the thread and returns `undefined`. */
  ask(request: Request): Reply | undefined {
    if (this.#failure !== undefined) throw new ExplainedError(reason`The module has failed: ${this.#failure}`);
    this.#port.postMessage(request);
    for (const ranMs = runningTime(2 * POLL_MS); ranMs() <= TIMEOUT_MS; ) {
      const seen = Atomics.load(this.#replies, 0); // [acquire] before the port is read; pairs with the worker's add
      const reply: Reply | undefined = receiveMessageOnPort(this.#port)?.message;
      if (reply) return reply;
      Atomics.wait(this.#replies, 0, seen, POLL_MS); // pairs with the worker's notify
    }
    void this.#worker.terminate();
    return undefined;
  }
}
