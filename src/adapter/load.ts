import { registerHooks } from 'node:module';
import type { Prepared } from './prepare.ts';

/** Imports a prepared module in this thread, and returns its exports. */
export function load({ url, files }: Prepared): Promise<unknown> {
  registerHooks({
    resolve(specifier, context, next) {
      const known = files.get(context.parentURL ?? '')?.imports.get(specifier);
      // The resolver of require() takes no URL.
      return known ? { url: known, shortCircuit: true } : next(specifier, context);
    },
    load(found, context, next) {
      const file = files.get(found);
      return file ? { format: file.format, source: file.source, shortCircuit: true } : next(found, context);
    },
  });
  return import(url);
}
