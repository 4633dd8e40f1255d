/** Worker options, thread replacement, `Buffer`s and error codes of `pool()`. The pool's threads import this file. */
import assert from 'node:assert/strict';
import { isMainThread, resourceLimits, threadId, workerData } from 'node:worker_threads';
import { latch, open, pool, transfer } from 'crosscore';

export const settings = () => [workerData, process.env.MODE, process.noDeprecation, resourceLimits.stackSizeMb];
export const echo = (value) => value;
export const id = () => threadId;
export const exit = () => process.exit(1);
export const fail = () => Promise.reject(Object.assign(new Error('failed'), { code: 'E_OWN' }));
export const hang = (started) => {
  open(started).countDown();
  return new Promise(() => setInterval(() => {}, 1000));
};
export const signalExit = (flag) => void process.on('exit', () => Atomics.store(flag, 0, 1));

if (isMainThread) {
  const workers = pool({
    threads: 1,
    replaceAfterMs: 1,
    replaceWhen: 'any',
    workerData: { name: 'a' },
    env: { ...process.env, MODE: 'test' },
    execArgv: ['--no-deprecation'],
    resourceLimits: { stackSizeMb: 8 },
  });
  const tasks = workers.module(import.meta.url);
  assert.deepEqual(await tasks.run('settings', null), [{ name: 'a' }, 'test', true, 8]);

  const small = Buffer.from('abc');
  assert.deepEqual(await tasks.run('echo', transfer(small, [small.buffer])), Buffer.from('abc'));
  assert.equal(small.toString(), 'abc'); // a pooled Buffer is copied

  await assert.rejects(tasks.run('fail', null), { code: 'E_OWN' });
  await assert.rejects(tasks.map('fail', [1]), { code: 'ERR_CROSSCORE_TASK_FAILED' });
  await assert.rejects(tasks.run('missing', null), { code: 'ERR_CROSSCORE_INVALID_ARGUMENT' });
  await assert.rejects(tasks.run('exit', null), { code: 'ERR_CROSSCORE_THREAD_ENDED' });

  const stuck = await tasks.run('id', null);
  const [started, stop] = [latch(1), new AbortController()];
  const hanging = tasks.run('hang', started, { signal: stop.signal });
  await started.waitAsync();
  stop.abort();
  await assert.rejects(hanging, { name: 'AbortError' });
  assert.notEqual(await tasks.run('id', null), stuck);
  await workers.close({ force: true });
  await assert.rejects(tasks.run('id', null), { code: 'ERR_CROSSCORE_CLOSED' });

  const elastic = pool({ threads: 1, maxQueue: 0, idleTimeoutMs: 1 });
  const { run } = elastic.module(import.meta.url);
  const exited = new Int32Array(new SharedArrayBuffer(4));
  const pending = run('signalExit', exited);
  await assert.rejects(run('id', null), { code: 'ERR_CROSSCORE_QUEUE_FULL' });
  await pending;
  while (Atomics.load(exited, 0) === 0) await new Promise((resolve) => setTimeout(resolve, 5));
  assert.equal(await run('echo', 1), 1);
  await elastic.close();
}
