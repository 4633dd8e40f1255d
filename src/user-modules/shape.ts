/** Finds out what a user's module is, by calling it. Lists all that is wrong with it. */

import { types } from 'node:util';
import { listed } from '../io/counted.ts';
import { ownEntries, ownValue } from '../io/own-data.ts';
import { printable } from '../io/printable.ts';
import {
  type Adapter,
  adapterIn,
  KIND_METHODS,
  type MethodName,
  OPT_OUT_KEYS,
  type OpenOptions,
  type Shape,
} from './adapter.ts';
import { ignoredHooksOf } from './foreign-hooks.ts';
import { messageIn } from './message-export.ts';
import {
  countsItems,
  isMainScenario,
  MAX_SCENARIO_THREADS,
  type MainScenario,
  paramsOf,
  type Scenario,
  scenariosIn,
} from './scenario.ts';
import { optionsUse } from './setup-options.ts';
import { thrownText } from './thrown.ts';
import { type Helper, helpersOf, type IgnoredKey, ignoredKeysOf, isNearMiss } from './unknown-keys.ts';

/** An element of a scenario's `threads`. */
export type FunctionShape = {
  /** Empty for an anonymous function. */
  readonly name: string;
  /** Where the function first occurs in `threads`. */
  readonly index: number;
  readonly isAsync: boolean;
};

export interface ScenarioShape {
  /** Of the export. */
  readonly name: string;
  /** 0 for a scenario with `main`. */
  readonly threads: number;
  readonly functions: readonly FunctionShape[];
  readonly allowsPendingWaits: boolean;
  readonly helpers: readonly Helper[];
  readonly params: Readonly<Record<string, readonly number[]>>;
  readonly countsItems: boolean;
  readonly hasAfter: boolean;
  /** The thread count and the parameters of the module's scenarios, if `setup` is known to take them. */
  readonly options: readonly string[];
  readonly ignoredKeys: readonly IgnoredKey[];
  /** The variables through which its functions write to shared memory. Only a real thread can find them. */
  readonly captured?: readonly string[];
}

/** What a file with scenarios says about itself. */
export interface Heading {
  readonly title?: string | undefined;
  readonly question?: string | undefined;
}

/** What a file exports that has no part of an adapter. */
export interface Unrelated {
  readonly exportsFunction?: boolean;
  readonly exportsMessage?: boolean;
}

export type Inspected =
  | { readonly shape: Shape }
  | { readonly scenarios: readonly ScenarioShape[]; readonly heading?: Heading }
  | {
      readonly complaints: readonly string[];
      readonly unrelated?: Unrelated;
    };

/** What differs between a real thread and a simulated one. */
export interface Host {
  /** Makes a structured clone. */
  clone(value: unknown): { readonly copy: unknown; readonly hasSharedMemory: boolean };
  /** Replaces the library's objects in the clone of `original` by this thread's handles. */
  openObjects(clone: unknown, original: unknown): unknown;
  /** Adds the place in the user's code at which the error was thrown. */
  withPlace(error: unknown, message: string): string;
}

const OPTIONS = { threads: 2, capacity: 2, permits: 1 };
const IGNORED_MAIN: IgnoredKey = {
  key: 'main',
  remedy: 'Only explore runs main(). To time it, write { setup, threads }.',
};
const LAB_NEEDS_CHECKOUT =
  'It is a LabSpec, which runs only in a checkout of crosscore, as labs/NAME/lab.ts. In your own project, write the lab as a file of scenarios: see docs/guide/teaching.md.';
const KINDS = Object.keys(KIND_METHODS);
const CONSUMER_METHODS: readonly MethodName[] = ['pop', 'tryPop', 'popMany'];

export function inspectExports(exports: unknown, host: Host): Inspected {
  const adapter = adapterIn(exports);
  if ('sizeWords' in adapter)
    return { complaints: ['It is an algorithm in the kernel dialect: name it, and pass its file with --also.'] };
  if (Array.isArray(ownValue(adapter, 'sections')) && typeof ownValue(adapter, 'threads') === 'function')
    return { complaints: [LAB_NEEDS_CHECKOUT] };
  return inspectScenarios(exports) ?? inspectAdapter(adapter, exports, host);
}

const MAX_SCENARIOS = 1000;

/** Undefined if the module has none. It calls no function of the module. */
export function inspectScenarios(exports: unknown): Inspected | undefined {
  const adapter = adapterIn(exports);
  const scenarios = 'open' in adapter || 'sizeWords' in adapter ? [] : [...scenariosIn(exports)];
  if (scenarios.length === 0) return undefined;
  if (scenarios.length > MAX_SCENARIOS)
    return { complaints: [`It exports ${scenarios.length} scenarios, and the limit is ${MAX_SCENARIOS}.`] };
  const complaints = scenarios.flatMap(([name, scenario]) => scenarioComplaints(name, scenario));
  if (complaints.length > 0) return { complaints };
  const declared = scenarios.flatMap(([, one]) => (isMainScenario(one) ? [] : Object.keys(paramsOf(one))));
  const options = [...new Set([...declared, 'threads'])];
  return {
    scenarios: scenarios.map(([name, one]) => shapeOf(name, one, exports as object, options)),
    heading: { title: exportedText(exports, 'title'), question: exportedText(exports, 'question') },
  };
}

/** Node.js detects only some of the names in `module.exports = { … }`, which is also the default export. */
function exportedText(exports: unknown, name: string): string | undefined {
  const text = ownValue(exports, name) ?? ownValue(ownValue(exports, 'default'), name);
  return (typeof text === 'string' && printable(text.replaceAll(/\s+/g, ' ').trim())) || undefined;
}

function shapeOf(
  name: string,
  scenario: Scenario | MainScenario,
  exports: object,
  options: readonly string[],
): ScenarioShape {
  const threaded: Scenario = isMainScenario(scenario) ? { setup() {}, threads: [] } : scenario;
  const { threads } = threaded;
  return {
    name,
    threads: threads.length,
    functions: threads.map((run) => ({
      name: run.name,
      index: threads.indexOf(run),
      isAsync: types.isAsyncFunction(run),
    })),
    allowsPendingWaits: scenario.allowPendingWaits === true,
    helpers: helpersOf(scenario),
    params: paramsOf(threaded),
    countsItems: countsItems(threaded),
    hasAfter: threaded.after !== undefined,
    options: optionsUse(threaded, options) === 'reads' ? options : [],
    ignoredKeys: isMainScenario(scenario)
      ? [IGNORED_MAIN]
      : [...ignoredKeysOf(threaded), ...ignoredHooksOf(threaded, exports)],
  };
}

function scenarioComplaints(name: string, scenario: Scenario | MainScenario): string[] {
  const problems = isMainScenario(scenario) ? [] : threadProblems(scenario);
  return problems.map((problem) => `The scenario '${name}' ${problem}.`);
}

function threadProblems({ setup, threads, after }: Scenario): string[] {
  const isList = Array.isArray(threads) && threads.every((body) => typeof body === 'function');
  const problems = [
    typeof setup !== 'function' && 'needs a function setup(), which returns what the threads share',
    types.isAsyncFunction(setup) && 'has an async setup(): make it synchronous',
    !(isList && threads.length > 0 && threads.length <= MAX_SCENARIO_THREADS) &&
      `needs threads, an array of 1 to ${MAX_SCENARIO_THREADS} functions`,
    after !== undefined && typeof after !== 'function' && 'has an after that is not a function',
  ];
  return problems.filter((problem) => problem !== false);
}

function inspectAdapter(adapter: Adapter, exports: unknown, host: Host): Inspected {
  const { kind, producers = 1, consumers = 1 } = adapter;
  const complaints: string[] = [];
  if (!KINDS.includes(kind))
    complaints.push(`Expected kind to be one of '${KINDS.join("', '")}', found ${shown(kind)}.`);
  for (const [name, value] of Object.entries({ producers, consumers }))
    if (value !== 1 && value !== 'many') complaints.push(`Expected ${name} to be 1 or 'many', found ${shown(value)}.`);
  for (const [name, value] of ownEntries(adapter))
    if (value === 'many' && ['producers', 'consumers'].some((key) => !(key in adapter) && isNearMiss(name, key)))
      complaints.push(`It has ${name}: 'many', which would be ignored: write producers or consumers.`);
  if (typeof adapter.create !== 'function')
    complaints.push('It needs a function create(), which returns what the threads share, such as a SharedArrayBuffer.');
  if (typeof adapter.open !== 'function')
    complaints.push('It needs a function open(shared), which returns the object that a thread calls.');
  if (typeof adapter.create !== 'function') {
    const exportsFunction = [exports, adapter].flatMap(ownEntries).some(([, value]) => typeof value === 'function');
    const unrelated = { exportsFunction, exportsMessage: typeof messageIn(exports) === 'function' };
    return { complaints, ...(kind === undefined && adapter.open === undefined && { unrelated }) };
  }

  const call = <T>(name: string, body: () => T): T | undefined => {
    try {
      const result = body();
      if (types.isPromise(result)) complaints.push(`${name} returns a promise: make it synchronous.`);
      else if (result === undefined || result === null) complaints.push(`${name} returns ${result}.`);
      else return result;
    } catch (error) {
      complaints.push(host.withPlace(error, `${name} throws ${thrownText(error)}`));
    }
    return undefined;
  };
  const created = call('create()', () => adapter.create(OPTIONS));
  if (created === undefined || typeof adapter.open !== 'function') return { complaints };
  const { shared, notShared } = cloned(created, host, adapter.sharedMemory !== false);
  const open = (options: Omit<OpenOptions, keyof typeof OPTIONS>) =>
    call('open()', () => adapter.open(host.openObjects(shared, created), { ...OPTIONS, ...options }));
  const first = open({ thread: 0, ...(kind === 'queue' && { role: 'producer' }) });
  const second = first && kind === 'queue' ? open({ thread: 1, role: 'consumer' }) : first;
  if (!first || !second || !KINDS.includes(kind))
    return { complaints: [...complaints, ...(notShared ? [notShared] : [])] };

  const { required, optional } = KIND_METHODS[kind];
  const objectFor = (name: MethodName) => (CONSUMER_METHODS.includes(name) ? second : first);
  const methods = [...required.flat(), ...optional].filter((name) => typeof objectFor(name)[name] === 'function');
  for (const group of required) {
    if (group.some((name) => methods.includes(name))) continue;
    const found = listed(methodsOf(objectFor(group[0]))) || 'no methods';
    complaints.push(`A ${kind} needs ${group.join('() or ')}(), but what open() returns has ${found}.`);
  }
  if (complaints.length > 0) return { complaints: [...complaints, ...(notShared ? [notShared] : [])] };
  // The programs need both. Alone, acquireMany() may have another counterpart, such as release(n).
  const usable = methods.filter((name) => name !== 'acquireMany' || methods.includes('releaseMany'));
  const optOuts = OPT_OUT_KEYS.filter((key) => adapter[key] === false);
  return {
    shape: {
      kind,
      methods: usable,
      producers,
      consumers,
      ...(optOuts.length > 0 && { optOuts }),
      ...(notShared && { notShared }),
    },
  };
}

function cloned(
  created: unknown,
  host: Host,
  needsSharedMemory: boolean,
): { readonly shared: unknown; readonly notShared?: string } {
  try {
    const { copy: shared, hasSharedMemory } = host.clone(created);
    if (hasSharedMemory || !needsSharedMemory) return { shared };
    const notShared =
      'What create() returns contains no SharedArrayBuffer after structured cloning, which drops private fields, so each ' +
      'thread would have an object of its own. A package that only orders the async calls of one thread cannot be shared. ' +
      'If the threads share its state in another way, as with navigator.locks, add sharedMemory: false.';
    return { shared, notShared };
  } catch (error) {
    return {
      shared: created,
      notShared: `What create() returns cannot be sent to threads: ${(error as Error).message}`,
    };
  }
}

function methodsOf(object: object): string[] {
  const names = new Set<string>();
  for (let one = Object(object); one && one !== Object.prototype; one = Object.getPrototypeOf(one))
    for (const [name, { value }] of Object.entries(Object.getOwnPropertyDescriptors(one)))
      if (typeof value === 'function' && name !== 'constructor') names.add(`${name}()`);
  return [...names];
}

function shown(value: unknown): string {
  return typeof value === 'string' ? `'${value}'` : String(value);
}
