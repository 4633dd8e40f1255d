/** Proves exercises in parallel. */
import { Piscina } from 'piscina';
import { moduleUrl } from '../io/paths.mjs';

/** Calls `onProven` in the order of the folders, with what is wrong with each exercise. */
export async function selfcheckAll(
  folders: readonly string[],
  threads: number,
  onProven: (folder: string, complaints: readonly string[]) => void,
): Promise<void> {
  const pool = new Piscina({
    filename: moduleUrl(new URL('./selfcheck-worker.ts', import.meta.url)).href,
    maxThreads: threads,
    execArgv: ['--no-warnings'],
  });
  try {
    const results = folders.map((folder): Promise<string[]> => pool.run(folder));
    for (const result of results) result.catch(() => {}); // the first error is thrown below
    for (const [i, result] of results.entries()) onProven(folders[i], await result);
  } finally {
    await pool.destroy();
  }
}
