/** The types of `crosscore/check` accept the scenarios, adapters and options that the manual shows. */
import assert from 'node:assert/strict';

/** @type {import('crosscore/check').Scenario<Uint8Array, 'bytes'>} */
const swept = {
  params: { bytes: [16, 256] },
  setup: ({ bytes }) => new Uint8Array(bytes),
  threads: [(data) => data.slice()],
  items: (copy) => copy.length,
};

const data = swept.setup({ threads: 1, bytes: 16 });
assert.equal(swept.items?.(swept.threads[0](data, 0), data), 16);

/** @type {import('crosscore/check').MainScenario} */
export const program = { allowPendingWaits: true, async main() {} };

/** @type {import('crosscore/check').Adapter<SharedArrayBuffer>['kind'][]} */
export const kinds = ['lock', 'semaphore', 'rwlock', 'condition', 'barrier', 'queue'];

/** @type {Partial<import('crosscore/check').Adapter<SharedArrayBuffer>>} */
export const optOuts = { lateOpen: false, overlappingCalls: false, slowThreads: false };

/** @type {Parameters<typeof import('crosscore/check').check>[1]} */
export const options = { timersMs: 500, args: ['--quick'] };

/** @param {import('crosscore/check').Passed} passed */
export const untriedOf = (passed) => passed.untried.join();
