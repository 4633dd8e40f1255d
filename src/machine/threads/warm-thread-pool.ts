import { readFile } from 'node:fs/promises';
import { fileURLToPath } from 'node:url';

/**
 * Starts libuv's thread pool from the main thread; await it before the first worker is pinned.
 *
 * The pool's threads start with the process's first file, crypto or dns promise and inherit the affinity mask of the
 * thread that made it. If that is a pinned worker, the whole pool stays on its CPU and competes with the measurement.
 */
export async function warmThreadPool(): Promise<void> {
  await readFile(fileURLToPath(import.meta.url));
}
