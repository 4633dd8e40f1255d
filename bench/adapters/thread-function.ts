/** A function of a user's scenario (docs/guide/experiments.md) as a subject. src/lab/adapter has the descriptor. */
import { type Connection, loadScenario } from '../../src/adapter/connection.ts';
import type { Peer, Words } from '../../src/contract.ts';
import { Attached } from '../ring/_attached.ts';

interface Call {
  readonly run: (shared: unknown, thread: number) => unknown;
  readonly shared: unknown;
  readonly thread: number;
}

export const calls = new Attached<Call>();

async function attach(words: Words, connection: unknown): Promise<void> {
  const { shared, options, ...source } = connection as Connection;
  const { threads } = await loadScenario(source);
  const { thread } = options;
  const run = threads[Math.min(thread, threads.length - 1)];
  // Loading the library takes time, and only a file that imports it can have its objects.
  const usesLibrary = source.prepared.files.values().some(({ imports }) => imports.has('crosscore'));
  const library = usesLibrary && (await import('./open-objects.ts'));
  calls.add(words, { run, shared: library ? library.openObjects(shared) : shared, thread });
}

/** What a measured thread needs of the descriptor. */
export default { peer: { attach } satisfies Partial<Peer> };
