/** A user's scenarios on real threads. The tests count, and time nothing. */

import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { cachedDataVersionTag, setFlagsFromString } from 'node:v8';
import { expect, test } from 'vitest';
import { temporaryFolder } from '../../temporary-folder.ts';
import { measureRows } from './measure-rows.ts';

const save = (text: string) => join(temporaryFolder({ 'rows.js': text }), 'rows.js');

test('items are counted beyond 32 bits, after each call has been awaited, on two threads with a port each', async () => {
  const file = save(`import { once } from 'node:events';
    let isPending = false;
    async function ask({ port1, size }) {
      if (isPending) throw new Error('not awaited');
      isPending = true;
      port1.postMessage(size);
      const [reply] = await once(port1, 'message');
      isPending = false;
      return reply;
    }
    const serve = async ({ port2 }) => void port2.postMessage(...(await once(port2, 'message')));
    export const row = {
      params: { bytes: [2 ** 32] },
      setup: ({ bytes, threads } = {}) => ({ ...new MessageChannel(), size: bytes * threads }),
      threads: [ask, serve],
      items: (reply) => reply ?? 0,
    };`);
  const { row } = await measureRows(file);
  expect(row.error).toBeNull();
  const [client, server] = row.trials[0].threads;
  expect([client.ops / Number(client.calls), server.ops]).toEqual([2 ** 33, 0]);
});

test('a row gets its options, the V8 flags and the CPUs for its workers and child processes, and its failed attempts are counted', async () => {
  const file = save(`import { strictEqual } from 'node:assert';
    import { execFileSync } from 'node:child_process';
    import { once } from 'node:events';
    import { Worker } from 'node:worker_threads';
    const code = "require('worker_threads').parentPort.postMessage(require('os').availableParallelism())";
    const [cpus] = await once(new Worker(code, { eval: true }), 'message');
    strictEqual(cpus, ${availableParallelism()});
    strictEqual(Number(execFileSync(process.execPath, ['-p', 'String(os.availableParallelism())'])), cpus);
    let calls = 0;
    export const row = {
      setup: ({ threads } = { threads: 0 }) => strictEqual(threads, 1),
      threads: [() => calls++ % 16 === 0],
    };`);
  const { row } = await measureRows(file, '--threads', '1');
  expect(row.error).toBeNull();
  const [{ failedTries, ops }] = row.trials[0].threads;
  expect(failedTries / ops).toBeCloseTo(15 / 16, 1);
  // The tag is a hash of V8's flags.
  const tag = cachedDataVersionTag();
  setFlagsFromString('--no-maglev-inlining --allow-natives-syntax');
  expect(cachedDataVersionTag()).toBe(tag);
});
