/** Runs a function in a new thread, as the module of a user's worker would run. */
import { once } from 'node:events';
import { MessagePort, Worker } from 'node:worker_threads';

type Crosscore = typeof import('../../src/library/index.ts');

const INDEX = new URL('../../src/library/index.ts', import.meta.url).href;

/**
 * The thread, which posts what `code` returns.
 *
 * @param code - sees nothing but its arguments.
 */
export function start<D, R>(
  data: D,
  code: (data: D, crosscore: Crosscore) => R | Promise<R>,
  transferList: MessagePort[] = [],
): Worker {
  return new Worker(
    `const { parentPort, workerData: { data, index } } = require('node:worker_threads');
     import(index).then(async (crosscore) => parentPort.postMessage(await (${code})(data, crosscore)));`,
    { eval: true, workerData: { data, index: INDEX }, transferList },
  );
}

/** As `start`. Resolves to what `code` returns, once the worker has ended; rejects if it throws. */
export async function inWorker<D, R>(data: D, code: (data: D, crosscore: Crosscore) => R | Promise<R>): Promise<R> {
  const worker = start(data, code);
  let result: R | undefined;
  worker.on('message', (message: R) => {
    result = message;
  });
  await once(worker, 'exit'); // rejects with the worker's error
  return result as R;
}

/** As `start`, for a function that a module exports: it may use the rest of that module. */
export function startExport(url: string, name: string, data: unknown): Worker {
  const ports = data instanceof MessagePort ? [data] : [];
  return start({ url, name, data }, async ({ url, name, data }) => (await import(url))[name](data), ports);
}
