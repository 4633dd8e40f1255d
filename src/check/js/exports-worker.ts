/** Finds out in simulated runs what a user's module is. It may be a program, which must not run for real. */
import { parentPort, workerData } from 'node:worker_threads';
import { type Adapter, adapterIn, KIND_METHODS, type Shape } from '../../user-modules/adapter.ts';
import { callsOwnFunction } from '../../user-modules/commonjs.ts';
import type { Simulated } from '../../user-modules/inspect.ts';
import { scenariosIn } from '../../user-modules/scenario.ts';
import {
  type Host,
  type Inspected,
  inspectExports,
  inspectScenarios,
  type ScenarioShape,
} from '../../user-modules/shape.ts';
import { check, type Result } from './check.ts';
import { Features } from './features.ts';
import { loaderOf } from './modules/loader.ts';
import { Sources } from './modules/sources.ts';
import { clone } from './node/clone.ts';
import { MessagePort, unpack } from './node/ports.ts';
import { ObjectOpener } from './open-objects.ts';
import { skip } from './programs/program.ts';
import { withoutInstrumentation } from './rewrite.ts';
import { running } from './running.ts';
import type { Scenario, Self } from './scenario.ts';
import { patchBuiltIns } from './shared-memory.ts';
import { isOwnCode, placeText } from './trace-steps.ts';
import { SharedBuffer, viewBehind } from './views.ts';

const BUDGET = { searchRuns: 1, randomRuns: 0, seed: 1, required: { bound: -1, timeoutMs: 10_000 } };

const sources = new Sources(workerData.prepared);

const HOST: Host = {
  clone(value) {
    const copy = unpack(MessagePort.pack('message', value).value);
    let hasSharedMemory = false;
    clone(copy, (part) => {
      hasSharedMemory ||= part instanceof SharedBuffer || viewBehind(part) !== undefined;
    });
    return { copy, hasSharedMemory };
  },
  openObjects(copy, original) {
    const opener = new ObjectOpener();
    opener.register(original);
    return opener.open(copy);
  },
  withPlace(error, message) {
    running().giveUpIfNotModelled(error);
    const place = sources.placesIn(String((error as Error)?.stack)).find(isOwnCode);
    return `${withoutInstrumentation(message)}${place ? ` (${placeText(place)})` : ''}`;
  },
};

/** Calls `read` with the module's exports in one simulated thread. There is no value if the run ends before it returns. */
async function simulate<T>(thread: string, read: (exports: object) => T): Promise<{ value?: T; result: Result }> {
  const found: { value?: T } = {};
  function body(_: unknown, { library }: Self): void {
    // Node.js sorts the names of a module.
    const names = Object.keys(library as object).sort();
    const value = read(Object.fromEntries(names.map((name) => [name, Reflect.get(library as object, name)])));
    if (!running().isAbandoned) found.value = value;
    skip();
  }
  const scenario: Scenario = {
    setup() {},
    threads: { [thread]: body },
    isProcess: thread === 'main',
    withinMs: Number.POSITIVE_INFINITY,
    timeSlice: 40,
    allowsRaces: true,
    features: new Features(['files', 'output', 'large']),
  };
  let result: Result;
  do result = await check(loaderOf(sources), scenario, BUDGET);
  while (await sources.bundleMissing());
  return { ...found, result };
}

/** It calls no function of the module. */
function classify(exports: object): Inspected | Simulated | { readonly adapter: Adapter } {
  const adapter = adapterIn(exports);
  // A program may export its settings or its pool, whose `threads` are no functions.
  const hasFunction = ({ main, setup, threads }: Record<string, unknown>): boolean =>
    [main, setup, threads].flat().some((one) => typeof one === 'function');
  const hasScenario = [...scenariosIn(exports).values()].some((one) => hasFunction(one as never));
  const scenarios = hasScenario ? inspectScenarios(exports) : undefined;
  if (scenarios) return scenarios;
  if ('sizeWords' in adapter) return { ...inspectExports(exports, HOST), hasExports: true, isKernel: true };
  const mayBeAdapter = Object.hasOwn(KIND_METHODS, adapter.kind) || ('create' in adapter && 'open' in adapter);
  return mayBeAdapter ? { adapter } : { hasExports: Object.keys(adapter).length > 0 };
}

/** Calls `create` and `open` in a worker, where the test programs call `open` too. */
async function inspectAdapter(adapter: Adapter): Promise<Inspected> {
  const { value, result } = await simulate('thread 0', (exports) => inspectExports(exports, HOST));
  if (value) return value;
  const { kind } = adapter;
  if (!result.isInconclusive || !Object.hasOwn(KIND_METHODS, kind) || !('create' in adapter && 'open' in adapter))
    return { complaints: [`create() and open() must return in a single thread. ${result.failure ?? ''}`.trim()] };
  // Each test program will come to the same limit of the checker, and name it.
  const methods = KIND_METHODS[kind].required.map(([name]) => name);
  const shape: Shape = { kind, methods, producers: 1, consumers: 1 };
  return { shape };
}

/** A CommonJS program that ends with `module.exports = { main }` looks like a scenario, but calls `main` itself. */
function runsOwnMain({ scenarios }: { readonly scenarios: readonly ScenarioShape[] }, imported: Result): boolean {
  const { source, format } = sources.prepared.files.get(sources.prepared.url)!;
  const isOnlyMain = scenarios.every(({ name, threads }) => name === 'default' && threads === 0);
  // A scenario may call it in its workers.
  const isEntry = imported.hasStartedWorker || /\b(?:require\.main|process\.mainModule)\b/.test(source);
  return format === 'commonjs' && isOnlyMain && isEntry && callsOwnFunction(source, 'main');
}

async function inspect(): Promise<Simulated> {
  // If the import does not come to its end, the check of the file as a program tells why.
  const { value = { hasExports: true }, result } = await simulate('main', classify);
  if ('scenarios' in value && runsOwnMain(value, result)) return { hasExports: false };
  const inspected = 'adapter' in value ? await inspectAdapter(value.adapter) : value;
  // A program may export the same names by coincidence.
  return 'complaints' in inspected ? { ...inspected, hasExports: true } : inspected;
}

patchBuiltIns();
parentPort!.postMessage({ inspected: await inspect() });
