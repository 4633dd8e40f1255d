/** src/handles as the checker runs it. */
import { type Bundle, bundle } from './checker/bundle.ts';
import type { Instrumenter } from './checker/rewrite.ts';

export function bundleHandles(instrument?: Instrumenter): Promise<Bundle> {
  return bundle(`${import.meta.dirname}/../../src/handles/index.ts`, {
    alias: { 'node:module': `${import.meta.dirname}/named-algorithms.ts` },
    instrument,
  });
}
