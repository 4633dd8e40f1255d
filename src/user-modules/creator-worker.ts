/** The thread of creator.ts. */

import { type MessagePort, parentPort, workerData } from 'node:worker_threads';
import type { CreateOptions } from './adapter.ts';
import { type AdapterSource, adapterNamed, loadInWorker } from './connection.ts';
import { CREATE_IN_THREAD, differencesOf, kindsOf, partsOf } from './copies.ts';
import type { Created, Reply, Request } from './creator.ts';
import { withPlace } from './error-place.ts';
import { findPorts, portsAt } from './ports.ts';
import { type Scenario, type SetupOptions, scenarioNamed } from './scenario.ts';
import { optionsUse } from './setup-options.ts';

const { source, port, replies } = workerData as { source: AdapterSource; port: MessagePort; replies: Int32Array };
const { exports } = await loadInWorker(source.prepared);
const sourceText = [...source.prepared.files.values()].map((file) => file.source).join('\n');
port.on('message', ({ options, exportName }: Request) => {
  try {
    const created = source.isScenario
      ? withCopyFacts(callSetup(scenarioNamed(exports, exportName) as Scenario, options as SetupOptions))
      : { shared: adapterNamed(exports, source).create(options as CreateOptions), ports: [] };
    port.postMessage(created satisfies Created, portsAt(created.ports));
  } catch (error) {
    const isUncloneable = source.isScenario && error instanceof DOMException && error.name === 'DataCloneError';
    const failure = isUncloneable
      ? `Its data cannot be sent to threads. ${error.message} ${CREATE_IN_THREAD}`
      : withPlace(error);
    port.postMessage({ failure } satisfies Reply);
  }
  Atomics.add(replies, 0, 1); // [release] after the message; pairs with the load in creator.ts
  Atomics.notify(replies, 0); // pairs with its wait
});
parentPort!.postMessage('loaded');

function withCopyFacts(shared: unknown): Created {
  const parts = partsOf(shared);
  return { shared, ports: findPorts(shared), kinds: kindsOf(parts), differences: differencesOf(parts, sourceText) };
}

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
