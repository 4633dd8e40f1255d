/** What a program pays before its first result, with the built package and with Piscina. Each value is from a new process. */
import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';

export const LIBRARIES = ['crosscore', 'piscina'] as const;

/** What start-program.mjs measures, with its label. */
export const STARTS = {
  import: 'import in a worker, CPU time',
  pool: 'import, then one call on each of two threads',
} as const;

export async function startMs(library: (typeof LIBRARIES)[number], what: string): Promise<number> {
  const program = join(import.meta.dirname, 'start-program.mjs');
  const { stdout } = await promisify(execFile)(process.execPath, [program, library, what]);
  return Number(stdout);
}
