/** `run`, `broadcast`, `module`, `transfer`, `into` and the options of `pool()`. The pool's threads import this file. */
import assert from 'node:assert/strict';
import { isMainThread, threadId } from 'node:worker_threads';
import { pool, transfer } from 'crosscore';

let factor = 1;

/** @type {(number: number) => number} */
const scale = (number) => number * factor;
export default scale;

/** @type {(to: number) => number} */
export const configure = (to) => {
  factor = to;
  return threadId;
};

/** @type {(pixels: Uint8Array<ArrayBuffer>) => Uint8Array} */
export const invert = (pixels) => {
  for (let i = 0; i < pixels.length; i++) pixels[i] = 255 - pixels[i];
  return transfer(pixels, [pixels.buffer]);
};

/** @type {(text: string) => number} */
export const parse = (text) => {
  if (!/^\d+$/.test(text)) throw Object.assign(new RangeError(`not a number: ${text}`), { code: 'E_PARSE' });
  return Number(text);
};

export const hang = () => new Promise(() => setInterval(() => {}, 1000));

if (isMainThread) {
  const url = new URL(import.meta.url);
  const workers = pool({ threads: 2, closeTimeoutMs: 1000 });
  assert.equal(await workers.run(4, url), 4);
  assert.deepEqual(await workers.broadcast(5, url, { replay: false }), [5, 5]);
  /** @type {import('crosscore').RunOptions} */
  const aborted = { signal: AbortSignal.abort() };
  await assert.rejects(workers.run(4, url, aborted), { name: 'AbortError' });

  /** @type {import('crosscore').PoolModule<{ configure: typeof configure, invert: typeof invert, parse: typeof parse }>} */
  const named = workers.module(url);
  /** @type {import('crosscore').BroadcastOptions} */
  const replayed = { replay: true };
  assert.equal(new Set(await named.broadcast('configure', 10, replayed)).size, 2);
  /** @type {import('crosscore').MapIntoOptions<Float64Array>} */
  const options = { into: new Float64Array(3) };
  assert.equal(await workers.map(Int32Array.of(1, 2, 3), url, options), options.into);
  assert.deepEqual(options.into, Float64Array.of(10, 20, 30));
  assert.deepEqual(await named.map('parse', ['1', '2']), [1, 2]);
  await assert.rejects(named.run('parse', 'x'), { name: 'RangeError', message: 'not a number: x', code: 'E_PARSE' });

  const image = Uint8Array.of(0, 55);
  assert.deepEqual(await named.run('invert', transfer(image, [image.buffer])), Uint8Array.of(255, 200));
  assert.equal(image.length, 0);

  const last = workers.run(7, url);
  await workers.close();
  assert.equal(await last, 70);

  const bounded = pool({ threads: 1, maxQueue: 1 });
  const calls = Promise.allSettled([bounded.module(url).run('hang', null), bounded.run(1, url)]);
  assert.equal(bounded.pending, 2);
  await assert.rejects(bounded.run(2, url), { name: 'QueueFullError' });
  /** @type {import('crosscore').CloseOptions} */
  const now = { force: true };
  await bounded.close(now);
  assert.deepEqual(
    (await calls).map(({ status }) => status),
    ['rejected', 'rejected'],
  );
}
