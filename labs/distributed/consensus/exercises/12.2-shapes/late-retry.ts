/** A retry that arrives after its client's next update gets no reply, and must not hold up the updates behind it. */
import { fail, type Generated, latency, Network, type NodeProgram, topology, type Verdict } from 'crosscore/exercise';
import type { Program, ShapeOf } from './shapes.ts';

const WAIT_MS = 5000;

export function runLateRetry(shapeOf: ShapeOf, program: Program, { size, seed, random }: Generated): Verdict {
  const peers = topology('total', size);
  const replicas = Object.keys(peers);
  const replica = shapeOf(program, replicas, random).program;
  /** The network numbers requests from 1, so the third becomes a copy of the first here. */
  const withRetry: NodeProgram = {
    init: (context) => replica.init(context),
    onMessage(context, from, message) {
      const isRetry = !replicas.includes(from) && message.msg_id === 3;
      replica.onMessage(context, from, isRetry ? { ...message, msg_id: 1 } : message);
    },
    onTimer: (context, name) => replica.onTimer?.(context, name),
  };
  const network = new Network(withRetry, peers, { seed, isTraced: true, latency: latency.uniform(1, 100) });
  const send = (session: number) => network.request(replicas[0], { type: 'add', ...{ key: 0, delta: 1, session } });
  const settle = (): void => network.run(network.nowMs + WAIT_MS);
  for (let answered = 0; answered < 2; answered++) {
    send(0);
    settle();
  }
  send(0);
  const last = send(1);
  settle();
  if (!last.reply)
    return fail(
      'An update got no reply. The request before it was a late retry of an old update, for which store.apply returns null.',
      { nodes: replicas, trace: network.trace, faults: [] },
    );
}
