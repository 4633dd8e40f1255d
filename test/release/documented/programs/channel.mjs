/** Every method of `channel()`, with strings, bytes and JSON values. */
import assert from 'node:assert/strict';
import { isMainThread, Worker, workerData } from 'node:worker_threads';
import { Closed, channel, open } from 'crosscore';

const MESSAGES = ['Grüße 🙂', Uint8Array.of(0, 255), { id: 1, tags: ['a', null] }, 1.5, false];

if (isMainThread) {
  await useInOneThread();
  const [requests, responses] = [channel(), channel()];
  new Worker(new URL(import.meta.url), { workerData: { requests, responses } });
  for (const message of MESSAGES) await requests.sendAsync(message);
  requests.close();
  requests.leave();
  const echoed = [];
  for await (const message of responses) echoed.push(message);
  assert.deepEqual(echoed, MESSAGES);
} else {
  const { requests, responses } = open(workerData);
  for (const message of requests) responses.send(message);
  responses.close();
}

async function useInOneThread() {
  /** @type {import('crosscore').ChannelOptions} */
  const options = { capacity: 4096, producers: 2 };
  /** @type {import('crosscore').Channel<string>} */
  const log = channel(options);
  assert.equal(log.producers, 2);
  assert.equal(log.size, 0);
  assert.equal(log.tryReceive(), undefined);
  assert.equal(log.receive(1), undefined);
  await assert.rejects(log.receiveAsync({ signal: AbortSignal.abort() }), { name: 'AbortError' });
  assert.throws(() => log.send('x'.repeat(4096)), RangeError);

  assert.equal(log.send('first'), true);
  let sent = 0;
  while (log.trySend(`line ${sent}`)) sent++;
  assert.ok(sent > 2 && log.size > 0);
  assert.equal(log.send('one line too many', 1), false);
  assert.equal(log.tryReceive(), 'first');
  assert.equal(log.receive(), 'line 0');
  assert.equal(await log.receiveAsync(), 'line 1');

  log.close();
  assert.equal(log.closed, true);
  assert.throws(() => log.send('late'), Closed);
  assert.equal([...log].length, sent - 2);
}
