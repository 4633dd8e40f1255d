/** `crosscore/machine` describes the CPUs, and the policy `none` chooses none of them. */
import assert from 'node:assert/strict';
import { chooseCpus, topology } from 'crosscore/machine';

assert.ok(topology().cpus.some(({ allowed }) => allowed));
assert.deepEqual(chooseCpus('none').cpus, []);
assert.throws(() => chooseCpus('no-such-policy'));
