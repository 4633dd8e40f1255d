/** The tasks of a thread that has loaded neither the user's module nor a library. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { PROJECT } from '../../../io/paths.mjs';
import { nowMs } from '../../harness/real-clock.ts';
import { piscinaOptions, type Variant } from '../protocol.ts';
import { type Call, exportsOf, IMPORTER, type List } from './load.ts';
import { allAtOnce, loop, type Shape } from './loops.ts';
import { longestStall, type Measured, timed } from './passes.ts';

interface FirstPass {
  readonly url: string;
  readonly probe: Shape & { readonly exportName: string };
  readonly items: List;
  readonly variant: Pick<Variant, 'method' | 'quantity'>;
}

/** A pass of the loop or of Promise.all, in which every call is the first for its item. */
export async function firstPass({ url, probe, items, variant }: FirstPass): Promise<Measured> {
  const call = exportsOf(await import(url))[probe.exportName] as Call;
  const measure = variant.quantity === 'stall' ? longestStall : timed;
  return measure(() => (variant.method === 'loop' ? loop(call, probe, items, 0) : allAtOnce(call, items)));
}

/** What the printed code imports. A checkout's sources would add the time for stripping their types. */
const BUILT = join(PROJECT, 'dist/src/library/index.js');
const LIBRARY = pathToFileURL(existsSync(BUILT) ? BUILT : join(PROJECT, 'src/library/index.ts')).href;

interface StartUp {
  readonly url: string;
  readonly isAsync: boolean;
  readonly variant: Variant;
}

/** Milliseconds from the import of the library until each of its threads has loaded the module. */
export async function startUp({ url, isAsync, variant: { method, threads } }: StartUp): Promise<number> {
  const startMs = nowMs();
  if (method === 'pool') {
    const { pool }: typeof import('../../../library/index.ts') = await import(LIBRARY);
    const workers = pool({ threads });
    await workers.broadcast(url, IMPORTER, { replay: true });
    const ms = nowMs() - startMs;
    await workers.close({ force: true });
    return ms;
  }
  const { Piscina } = await import('piscina');
  const workers = new Piscina({ filename: IMPORTER, ...piscinaOptions(threads, isAsync) });
  workers.on('error', () => {}); // the tasks are rejected too
  await Promise.all(Array.from({ length: threads }, () => workers.run(url))); // each goes to a thread without a task
  const ms = nowMs() - startMs;
  await workers.destroy();
  return ms;
}
