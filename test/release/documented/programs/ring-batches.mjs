/** `flush`, iterators with a signal, and batches that are pushed in part. */
import assert from 'node:assert/strict';
import { Closed, ring } from 'crosscore';

const batched = ring({ algorithm: 'spsc-batched' });
batched.push(7);
batched.flush();
assert.equal(batched.tryPop(), 7);
batched[Symbol.dispose]();
assert.equal(batched.closed, false);

const jobs = ring({ capacity: 4 });
let progress = '';
/** @type {import('crosscore').PushManyOptions} */
const options = { onProgress: (pushed, total) => (progress = `${pushed}/${total}`) };
const pushing = jobs.pushManyAsync(Int32Array.of(1, 2, 3, 4, 5, 6), options);
while (progress === '') await new Promise(setImmediate);
assert.equal(progress, '4/6');
jobs.close();
await assert.rejects(pushing, (error) => error instanceof Closed && error.pushed === 4);
assert.deepEqual(await Array.fromAsync(jobs.values()), [1, 2, 3, 4]);

const idle = ring();
for (const iterate of [(signal) => idle.values({ signal }), (signal) => idle.batches(2, { signal })]) {
  const stop = new AbortController();
  const next = iterate(stop.signal).next();
  stop.abort();
  await assert.rejects(next, { name: 'AbortError' });
}
idle.push(1);
assert.equal(idle.tryPop(), 1); // the aborted iterators took nothing
