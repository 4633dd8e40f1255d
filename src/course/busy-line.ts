import { realpathSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';
import type { Worker } from 'node:worker_threads';

const WATCHED_MS = 200;
const TIMEOUT_MS = 10_000;

/** The part of V8's profile that is read. */
interface Profile {
  readonly nodes: readonly {
    readonly callFrame: { readonly url: string };
    readonly positionTicks?: readonly { readonly line: number; readonly ticks: number }[];
  }[];
}

/** The line of a file at which a thread spends its time. `null`: none, or it cannot be watched. */
export async function busyLine(worker: Worker, path: string): Promise<number | null> {
  const watched = async (): Promise<number | null> => {
    const url = pathToFileURL(realpathSync(path)).href; // as Node.js names modules
    // Node.js 22 requires a name, which later versions reject.
    const args: unknown[] = process.versions.node.startsWith('22.') ? ['busy line'] : [];
    const profile = await worker.startCpuProfile(...(args as Parameters<Worker['startCpuProfile']>));
    await sleep(WATCHED_MS);
    const { nodes } = JSON.parse(await profile.stop()) as Profile;
    const ticks = nodes
      .filter(({ callFrame }) => callFrame.url === url)
      .flatMap(({ positionTicks = [] }) => positionTicks);
    return ticks.sort((a, b) => b.ticks - a.ticks)[0]?.line ?? null;
  };
  // A thread that waits cannot answer.
  return Promise.race([watched().catch(() => null), sleep(TIMEOUT_MS, null, { ref: false })]);
}
