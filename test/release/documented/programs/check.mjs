/** `crosscore/check`: model-checks scenarios and an adapter. */
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { CheckError, check } from 'crosscore/check';

const SCENARIOS = `import assert from 'node:assert/strict';
const counter = (increment) => ({
  setup: () => new Int32Array(new SharedArrayBuffer(4)),
  threads: [increment, increment],
  after: (count) => assert.equal(count[0], 2),
});
export const atomic = counter((count) => Atomics.add(count, 0, 1));
export const lostUpdate = counter((count) => Atomics.store(count, 0, Atomics.load(count, 0) + 1));`;

const ADAPTER = `export default {
  kind: 'lock',
  create: () => new Int32Array(new SharedArrayBuffer(4)),
  open: (word) => ({
    lock() { while (Atomics.exchange(word, 0, 1)) Atomics.wait(word, 0, 1); },
    unlock() { Atomics.store(word, 0, 0); }, // lost wake-up
  }),
};`;

const hasFailed = (error) => error instanceof CheckError && error.verdict === 'failed';
/** @type {import('crosscore/check').CheckOptions} */
const options = { preemptions: 2, timeoutMs: 600_000, races: true, timeouts: false, seed: 2 };
const folder = mkdtempSync(join(tmpdir(), 'crosscore-check-'));
try {
  const [scenarios, adapter] = [join(folder, 'scenarios.mjs'), join(folder, 'adapter.mjs')];
  writeFileSync(scenarios, SCENARIOS);
  writeFileSync(adapter, ADAPTER);
  const passed = await check(pathToFileURL(scenarios), { ...options, program: 'atomic' });
  assert.equal(passed.length, 1);
  assert.match(passed[0].program, /atomic/);
  assert.ok(passed[0].preemptions >= 2 && passed[0].runs > 0 && !passed[0].needsTimeouts);
  await assert.rejects(check(scenarios, { ...options, program: 'lostUpdate' }), hasFailed);
  await assert.rejects(check(adapter, options), hasFailed);
} finally {
  rmSync(folder, { recursive: true, force: true });
}
