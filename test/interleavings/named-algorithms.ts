/** Stands in for node:module in the bundle, so that handles can load the algorithms that scenarios ask for by name. */
import fetchAdd from '../../src/atomics/counters/fetch-add.ts';
import recoverable from '../../src/locks/recoverable.ts';
import ticket from '../../src/locks/ticket.ts';
import broadcast from '../../src/ringbuf/broadcast.ts';
import spscAdaptive from '../../src/ringbuf/spsc-adaptive.ts';
import spscBatched from '../../src/ringbuf/spsc-batched.ts';

const ALGORITHMS = [fetchAdd, recoverable, ticket, broadcast, spscAdaptive, spscBatched];

export function createRequire(): (path: string) => { readonly default: unknown } {
  return (path) => ({
    default: path.endsWith('/compiled.ts') ? {} : ALGORITHMS.find(({ name }) => path.endsWith(`/${name}.ts`)),
  });
}
