/** A function returns at once and leaves work to a timer, which still runs after the program has dropped the pool. */
import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { isMainThread } from 'node:worker_threads';
import { pool } from 'crosscore';

/** @type {(saved: Int32Array) => void} */
export default (saved) => void setTimeout(() => Atomics.store(saved, 0, 1), 300);

if (isMainThread) {
  setFlagsFromString('--expose-gc'); // stands for a program that allocates
  const collect = runInNewContext('gc');
  const saved = new Int32Array(new SharedArrayBuffer(4));
  await (() => pool({ threads: 1 }).map([saved], import.meta.url))();
  for (let polls = 0; polls < 500 && Atomics.load(saved, 0) === 0; polls++) await sleep(20).then(() => collect());
  assert.equal(Atomics.load(saved, 0), 1);
}
