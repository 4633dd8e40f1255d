/** A user's own program for the model checker (docs/guide/own-code.md) or a lab (docs/guide/experiments.md). */
import { types } from 'node:util';
import { collectionEntries, functionSource, ownEntries, ownValue } from '../io/own-data.ts';
import { distinctName } from './distinct-name.ts';

interface ScenarioOptions {
  /** `true`: a `waitAsync` may stay pending after its value has changed, as the loser of a `Promise.race` does. */
  readonly allowPendingWaits?: boolean;
}

/** The thread count, and one value of each parameter. */
export type SetupOptions<Param extends string = string> = { readonly threads: number } & Readonly<
  Record<Param, number>
>;

/** An export of a module. All functions must be deterministic; those of `threads` and `after` may be async. */
export interface Scenario<Shared = unknown, Param extends string = string> extends ScenarioOptions {
  /** A lab measures each combination of these values, and the model checker checks each. */
  readonly params?: Readonly<Record<Param, readonly number[]>>;
  /**
   * Runs once in each interleaving, or each visit of a lab. Each thread gets a structured clone of the result.
   * It has one argument; the rest parameter lets you destructure that, and also call `setup()` yourself.
   */
  setup(...options: SetupOptions<Param>[]): Shared;
  readonly threads: readonly ((shared: Shared, thread: number) => unknown)[];
  /** Returns how many items a call has handled. A lab then counts items instead of calls. */
  // biome-ignore lint/suspicious/noExplicitAny: each function of `threads` may return another type
  items?(result: any, shared: Shared): number;
  /** Runs when all threads have returned, with what they returned. It fails by throwing. */
  after?(shared: Shared, results: unknown[]): unknown;
}

/** A scenario that starts its own workers, or uses a package that does. */
export interface MainScenario extends ScenarioOptions {
  /** Runs on the main thread, and may be async. It fails by throwing. */
  main(): unknown;
}

export const MAX_SCENARIO_THREADS = 7;

/** Returns the entries of `params` that are lists of numbers. A scenario may keep data of its own under that key. */
export function paramsOf({ params }: Scenario): Record<string, readonly number[]> {
  const isValid = (name: string, value: number): boolean =>
    name === 'threads' ? Number.isInteger(value) && value > 0 : Number.isFinite(value);
  const lists = Object.entries(params ?? {}).filter(
    ([name, list]) => Array.isArray(list) && list.length > 0 && list.every((value) => isValid(name, value)),
  );
  return Object.fromEntries(lists);
}

/** A scenario may also keep data under `items`, or a helper of its `setup`. */
export function countsItems({ items, setup }: Scenario): boolean {
  return typeof items === 'function' && !functionSource(setup).includes('this.items');
}

export function isMainScenario(value: object): value is MainScenario {
  return 'main' in value && typeof value.main === 'function' && !('threads' in value);
}

/** The scenarios of a module by name. One in an exported object, array, map or set is named by its path, as in `copying.slice`. */
export function scenariosIn(exports: unknown): Map<string, Scenario | MainScenario> {
  const found = exportedScenarios(exports);
  const seen = new Set<unknown>(found.values());
  const incomplete = new Map<string, Scenario>();
  const groups = Object.entries(exports as object).filter(([name]) => name !== 'module.exports');
  for (const [path, value] of groups) {
    if (typeof value !== 'object' || value === null || ArrayBuffer.isView(value) || seen.has(value)) continue;
    seen.add(value);
    const name = distinctName(path.replace(/^default\./, ''), (other) => found.has(other) || incomplete.has(other));
    const threads = ownValue(value, 'threads');
    if (Array.isArray(threads) && ownEntries(threads).some(([, run]) => typeof run === 'function')) {
      found.set(name, value);
      continue;
    }
    if (looksLikeScenario(value)) incomplete.set(name, value);
    for (const [key, member] of membersOf(value))
      if (Object(key) !== key && Object(member) === member)
        groups.push([`${path}.${String(key).replaceAll('/', '-')}`, member]); // a slash separates the parts of a case's id
  }
  // Beside scenarios, an incomplete one is a mistake, for which the file is refused.
  return found.size > 0 ? new Map([...found, ...incomplete]) : found;
}

function membersOf(group: object): Iterable<[unknown, unknown]> {
  if (types.isSet(group)) return ownEntries(Array.from(collectionEntries(group), ([member]) => member));
  return types.isMap(group) ? collectionEntries(group) : ownEntries(group);
}

/** An object that has only `setup` may be a part that other scenarios spread. */
function looksLikeScenario(value: object): boolean {
  if (typeof ownValue(value, 'setup') !== 'function') return false;
  return ownEntries(value).some(([key]) => /^(?:threads?|fn|run)$/.test(key));
}

/** It searches no groups unless it must, because a module may also export large data. */
export function scenarioNamed(exports: unknown, name: string): Scenario | MainScenario {
  return (exportedScenarios(exports).get(name) ?? scenariosIn(exports).get(name)) as Scenario | MainScenario;
}

/** The exports that look like scenarios. */
function exportedScenarios(exports: unknown): Map<string, Scenario | MainScenario> {
  const isScenario = (value: unknown): boolean =>
    typeof value === 'object' &&
    value !== null &&
    ('setup' in value || 'threads' in value || isMainScenario(value)) &&
    !('open' in value);
  const candidates = Object.entries(exports as object).filter(
    ([name, value]) => name !== 'module.exports' && isScenario(value),
  );
  // Beside other scenarios, a `main` with parameters is a helper, such as the function of a thread.
  const others = candidates.filter(([, value]) => !isMainScenario(value) || value.main.length === 0);
  const found = others.some(([, value]) => !isMainScenario(value)) ? others : candidates;
  const inner = (exports as { default?: unknown }).default; // of CommonJS
  if (typeof inner !== 'object' || inner === null || isScenario(inner)) return new Map(found);
  if (found.length === 0) return exportedScenarios(inner);
  // Node.js detects only some of the names in `module.exports = { … }`.
  const isNew = (name: string, value: unknown): boolean => found.every((one) => one[0] !== name && one[1] !== value);
  // Compilers export through getters. Those of any other default export are the user's code.
  const isCommonJs = ownEntries(inner).some(([key]) => found.some(([name]) => name === key));
  const entries = (isCommonJs ? Object.entries(inner) : ownEntries(inner)) as [string, Scenario | MainScenario][];
  const undetected = entries.filter(([name, value]) => isScenario(value) && isComplete(value) && isNew(name, value));
  return new Map([...found, ...undetected]);
}

/** Tells a scenario from a helper, and from options such as `{ threads: 4 }`. */
function isComplete(value: Scenario | MainScenario): boolean {
  return isMainScenario(value) ? value.main.length === 0 : 'setup' in value && 'threads' in value;
}
