/** The thread of creator.ts. */

import { type MessagePort, parentPort, workerData } from 'node:worker_threads';
import { ExplainedError, privateText, reason } from '../io/reason.ts';
import type { CreateOptions } from './adapter.ts';
import { type AdapterSource, adapterNamed, loadInWorker } from './connection.ts';
import { CREATE_IN_THREAD, differencesOf, kindsOf, partsOf } from './copies.ts';
import type { Created, Reply, Request } from './creator.ts';
import { reasonOf } from './error-reason.ts';
import { findPorts, portsAt } from './ports.ts';
import { type Scenario, type SetupOptions, scenarioNamed } from './scenario.ts';
import { optionsUse } from './setup-options.ts';
import { messageOf } from './thrown.ts';

const { source, port, replies } = workerData as { source: AdapterSource; port: MessagePort; replies: Int32Array };
const { exports } = await loadInWorker(source.prepared);
port.on('message', ({ options, exportName }: Request) => {
  try {
    if (source.isScenario) sendData(callSetup(scenarioNamed(exports, exportName) as Scenario, options as SetupOptions));
    else
      port.postMessage({
        shared: adapterNamed(exports, source).create(options as CreateOptions),
        ports: [],
      } satisfies Created);
  } catch (error) {
    port.postMessage({ failure: reasonOf(error) } satisfies Reply);
  }
  Atomics.add(replies, 0, 1); // [release] after the message; pairs with the load in creator.ts
  Atomics.notify(replies, 0); // pairs with its wait
});
parentPort!.postMessage('loaded');

function sendData(shared: unknown): void {
  try {
    const parts = partsOf(shared);
    const ports = findPorts(shared);
    const created: Created = { shared, ports, kinds: kindsOf(parts), differences: differencesOf(parts) };
    port.postMessage(created, portsAt(ports));
  } catch (error) {
    const cause = privateText(`${messageOf(error).replace(/\.?$/, '.')} `);
    throw new ExplainedError(reason`Its data cannot be sent to threads. ${cause}${CREATE_IN_THREAD}`);
  }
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
