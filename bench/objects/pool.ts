/** `pool()` as a subject: a call for each thread, with an equal share of the loop. */
import type { CallSpec, i32, Words } from '../../src/contract.ts';
import { firstOfShare } from '../../src/dispatch/_shares.ts';
import type { Pool } from '../../src/library/index.ts';
import { LOOP_FIELDS, STEPS } from './_loop.ts';
import { calibrate, keptPool } from './_pool.ts';

export { calibrate };

let workers: Pool | undefined;

export async function request(words: Words, self: i32, length: i32): Promise<i32> {
  workers ??= keptPool();
  const { threads } = workers;
  const calls: Promise<number>[] = [];
  for (let i = 0; i < threads; i++)
    calls.push(workers.run(firstOfShare(length, threads, i + 1) - firstOfShare(length, threads, i), STEPS));
  return (await Promise.all(calls)).reduce((sum, done) => sum + done, 1);
}

export default {
  ...LOOP_FIELDS,
  peer: { ...LOOP_FIELDS.peer, source: 'src/library/pool/pool.ts' },
  name: 'pool()',
  title: 'The library’s pool(): a call for each thread',
  callee: 'other-thread',
  useWhen: 'tasks are long, async, or have data of their own',
  calibrate,
  request,
} satisfies CallSpec;
