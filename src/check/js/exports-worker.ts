/** Imports a user's module in one simulated run, and reports what it exports. It may be a program, which must not run for real. */
import { parentPort, workerData } from 'node:worker_threads';
import { adapterIn, KIND_METHODS } from '../../adapter/adapter.ts';
import type { Simulated } from '../../adapter/inspect.ts';
import { scenariosIn } from '../../adapter/scenario.ts';
import { inspectScenarios } from '../../adapter/shape.ts';
import { check } from './check.ts';
import { Features } from './features.ts';
import { loaderOf } from './modules/loader.ts';
import { Sources } from './modules/sources.ts';
import { skip } from './programs/program.ts';
import type { Scenario, Self } from './scenario.ts';
import { patchBuiltIns } from './shared-memory.ts';

const BUDGET = { searchRuns: 1, randomRuns: 0, seed: 1, required: { bound: -1, timeoutMs: 5000 } };

/** If the import does not come to its end, the check of the file as a program tells why. */
let inspected: Simulated = { hasExports: true };

function classify(exports: object): Simulated {
  const adapter = adapterIn(exports);
  const isAdapter =
    'sizeWords' in adapter || Object.hasOwn(KIND_METHODS, adapter.kind) || ('create' in adapter && 'open' in adapter);
  // A program may export its settings or its pool, whose `threads` are no functions.
  const hasFunction = ({ main, setup, threads }: Record<string, unknown>): boolean =>
    [main, setup, threads].flat().some((one) => typeof one === 'function');
  const hasScenario = [...scenariosIn(exports).values()].some((one) => hasFunction(one as never));
  const scenarios = hasScenario ? inspectScenarios(exports) : undefined;
  return scenarios ?? (isAdapter ? { isAdapter } : { hasExports: Object.keys(adapter).length > 0 });
}

function main(_: unknown, { library }: Self): void {
  // Node.js sorts the names of a module.
  const names = Object.keys(library as object).sort();
  inspected = classify(Object.fromEntries(names.map((name) => [name, Reflect.get(library as object, name)])));
  skip();
}

const scenario: Scenario = {
  setup() {},
  threads: { main },
  isProcess: true,
  withinMs: Number.POSITIVE_INFINITY,
  timeSlice: 40,
  allowsRaces: true,
  features: new Features(['files', 'output']),
};

patchBuiltIns();
const sources = new Sources(workerData.prepared);
do await check(loaderOf(sources), scenario, BUDGET);
while (await sources.bundleMissing());
parentPort!.postMessage({ inspected });
