/** `crosscore/replication/*`: the protocols under simulated faults, and the store that they replicate. */
import assert from 'node:assert/strict';
import { findProtocols } from 'crosscore/replication/find';
import { ERROR, Store } from 'crosscore/replication/kv';
import { CRASH_RECOVERY } from 'crosscore/replication/nemesis';
import raft from 'crosscore/replication/protocols/raft';
import { runTrial, scenarioOf } from 'crosscore/replication/trial';

assert.ok((await findProtocols()).length >= 8);
assert.ok(CRASH_RECOVERY.every((kind) => raft.tolerates.includes(kind)));
const { failure, history } = runTrial(raft, scenarioOf(raft, 1, 3));
assert.equal(failure, null);
assert.ok(history.length > 0);

const store = new Store();
/** @param {import('crosscore/replication/kv').Request} request */
const apply = (request) => store.apply({ client: 'c1', request });
assert.partialDeepStrictEqual(apply({ type: 'read', key: 1, msg_id: 1 }), { type: 'error', code: ERROR.keyMissing });
apply({ type: 'write', key: 1, value: 5, msg_id: 2 });
for (let attempt = 0; attempt < 2; attempt++)
  assert.partialDeepStrictEqual(apply({ type: 'add', key: 1, delta: 2, msg_id: 3 }), { type: 'add_ok', value: 7 });
