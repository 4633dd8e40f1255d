/** Runs what must start without the state of earlier calls on a thread of its own. */

import { moduleUrl } from '../../../io/paths.mjs';
import { pool } from '../../../library/pool/pool.ts';
import type * as Tasks from './fresh-worker.ts';

const WORKER = moduleUrl(new URL('fresh-worker.ts', import.meta.url));

export async function onFreshThread<K extends keyof typeof Tasks>(
  task: K,
  argument: Parameters<(typeof Tasks)[K]>[0],
): Promise<Awaited<ReturnType<(typeof Tasks)[K]>>> {
  const thread = pool({ threads: 1 });
  try {
    return (await thread.module(WORKER).run(task as string, argument)) as never;
  } finally {
    await thread.close({ force: true });
  }
}
