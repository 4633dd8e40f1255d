/** Loads a user's module and reports what it is or, given its shape, how its object behaves.
 * The module may change globals, leave timers behind or never return. */

import { parentPort, workerData } from 'node:worker_threads';
import type { MessageShape, ReplyShape } from '../contract.ts';
import { STDERR, writeOutputDirectly } from '../library/threads/output.ts';
import { sharedRanges } from '../machine/memory/shared-ranges.ts';
import { adapterIn } from './adapter.ts';
import { asyncMethods } from './async-methods.ts';
import { capturedMemory } from './captured-memory.ts';
import { withPlace } from './error-place.ts';
import { load } from './load.ts';
import { hasReply, messageIn } from './message-export.ts';
import { openerFor, withOpenedObjects } from './opener.ts';
import { type Scenario, scenariosIn } from './scenario.ts';
import { type Host, type Inspected, inspectExports, type ScenarioShape } from './shape.ts';
import { sharesState } from './shares-state.ts';
import { thrownText } from './thrown.ts';

const HOST: Omit<Host, 'openObjects'> = {
  clone(value) {
    const copy = structuredClone(value);
    return { copy, hasSharedMemory: sharedRanges(copy).length > 0 };
  },
  withPlace,
};

type InspectedMessage = { message?: MessageShape; reply?: ReplyShape } | { complaints: string[] };

const port = parentPort!;
port.ref(); // an async method may wait without keeping the thread alive
const { prepared, shape, probe } = workerData;
if (shape) writeOutputDirectly(STDERR); // a method may log why it throws
const inspected = await load(prepared)
  .then(({ exports }) => inspect(exports))
  .catch((error): Inspected => ({ complaints: [withPlace(error, `It throws ${thrownText(error)}`)] }));
port.postMessage({ inspected });

async function inspect(exports: unknown): Promise<Inspected | string[] | { sharesState: boolean } | InspectedMessage> {
  if (probe === 'message') {
    const message = messageIn(exports);
    const isOnlyMessage = message !== undefined && !('open' in adapterIn(exports)) && scenariosIn(exports).size === 0;
    return isOnlyMessage ? inspectMessageFile(exports) : {};
  }
  if (probe === 'async-methods') return asyncMethods(await withOpenedObjects(adapterIn(exports), prepared), shape);
  if (probe === 'two-instances')
    return { sharesState: await sharesState(await withOpenedObjects(adapterIn(exports), prepared), shape) };
  const open = await openerFor(prepared);
  const found = inspectExports(exports, { ...HOST, openObjects: (clone) => open(clone) });
  if (!('scenarios' in found)) return found;
  const scenarios: ScenarioShape[] = [];
  const byName = scenariosIn(exports);
  for (const scenario of found.scenarios) {
    const { threads = [] } = byName.get(scenario.name) as Scenario;
    // Data that defeats it, such as a very long linked list, must not end the run.
    scenarios.push({ ...scenario, captured: await capturedMemory(threads, prepared).catch(() => []) });
  }
  return { ...found, scenarios };
}

/** Only these imports need the library. */
async function inspectMessageFile(exports: unknown): Promise<InspectedMessage> {
  const found = (await import('./message-sample.ts')).inspectMessage(messageIn(exports));
  if ('complaints' in found || !hasReply(exports)) return found;
  return { ...found, ...(await (await import('./reply-sample.ts')).inspectReply(exports, found.message)) };
}
