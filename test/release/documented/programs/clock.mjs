/** `nowNs` is the low 32 bits of `process.hrtime.bigint()`. */
import assert from 'node:assert/strict';
import { nowNs } from 'crosscore/atomics/clock';

for (let i = 0; i < 100; i++) {
  const before = process.hrtime.bigint();
  const now = nowNs();
  const after = process.hrtime.bigint();
  assert.equal(now, now | 0);
  assert.ok(BigInt.asUintN(32, BigInt(now) - before) <= after - before); // modulo 2^32, for wraparound
}
