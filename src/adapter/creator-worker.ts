/** The thread of creator.ts. */
import { type MessagePort, parentPort, workerData } from 'node:worker_threads';
import type { CreateOptions } from './adapter.ts';
import { type AdapterSource, loadAdapter } from './connection.ts';
import type { Created } from './creator.ts';
import { withPlace } from './error-place.ts';

const { source, port, replies } = workerData as { source: AdapterSource; port: MessagePort; replies: Int32Array };
const adapter = await loadAdapter(source);
port.on('message', (options: CreateOptions) => {
  try {
    port.postMessage({ shared: adapter.create(options) } satisfies Created);
  } catch (error) {
    port.postMessage({ failure: withPlace(error) } satisfies Created);
  }
  Atomics.add(replies, 0, 1); // [release] after the message; pairs with the load in creator.ts
  Atomics.notify(replies, 0); // pairs with its wait
});
parentPort!.postMessage('loaded');
