/** `crosscore/net/*`: a node program with timers, on the simulated network and on threads, which import this file. */
import assert from 'node:assert/strict';
import { isMainThread } from 'node:worker_threads';
import { constant } from 'crosscore/net/latency';
import { Network } from 'crosscore/net/network';
import { topology } from 'crosscore/net/topologies';
import { ThreadNetwork } from 'crosscore/net/workers/network';

/** @typedef {import('crosscore/net/program').Body & { value?: number }} Message */
/** @type {import('crosscore/net/program').NodeProgram<{ quietPeriods: number }, Message, number>} */
const program = {
  init(context) {
    context.state = { quietPeriods: 0 };
  },
  onMessage(context, from, { type, value, msg_id }) {
    context.disk = value;
    context.resetTimer('quiet', 100);
    if (type !== 'write') return;
    for (const peer of context.peers) context.send(peer, { type: 'replicate', value });
    context.send(from, { type: 'write_ok', in_reply_to: msg_id });
  },
  onTimer(context) {
    context.state.quietPeriods++;
  },
};
export default program;

if (isMainThread) {
  const network = new Network(() => program, topology('total', 3), { seed: 1, latency: constant(5) });
  const stepped = new Set();
  network.afterStep = (node) => void stepped.add(node);
  network.inject({ kind: 'partition', nodes: ['n2'], startMs: 0, endMs: 1000 });
  for (const value of [7, 8]) assert.equal(network.request('n0', { type: 'write', value }).reply.type, 'write_ok');
  network.run(1000);
  assert.deepEqual(
    ['n0', 'n1', 'n2'].map((node) => network.diskOf(node)),
    [8, 8, null],
  );
  assert.deepEqual(network.stateOf('n1'), { quietPeriods: 1 });
  assert.ok(stepped.has('n1'));

  const threads = await ThreadNetwork.start(import.meta.filename, topology('total', 2), { transport: 'postMessage' });
  const write = { type: 'write', value: 7 };
  assert.equal((await threads.request('n0', write, 30_000)).type, 'write_ok');
  assert.equal((await threads.close()).counts.messages, 1);
}
