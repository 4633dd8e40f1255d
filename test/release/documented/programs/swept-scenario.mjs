import { equal } from 'node:assert/strict';

/** @type {import('crosscore/check').Scenario<Uint8Array, 'bytes'>} */
const scenario = {
  params: { bytes: [16, 256] },
  setup: ({ bytes }) => new Uint8Array(bytes),
  threads: [(data) => data.slice()],
  items: (copy) => copy.length,
};

const data = scenario.setup({ threads: 1, bytes: 16 });
equal(scenario.items?.(scenario.threads[0](data, 0), data), 16);
