// Arguments and results that are harmless where they occur.
import assert from 'node:assert/strict';
import { channel, mutex, once, ring, semaphore } from 'crosscore';

// A timeout matters only if the call has to wait.
const [numbers, texts] = [ring(), channel()];
const overdueMs = -3;
assert.ok(numbers.push(1, null) && texts.send('a', overdueMs) && once().run(() => {}, null));
assert.deepEqual([numbers.pop(overdueMs), texts.receive(null)], [1, 'a']);

// No signal.
const isLimited = JSON.parse('false');
await numbers.pushAsync(2, { signal: isLimited && AbortSignal.timeout(100) });

// A query builder has a `then` method, and does nothing until it is awaited.
/** @type {object} */
// biome-ignore lint/suspicious/noThenProperty: as above
const query = { then: (resolve) => resolve('rows') };
const lock = mutex();
assert.equal(await lock.run(() => query), 'rows');

// Acquisitions are promises of nothing.
/** @type {Promise<void>[]} */
const acquisitions = [lock.lockAsync()];
const permit = semaphore(1).acquireAsync();
acquisitions.push(permit);
await Promise.all(acquisitions);
/** @returns {Promise<void>} */
const acquire = async () => await mutex().lockAsync();
await acquire();
