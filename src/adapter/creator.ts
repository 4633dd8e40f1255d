/** Calls an adapter's `create` in a worker, so that the module's timers, output and globals stay out of the main thread. */

import { fileURLToPath } from 'node:url';
import { MessageChannel, receiveMessageOnPort } from 'node:worker_threads';
import { ContractError } from '../kernel/registry.ts';
import { runningTime } from '../machine/threads/running-time.ts';
import type { CreateOptions } from './adapter.ts';
import type { AdapterSource } from './connection.ts';
import type { PortPlace } from './ports.ts';
import type { SetupOptions } from './scenario.ts';
import { startThread } from './start-thread.ts';
import { loadFailure, threadFailure } from './thread-failure.ts';

export interface Created {
  readonly shared: unknown;
  readonly ports: readonly PortPlace[];
}

export type Reply = Created | { readonly failure: string };
export type Creator = (options: CreateOptions | SetupOptions) => Created;

const TIMEOUT_MS = 20_000;
const POLL_MS = 100;

/**
 * The function blocks, and returns a structured clone. The worker does not keep the process alive.
 *
 * @throws ContractError if the module does not load.
 */
export async function startCreator(source: AdapterSource): Promise<Creator> {
  const { port1, port2: port } = new MessageChannel();
  const replies = new Int32Array(new SharedArrayBuffer(4));
  const worker = startThread(new URL('./creator-worker.ts', import.meta.url), {
    workerData: { source, port, replies },
    transferList: [port],
    execArgv: ['--no-warnings'],
  });
  let failure: string | undefined;
  await new Promise((resolve, reject) => {
    const fail = (reason: string): void => {
      failure ??= reason;
      reject(new ContractError(`${fileURLToPath(source.prepared.url)} cannot be used: ${failure}`));
    };
    worker.once('message', resolve);
    worker.on('error', (error) => fail(threadFailure(error)));
    worker.on('exit', () => fail(loadFailure('It ends the thread that loads it', source.prepared).message));
  });
  worker.unref();
  const method = source.isScenario ? 'setup()' : 'create()';
  return (options) => {
    port1.postMessage(options);
    const ranMs = runningTime(2 * POLL_MS);
    while (failure === undefined) {
      const seen = Atomics.load(replies, 0); // [acquire] before the port is read; pairs with the worker's add
      const created: Reply | undefined = receiveMessageOnPort(port1)?.message;
      if (created && 'shared' in created) return created;
      if (created) throw new Error(`${method} failed: ${created.failure}`);
      if (ranMs() > TIMEOUT_MS) failure = `${method} takes over ${TIMEOUT_MS / 1000} s.`;
      Atomics.wait(replies, 0, seen, POLL_MS); // pairs with the worker's notify
    }
    throw new Error(`The module has failed: ${failure}`);
  };
}
