/** The options that 0.5.0 has added, and the types of `crosscore/check`. */
import assert from 'node:assert/strict';
import { pool, ring } from 'crosscore';

const numbers = ring({ requireClose: 'strict' });
numbers.push(7);
numbers.close();
assert.deepEqual([...numbers], [7]);

const workers = pool({ threads: 1, replaceAfterMs: 1, replaceWhen: 'any' });
assert.equal(await workers.run(21, 'data:text/javascript,export default (n) => 2 * n'), 42);
await workers.close();

/** @type {import('crosscore/check').MainScenario} */
export const scenario = { async main() {} };

/** @type {import('crosscore/check').Adapter<SharedArrayBuffer>['kind'][]} */
export const kinds = ['lock', 'semaphore', 'rwlock', 'condition', 'barrier', 'queue'];

/** @param {import('crosscore/check').Passed} passed */
export const untriedOf = (passed) => passed.untried.join();
