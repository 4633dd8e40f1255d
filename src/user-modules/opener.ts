import type { Adapter } from './adapter.ts';
import type { Prepared } from './prepare.ts';

/** Replaces the library's objects in a structured clone by this thread's handles. */
export type Opener = (clone: unknown) => unknown;

/** Loading the library takes time, and only a file that imports it can have its objects. */
export async function openerFor({ files }: Prepared): Promise<Opener> {
  const usesLibrary = files.values().some(({ imports }) => imports.has('crosscore'));
  return usesLibrary ? (await import('./open-objects.ts')).openObjects : (clone) => clone;
}

/** Returns an adapter whose `open` gets the library's objects opened. */
export async function withOpenedObjects(adapter: Adapter, prepared: Prepared): Promise<Adapter> {
  const openObjects = await openerFor(prepared);
  return {
    kind: adapter.kind,
    create: (options) => adapter.create(options),
    open: (shared, options) => adapter.open(openObjects(shared), options),
  };
}
