/** A pool's `map` and its options. The pool's threads import this file for its default export. */
import assert from 'node:assert/strict';
import { isMainThread } from 'node:worker_threads';
import { pool } from 'crosscore';

/** @type {(word: string, index: number) => Promise<string>} */
export default async (word, index) => `${index}: ${word.toUpperCase()}`;

if (isMainThread) {
  const module = new URL(import.meta.url);
  /** @type {import('crosscore').PoolOptions} */
  const size = { threads: 2 };
  /** @type {import('crosscore').Pool} */
  const workers = pool(size);
  assert.equal(workers.threads, 2);

  let progress = '';
  /** @type {import('crosscore').MapOptions} */
  const options = { chunk: 2, onProgress: (done, total) => (progress = `${done}/${total}`) };
  assert.deepEqual(await workers.map(['a', 'b', 'c'], module, options), ['0: A', '1: B', '2: C']);
  assert.equal(progress, '3/3');
  await assert.rejects(workers.map(['a', null], module), { message: /^item 1 failed/ });
  await assert.rejects(workers.map(['a'], module, { signal: AbortSignal.abort() }), { name: 'AbortError' });
  assert.deepEqual(await workers.map(new Set(['d']), module.href), ['0: D']);
  await workers.close();

  const unused = pool();
  assert.ok(unused.threads >= 1);
  await unused[Symbol.asyncDispose]();
}
