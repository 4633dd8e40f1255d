/** The one export that 0.9.0 has added. */
import assert from 'node:assert/strict';
import { stepsForUnit } from 'crosscore/atomics/unit-steps';

assert.equal(stepsForUnit(0), 0);
for (const ns of [1000, 1_000_000]) {
  const steps = stepsForUnit(ns);
  assert.ok(Number.isInteger(steps) && steps > 0);
}
