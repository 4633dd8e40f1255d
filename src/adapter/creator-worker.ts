/** The thread of creator.ts. */

import { type MessagePort, parentPort, workerData } from 'node:worker_threads';
import type { Adapter, CreateOptions } from './adapter.ts';
import { type AdapterSource, loadAdapter, loadScenario } from './connection.ts';
import type { Created } from './creator.ts';
import { withPlace } from './error-place.ts';
import type { Scenario } from './scenario.ts';

const { source, port, replies } = workerData as { source: AdapterSource; port: MessagePort; replies: Int32Array };
const adapter = source.isScenario ? asAdapter(await loadScenario(source)) : await loadAdapter(source);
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

/** `explore` passes no argument, so a parameter with a default value keeps it here too. */
function asAdapter(scenario: Scenario): Pick<Adapter, 'create'> {
  return { create: ({ threads }) => (scenario.setup.length > 0 ? scenario.setup({ threads }) : scenario.setup()) };
}
