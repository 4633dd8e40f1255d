/** What 0.6.0 has added to `crosscore/check` and to the copy functions. */
import assert from 'node:assert/strict';
import { copyArray, copyBytes, MIN_BULK_BYTES, MIN_BULK_LENGTH } from 'crosscore/atomics/bulk-copy';

const source = Uint8Array.from({ length: MIN_BULK_BYTES + MIN_BULK_LENGTH }, (_, at) => at);
/** @type {Uint8Array} */
const target = new Uint8Array(new SharedArrayBuffer(source.length + 1));
copyArray(target, 1, source);
assert.deepEqual([...target.subarray(1)], [...source]);
copyBytes(target, 0, source, 5, 3);
assert.deepEqual([...target.subarray(0, 4)], [5, 6, 7, 2]);

/** @type {import('crosscore/check').MainScenario} */
export const scenario = { allowPendingWaits: true, async main() {} };

/** @type {Partial<import('crosscore/check').Adapter<SharedArrayBuffer>>} */
export const optOuts = { lateOpen: false, overlappingCalls: false, slowThreads: false };

/** @type {Parameters<typeof import('crosscore/check').check>[1]} */
export const options = { timersMs: 500, args: ['--quick'] };
