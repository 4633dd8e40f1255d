/** Imports the user's module, and finds its function and its items. */
import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { registerHooks } from 'node:module';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { inspect, types } from 'node:util';
import { importExports } from '../../../io/import-exports.ts';
import { sourcePath } from '../../../io/paths.mjs';
import { describe } from '../../../library/pool/pool-errors.ts';
import { nowMs } from '../../harness/real-clock.ts';

export type Call = (item: unknown, index: number) => unknown;

/** An array or a typed array. */
export interface List extends Iterable<unknown> {
  readonly length: number;
  [index: number]: unknown;
  slice(from?: number, to?: number): List;
}

type Exports = Readonly<Record<string, unknown>>;

/** Node.js could not import the module. */
export class LoadError extends Error {}

export interface Loaded {
  readonly call: Call;
  readonly exportName: string;
  readonly isProperty: boolean;
  readonly items: List;
  readonly loadMs: number;
  readonly hash: string;
}

export async function loadModule(url: string, asked: string | null): Promise<Loaded> {
  const files = new Set([url]);
  const hooks = registerHooks({
    resolve(specifier, context, next) {
      const found = next(specifier, context);
      const isAliased = /\.[cm]?tsx?$/.test(found.url) && !found.url.includes('/node_modules/'); // by tsconfig.json
      const isLocal = (isAliased || /^(?:[./#]|file:)/.test(specifier)) && files.has(context.parentURL ?? '');
      if (isLocal && found.url.startsWith('file:')) files.add(found.url);
      return found;
    },
  });
  const startMs = nowMs();
  const { exports: namespace } = await importExports(url)
    .catch((error) => {
      throw new LoadError(`The module cannot be loaded: ${loadErrorText(error, [...files])}`);
    })
    .finally(() => hooks.deregister());
  const loadMs = nowMs() - startMs;
  if (typeof namespace.then === 'function')
    throw new Error(
      'The module exports a function named then, which a pool would call when it imports the module. Rename it.',
    );
  const exports = exportsOf(namespace);
  const exportName = asked ?? onlyFunction(exports);
  const call = exports[exportName];
  if (typeof call !== 'function')
    throw new Error(`The module exports no function named ${exportName}. ${exportsText(exports)}`);
  const items = await itemsOf(exports);
  const isProperty = namespace[exportName] !== call;
  const hash = hashOf([...files], [exportName, items.length]);
  return { call: call as Call, exportName, isProperty, items, loadMs, hash };
}

/** Node.js finds only some names of a CommonJS module, whose `module.exports` it calls `default`. */
export function exportsOf(namespace: Exports): Exports {
  const { default: exported, 'module.exports': _, ...named } = namespace;
  const main = exported as Exports | undefined;
  // Compilers turn `export default` into `exports.default`.
  const compiled = typeof main !== 'function' && typeof main?.default === 'function';
  const exports = { ...named, default: compiled ? main.default : main };
  // A property may have a getter, so it is read only when it is needed.
  for (const name of Object(main) === main ? Object.keys(main as Exports) : [])
    if (!Object.hasOwn(exports, name))
      Object.defineProperty(exports, name, { enumerable: true, get: () => main?.[name] });
  return exports;
}

/** The URL of a task that loads the module whose URL it gets. */
export const IMPORTER: string = pathToFileURL(join(sourcePath(import.meta.dirname), 'import-worker.mjs')).href;

function functionNames(exports: Exports): string[] {
  return Object.keys(exports).filter((name) => name !== 'items' && typeof exports[name] === 'function');
}

function onlyFunction(exports: Exports): string {
  if (typeof exports.default === 'function') return 'default';
  const names = functionNames(exports);
  if (names.length === 1) return names[0];
  if (names.length > 1) throw new Error(`The module has no default export. ${exportsText(exports)}`);
  throw new Error(`The module exports no function. ${exportsText(exports)}`);
}

function exportsText(exports: Exports): string {
  const names = functionNames(exports);
  return names.length > 0 ? `Choose with --export: ${names.join(', ')}.` : 'Add one: export default (item) => ….';
}

async function itemsOf({ items: exported }: Exports): Promise<List> {
  if (exported === undefined)
    throw new Error('The module exports no sample items. Add them: export const items = […].');
  let items: unknown;
  try {
    items = await (typeof exported === 'function' ? exported() : exported);
    if (!types.isTypedArray(items) && typeof items === 'object' && items !== null && Symbol.iterator in items)
      items = [...(items as Iterable<unknown>)];
  } catch (error) {
    throw new Error(`The items could not be created: ${describe(error)}`);
  }
  if (!Array.isArray(items) && !types.isTypedArray(items))
    throw new Error(
      `Expected items to be an array, a typed array or another iterable, found ${inspect(items, { depth: -1, maxStringLength: 20, customInspect: false })}.`,
    );
  if (items.length === 0) throw new Error('The list of items is empty. Export as many as your program maps at a time.');
  return items;
}

/** Equal on every machine: paths, line endings and the order of loading do not count. */
function hashOf(files: readonly string[], rest: readonly unknown[]): string {
  const texts = files.map((file) => readFileSync(new URL(file), 'utf8').replaceAll('\r\n', '\n').trim());
  return createHash('sha256')
    .update(JSON.stringify([texts.sort(), rest]))
    .digest('hex');
}

function loadErrorText(error: unknown, files: readonly string[]): string {
  if (!(error instanceof SyntaxError)) return describe(error);
  const place = placeIn(error.stack) ?? files.values().map(syntaxErrorPlace).find(Boolean);
  const isEsm = /^(?:Unexpected token 'export'|Cannot use import statement outside)/.test(error.message);
  const mayBeCommonJs = isEsm && !/\.m[jt]s:\d+$/.test(place ?? '');
  const hint = '. If Node.js reads it as CommonJS, rename it to .mjs, or set "type": "module" in package.json.';
  return `${error}${place ? ` (${place})` : ''}${mayBeCommonJs ? hint : ''}`;
}

/** `/home/me/work.js:3`, if the text begins with that. */
function placeIn(text = ''): string | undefined {
  return /^\S.*:\d+(?=\r?\n)/.exec(text)?.[0];
}

/** The error of an ES module does not say where it is. */
function syntaxErrorPlace(url: string): string | undefined {
  if (!/\.m?js$/.test(url)) return undefined;
  return placeIn(spawnSync(process.execPath, ['--check', fileURLToPath(url)], { encoding: 'utf8' }).stderr);
}
