/** `crosscore/replication/*`: a protocol that declares its availability, under mixed faults and an outage. */
import assert from 'node:assert/strict';
import { mixedScenarioOf } from 'crosscore/replication/mix';
import { OUTAGES } from 'crosscore/replication/outage';
import abd from 'crosscore/replication/protocols/abd';
import { runTrial } from 'crosscore/replication/trial';

for (const kind of /** @type {const} */ (['crash', 'partition', 'send-only', 'receive-only']))
  assert.ok(OUTAGES.includes(kind) && abd.availableDuring.includes(kind));

/** @type {import('crosscore/replication/protocol').Protocol} */
const protocol = { ...abd, availableDuring: OUTAGES, maxDown: () => 1 };
const scenario = mixedScenarioOf(protocol, 1, 3);
assert.equal(runTrial(protocol, scenario).failure, null);
assert.ok(runTrial({ ...protocol, maxDown: () => 2 }, scenario).failure); // no quorum
