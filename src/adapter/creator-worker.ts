/** The thread of creator.ts. */

import { type MessagePort, parentPort, workerData } from 'node:worker_threads';
import type { CreateOptions } from './adapter.ts';
import { type AdapterSource, loadAdapter, loadScenario } from './connection.ts';
import type { Created, Reply } from './creator.ts';
import { withPlace } from './error-place.ts';
import { findPorts, portsAt } from './ports.ts';
import type { Scenario, SetupOptions } from './scenario.ts';
import { optionsUse } from './setup-options.ts';

const { source, port, replies } = workerData as { source: AdapterSource; port: MessagePort; replies: Int32Array };
const scenario = source.isScenario ? (await loadScenario(source)).scenario : undefined;
const adapter = source.isScenario ? undefined : (await loadAdapter(source)).adapter;
port.on('message', (options: CreateOptions & SetupOptions) => {
  try {
    const shared = scenario ? callSetup(scenario, options) : adapter?.create(options);
    const ports = scenario ? findPorts(shared) : [];
    port.postMessage({ shared, ports } satisfies Created, portsAt(ports));
  } catch (error) {
    port.postMessage({ failure: withPlace(error) } satisfies Reply);
  }
  Atomics.add(replies, 0, 1); // [release] after the message; pairs with the load in creator.ts
  Atomics.notify(replies, 0); // pairs with its wait
});
parentPort!.postMessage('loaded');

function callSetup(scenario: Scenario, options: SetupOptions): unknown {
  const use = optionsUse(scenario, Object.keys(options));
  if (use === 'keeps-default') return scenario.setup();
  try {
    return scenario.setup(options);
  } catch (error) {
    if (use === 'reads' || scenario.setup.length > 0) throw error;
    return scenario.setup(); // a factory such as `setup: ring` rejects options that it does not know
  }
}
