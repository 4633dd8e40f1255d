/**
 * Importing this file lets a thread import any source by its path: crosscore's own, also from the package, and a user's
 * TypeScript, which may import `crosscore/…`.
 */
import { readFileSync } from 'node:fs';
import { registerHooks, stripTypeScriptTypes } from 'node:module';
// A user's file may replace the global `URL` before these hooks run. real-globals.ts may declare that name here too.
import { fileURLToPath, URL as NodeUrl, pathToFileURL } from 'node:url';
import { moduleUrl, ownSource } from '../../io/paths.mjs';

const TYPESCRIPT = /^file:[^?]*\.ts(?:\?|$)/;
const RELATIVE_MODULE = /^\.\.?\/.*\.[jt]s$/;

/** The running src/: in the package, tsc's output. */
const OWN_SOURCES = new NodeUrl('../..', import.meta.url).href;

/** @type {Map<string, string>} */
const prepared = new Map();

/**
 * Runs the given JavaScript instead of the files. Measured threads get what the main thread has stripped of types
 * (sources.ts), as stripping it in each costs 20 ms; a judge runs the learner's file with guarded loops.
 *
 * @param {Iterable<readonly [url: string, code: string]>} sources
 */
export function useSources(sources) {
  for (const [url, code] of sources) prepared.set(url, code);
}

/**
 * What `useSources` has been given, for the threads that this one starts.
 *
 * @returns {ReadonlyMap<string, string>}
 */
export function usedSources() {
  return prepared;
}

registerHooks({
  resolve(specifier, context, next) {
    const { parentURL } = context;
    // crosscore's own imports are exact paths. Checking each on disk would take a tenth of a measured thread's start.
    if (prepared.size > 0 && parentURL?.startsWith(OWN_SOURCES) && RELATIVE_MODULE.test(specifier))
      return { url: new NodeUrl(specifier, parentURL).href, format: 'module', shortCircuit: true };
    const own = parentURL && TYPESCRIPT.test(parentURL) ? ownSource(specifier, fileURLToPath(parentURL)) : null;
    const found = next(own === null ? specifier : pathToFileURL(own).href, context);
    if (!found.url.startsWith('file:')) return found;
    const { href } = moduleUrl(new NodeUrl(found.url));
    return href === found.url ? found : { url: href, format: 'module' };
  },

  load(url, context, next) {
    const source = prepared.get(url);
    if (source !== undefined) return { format: 'module', source, shortCircuit: true };
    if (!TYPESCRIPT.test(url)) return next(url, context);
    // An ES module, whatever the user's package.json says. Node.js before 22.18 strips no types by itself.
    const text = readFileSync(new NodeUrl(url), 'utf8');
    return process.features.typescript
      ? { format: 'module-typescript', source: text, shortCircuit: true }
      : { format: 'module', source: stripTypeScriptTypes(text), shortCircuit: true };
  },
});
