import { registerHooks } from 'node:module';
import { importExports } from '../io/import-exports.ts';
import type { Prepared } from './prepare.ts';

/** Imports a prepared module in this thread, and returns its exports. */
export function load({ url, files }: Prepared): Promise<{ readonly exports: unknown }> {
  process.setSourceMapsEnabled(true);
  registerHooks({
    resolve(specifier, context, next) {
      const known = files.get(context.parentURL ?? '')?.imports.get(specifier);
      // The resolver of require() takes no URL.
      return known ? { url: known, shortCircuit: true } : next(specifier, context);
    },
    load(found, context, next) {
      const file = files.get(found);
      if (!file) return next(found, context);
      const source = withPrelude(file.source, file.prelude) + sourceMapComment(file.sourceMap);
      return { format: file.format, source, shortCircuit: true };
    },
  });
  return importExports(url);
}

export function withPrelude(source: string, prelude: string): string {
  return prelude + source.replace(/^\uFEFF?#!/, '//');
}

function sourceMapComment(map: string | undefined): string {
  return map ? `//# sourceMappingURL=data:application/json;base64,${Buffer.from(map).toString('base64')}` : '';
}
