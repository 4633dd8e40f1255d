/** What a measured thread gets in order to open an adapter's object. */

import { STDERR, writeOutputDirectly } from '../library/threads/output.ts';
import {
  type Adapter,
  type AdapterKind,
  adapterIn,
  type MethodName,
  type Methods,
  type OpenOptions,
} from './adapter.ts';
import type { Differences, Kinds } from './copies.ts';
import { load } from './load.ts';
import { withOpenedObjects } from './opener.ts';
import type { AssignedPort } from './ports.ts';
import type { Prepared } from './prepare.ts';
import { type Scenario, scenarioNamed } from './scenario.ts';
import { loadFailure } from './thread-failure.ts';

export interface AdapterSource {
  readonly prepared: Prepared;
  /** The export that is the adapter. Absent: the module itself is. */
  readonly exportName?: string;
  /** The export is a scenario, whose `setup` takes the place of `create`. */
  readonly isScenario?: true;
  /** The methods of the adapter's object that return a promise or another thenable. */
  readonly asyncMethods?: readonly MethodName[];
}

export interface Connection extends AdapterSource {
  readonly shared: unknown;
  readonly options: OpenOptions;
  /** The message ports that were taken out of `shared`. */
  readonly ports?: readonly AssignedPort[];
  readonly kinds?: Kinds | undefined;
  readonly differences?: Differences | undefined;
}

export function adapterNamed(exports: unknown, { exportName }: AdapterSource): Adapter {
  return exportName === undefined ? adapterIn(exports) : (exports as Record<string, Adapter>)[exportName];
}

/** Call it in a worker. The scenario is wrapped, because returning it would call a `then` method of its own. */
export async function loadScenario({
  prepared,
  exportName = 'default',
}: AdapterSource): Promise<{ scenario: Scenario }> {
  const { exports } = await loadInWorker(prepared);
  return { scenario: scenarioNamed(exports, exportName) as Scenario };
}

export async function loadInWorker(prepared: Prepared): Promise<{ readonly exports: unknown }> {
  writeOutputDirectly(STDERR); // stdout is for results
  try {
    return await load(prepared);
  } catch (error) {
    throw loadFailure(error, prepared);
  }
}

export async function openConnection(connection: Connection): Promise<{ kind: AdapterKind; opened: Methods }> {
  const { exports } = await loadInWorker(connection.prepared);
  const adapter = await withOpenedObjects(adapterNamed(exports, connection), connection.prepared);
  return { kind: adapter.kind, opened: adapter.open(connection.shared, connection.options) as Methods };
}
