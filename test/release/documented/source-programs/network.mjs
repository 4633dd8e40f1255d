/** A node program on the simulated network and on threads, as in the guide. The threads import this file for it. */
import assert from 'node:assert/strict';
import { isMainThread } from 'node:worker_threads';
import { Network } from './src/net/network.ts';
import { topology } from './src/net/topologies.ts';
import { ThreadNetwork } from './src/net/workers/network.ts';

const program = {
  init(context) {
    context.state = { value: null };
  },
  onMessage(context, from, { type, value, msg_id }) {
    context.state.value = value;
    if (type !== 'write') return;
    for (const peer of context.peers) context.send(peer, { type: 'replicate', value });
    context.send(from, { type: 'write_ok', in_reply_to: msg_id });
  },
};
export default program;

if (isMainThread) {
  const faults = [{ kind: 'partition', nodes: ['n2'], startMs: 0, endMs: 60_000 }];
  const simulated = new Network(program, topology('total', 3), { seed: 1, faults });
  const values = () => ['n0', 'n1', 'n2'].map((node) => simulated.stateOf(node).value);
  assert.equal(simulated.request('n0', { type: 'write', value: 7 }).reply.type, 'write_ok');
  simulated.run(1000);
  assert.deepEqual(values(), [7, 7, null]);
  simulated.heal();
  simulated.request('n1', { type: 'write', value: 8 });
  simulated.run(2000);
  assert.deepEqual(values(), [8, 8, 8]);
  assert.equal(simulated.counts.messages, 4);

  const threads = await ThreadNetwork.start(import.meta.filename, topology('total', 2), { isTraced: true });
  assert.equal((await threads.request('n0', { type: 'write', value: 7 }, 30_000)).type, 'write_ok');
  await threads.run(10);
  const { counts, trace } = await threads.close();
  assert.equal(counts.messages, 1);
  assert.ok(trace.flights.length > 0);
}
