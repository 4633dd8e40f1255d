/**
 * Worker threads load the sources that the main thread has stripped of types (sources.ts); stripping them in each worker
 * costs 20 ms.
 */
import { registerHooks } from 'node:module';

/** @param {ReadonlyMap<string, string>} sources - by URL. */
export function useSources(sources) {
  registerHooks({
    load(url, context, next) {
      const source = sources.get(url);
      return source === undefined ? next(url, context) : { format: 'module', source, shortCircuit: true };
    },
  });
}
