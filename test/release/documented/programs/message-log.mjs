/** Messages of different lengths, written and read in place, once with each ring of records. */
import assert from 'node:assert/strict';
import { createRing } from 'crosscore/arena';
import * as mpscBytes from 'crosscore/ringbuf/mpsc-bytes';
import * as spscBytes from 'crosscore/ringbuf/spsc-bytes';

for (const ring of [mpscBytes, spscBytes]) {
  const log = createRing(ring.default, 256);
  assert.equal(ring.maxMessageBytes(log), 32);
  assert.equal(ring.claim(log, 0, 33), -2);
  assert.equal(ring.claim(log, 0, -1), -2);
  assert.equal(ring.peek(log, 0), -1);
  assert.equal(ring.size(log), 0);

  const first = ring.claim(log, 0, 8);
  const aborted = ring.claim(log, 0, 4);
  const last = ring.claim(log, 0, 3);
  assert.ok(first > 0 && aborted > first && last > aborted);
  log.set([11, 12], first);
  log[last] = 13;
  ring.commit(log, 0, last);
  assert.equal(ring.peek(log, 0), -1); // an earlier claim is open
  ring.abort(log, 0, aborted);
  ring.commit(log, 0, first);
  assert.ok(ring.size(log) >= 8 + 3);

  const messages = [];
  for (let payload = ring.peek(log, 0); payload !== -1; payload = ring.peek(log, 0)) {
    const bytes = ring.lengthBytes(log, payload);
    messages.push([bytes, ...log.subarray(payload, payload + Math.ceil(bytes / 4))]);
    ring.release(log, 0);
  }
  assert.deepEqual(messages, [
    [8, 11, 12],
    [3, 13],
  ]);
  assert.equal(ring.size(log), 0);

  let claimed = 0;
  while (ring.claim(log, 0, 32) !== -1) claimed++;
  assert.ok(claimed >= 4, `${claimed} messages of 32 bytes in 256`);
}
