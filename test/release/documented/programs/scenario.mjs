import { equal } from 'node:assert/strict';
import tas from 'crosscore/locks/tas';

/** @type {import('crosscore/check').Scenario<Int32Array>} */
const scenario = {
  setup: (options) => new Int32Array(new SharedArrayBuffer(4 * (options?.threads ?? 2))),
  threads: [(words, thread) => Atomics.add(words, thread, 1)],
};

equal(scenario.setup().length, 2);
equal(scenario.setup({ threads: 3 }).length, 3);
equal(tas.isForTeaching, true);
