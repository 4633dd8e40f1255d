/** Channels with batches, typed arrays, declared fields, several receivers and `abort`. */
import assert from 'node:assert/strict';
import { isMainThread, Worker, workerData } from 'node:worker_threads';
import { Closed, channel, latch, open } from 'crosscore';

if (isMainThread) {
  await useBatches();
  await useTypedArrays();
  useAbort();

  const requests = channel({ type: { id: 'u32', path: 'string' }, consumers: 2 });
  assert.deepEqual([requests.type, requests.consumers], [{ id: 'u32', path: 'string' }, 2]);
  assert.throws(() => requests.send({ id: -1, path: '/' }), RangeError);
  const shared = { requests, responses: channel({ producers: 2 }), done: latch(2) };
  for (let i = 0; i < 2; i++) new Worker(new URL(import.meta.url), { workerData: shared });
  const sent = Array.from({ length: 100 }, (_, id) => ({ id, path: `/${id}` }));
  await requests.sendManyAsync(sent);
  requests.close();
  await shared.done.waitAsync();
  shared.responses.close();
  assert.deepEqual([...shared.responses].sort(), sent.map(({ id, path }) => `${id} ${path}`).sort());
} else {
  const { requests, responses, done } = open(workerData);
  for (const { id, path } of requests) responses.send(`${id} ${path}`);
  done.countDown();
}

async function useBatches() {
  /** @type {import('crosscore').Channel<unknown>} */
  const lines = channel();
  assert.deepEqual(lines.receiveMany(8, 1), []);
  assert.throws(() => lines.sendMany(['a', () => {}]), TypeError);
  assert.equal(lines.sendMany(['a', 'b', 'c']), 3);
  assert.deepEqual(lines.receiveMany(2), ['a', 'b']);
  assert.deepEqual(await lines.receiveManyAsync(), ['c']);

  let progress = '';
  /** @type {import('crosscore').SendManyOptions} */
  const options = { onProgress: (sent, total) => (progress = `${sent}/${total}`) };
  await lines.sendManyAsync(['d', { e: 1 }], options);
  assert.equal(progress, '2/2');
  await assert.rejects(lines.values({ signal: AbortSignal.abort() }).next(), { name: 'AbortError' });
  lines.close();
  assert.deepEqual((await Array.fromAsync(lines.batches())).flat(), ['d', { e: 1 }]);
}

async function useTypedArrays() {
  const arrays = channel({ capacity: 4096 });
  for (const array of [Float32Array.of(0.5), Int16Array.of(1, 2), Int16Array.of(3), new Uint8Array(512)])
    assert.equal(arrays.trySend(array), true);
  assert.deepEqual(arrays.receive(), Float32Array.of(0.5));
  assert.throws(() => arrays.receiveInto(new Int16Array(1)), RangeError);
  const into = new Int16Array(3);
  assert.equal(arrays.receiveInto(into), 2);
  assert.equal(await arrays.receiveIntoAsync(into), 1);
  assert.deepEqual(into, Int16Array.of(3, 2, 0));
}

function useAbort() {
  const lines = channel();
  lines.send('last');
  lines.abort(new Error('disk full'));
  assert.throws(() => lines.send('late'), Closed);
  assert.equal(lines.receive(), 'last');
  assert.throws(() => lines.receive(), /disk full/);
}
