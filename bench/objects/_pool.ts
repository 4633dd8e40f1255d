/** The pool that runs the loops of `pool()`, and finds the fastest core for all parallel loops. */
import type { i32, Words } from '../../src/contract.ts';
import { type Pool, pool } from '../../src/library/index.ts';
import { kept, STEPS } from './_loop.ts';

export function keptPool(): Pool {
  return kept('pool', (threads) => pool({ threads }));
}

export async function calibrate(words: Words, ns: i32): Promise<i32> {
  const workers = keptPool();
  const tasks = workers.module<typeof import('./_steps.ts')>(STEPS);
  const calls = Array.from({ length: workers.threads }, () => tasks.run('calibrateWorker', ns));
  return Math.max(...(await Promise.all(calls)));
}
