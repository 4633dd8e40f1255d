/**
 * A user's file may replace a global, as `globalThis.Promise = Bluebird` does. So each module that serves such a file gets
 * constants that shadow the globals with their original values. A module hook declares them, because the benchmark loops are
 * written in the kernel dialect, which cannot.
 *
 * Import this before any other module of the thread. The user's code, its packages and the library see the replaced globals.
 */
import { type ModuleHooks, registerHooks } from 'node:module';

/** The running code: a checkout's sources, or the package's dist/. */
const ROOT = new URL('../..', import.meta.url).href;
const HARNESS = /^(?:bench\/|src\/(?:user-modules|check\/stress|io|kernel|lab|machine)\/|src\/atomics\/[^/]+$)/;

/** Mocks replace single functions of these, so they are copied. */
const copies = { Atomics: copyOf(Atomics), JSON: copyOf(JSON), Math: copyOf(Math), Reflect: copyOf(Reflect) };

/** @public The hook below imports it. */
export const realGlobals = {
  ...copies,
  Array,
  ArrayBuffer,
  BigInt,
  Boolean,
  Buffer,
  Error,
  Float64Array,
  Function,
  Int32Array,
  Map,
  Number,
  Object,
  Promise,
  Proxy,
  RangeError,
  RegExp,
  Set,
  SharedArrayBuffer,
  String,
  Symbol,
  SyntaxError,
  TypeError,
  Uint8Array,
  URL,
  WeakMap,
  WebAssembly,
  process,
  queueMicrotask,
  structuredClone,
} as const;

/** It has no line break, so stack traces keep their line numbers. */
const PRELUDE = `import { realGlobals } from ${JSON.stringify(import.meta.url)}; const { ${Object.keys(realGlobals)} } = realGlobals; `;

const decoder = new TextDecoder();

function copyOf(namespace: object): object {
  return Object.defineProperties({}, Object.getOwnPropertyDescriptors(namespace));
}

export const shadowingHook: ModuleHooks = registerHooks({
  load(url, context, next) {
    const loaded = next(url, context);
    const isHarness = url.startsWith(ROOT) && HARNESS.test(url.slice(ROOT.length));
    // A user's own files, data and packages may lie below bench/ too.
    if (!isHarness || !loaded.format?.startsWith('module') || url.includes('/node_modules/', ROOT.length))
      return loaded;
    // Another loader, such as tsx, may return bytes that are no Buffer.
    const source = typeof loaded.source === 'string' ? loaded.source : decoder.decode(loaded.source);
    return { ...loaded, source: PRELUDE + source };
  },
});
