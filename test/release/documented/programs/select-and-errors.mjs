/** `select`, error codes, concurrent reservations, `requireClose` and `replacementTimeoutMs`. */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { isMainThread, Worker, workerData } from 'node:worker_threads';
import { barrier, channel, mutex, open, ring, select, semaphore } from 'crosscore';

/** @param {import('crosscore').ErrorCode} code */
const error = (code) => ({ code });

if (isMainThread) {
  const [texts, numbers] = [channel(), ring()];
  const selecting = select([texts, numbers]);
  numbers.push(7);
  assert.partialDeepStrictEqual(await selecting, { index: 1, value: 7 });
  texts.send('a');
  await assert.rejects(select([texts, numbers], { signal: AbortSignal.abort() }), { name: 'AbortError' });
  texts.close();
  numbers.close();
  assert.partialDeepStrictEqual(await select([texts, numbers]), { index: 0, value: 'a' });
  assert.equal(await select([texts, numbers]), undefined);
  const aborted = channel();
  aborted.abort();
  await assert.rejects(select([aborted]), error('ERR_CROSSCORE_ABORTED'));

  assert.throws(() => numbers.push(1), error('ERR_CROSSCORE_CLOSED'));
  assert.throws(() => ring({ capacity: -1 }), error('ERR_CROSSCORE_OUT_OF_RANGE'));
  assert.throws(() => open(null), error('ERR_CROSSCORE_INVALID_ARGUMENT'));
  assert.throws(() => semaphore(0).run(() => {}, 1), error('ERR_CROSSCORE_TIMEOUT'));
  assert.throws(() => channel({ capacity: 4096 }).send('a'.repeat(4096)), error('ERR_CROSSCORE_MESSAGE_TOO_LONG'));

  const lock = mutex();
  assert.throws(() => lock.unlock(), error('ERR_CROSSCORE_INVALID_STATE'));
  const stale = lock.guard();
  lock.unlock();
  lock.lock();
  stale.release(); // no effect on the later acquisition
  assert.throws(() => lock.lock(), error('ERR_CROSSCORE_DEADLOCK'));
  lock.unlock();

  const records = ring({ type: { id: 'i32' } });
  const produce = async (id) => {
    (await records.reserveAsync()).id = id;
    records.commit();
  };
  const consume = async () => {
    const { id } = await records.peekAsync();
    records.release();
    return id;
  };
  await Promise.all([produce(1), produce(2)]);
  assert.deepEqual(await Promise.all([consume(), consume()]), [1, 2]);

  assert.equal(barrier(2).replacementTimeoutMs, 3000);
  assert.equal(barrier(2, { replacementTimeoutMs: Infinity }).replacementTimeoutMs, Infinity);

  const strict = ring({ requireClose: 'strict' });
  strict.push(7);
  strict.close();
  assert.deepEqual([...strict], [7]);

  const jobs = ring({ requireClose: true });
  await once(new Worker(import.meta.filename, { workerData: jobs }), 'exit');
  assert.equal(await jobs.popAsync(), 1);
  await assert.rejects(jobs.popAsync(), error('ERR_CROSSCORE_THREAD_ENDED'));
} else {
  open(workerData).push(1); // exits without close()
}
