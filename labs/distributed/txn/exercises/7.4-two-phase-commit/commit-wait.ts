/** Commit wait (Corbett et al., Spanner, 2012): timestamps follow real time if no clock is off by more than a known bound. */
import { type Body, CLIENT, type Fault, Network, type NodeProgram, topology } from 'crosscore/exercise';

type Message = Body & { readonly timestamp?: number };

/** A shard that commits transactions of its own, and takes its clock to be right within `boundMs`. */
function shard(boundMs: number): NodeProgram<Map<string, Message>, Message> {
  return {
    init(context) {
      context.state = new Map();
    },

    onMessage(context, _, { msg_id }) {
      // The latest that the true time can be.
      const timestamp = context.wallClock() + boundMs;
      context.state.set(String(msg_id), { type: 'committed', timestamp, in_reply_to: msg_id });
      // Wait until the earliest that it can be has reached the timestamp.
      context.setTimer(String(msg_id), timestamp - (context.wallClock() - boundMs));
    },

    onTimer(context, name) {
      context.send(CLIENT, context.state.get(name)!);
      context.state.delete(name);
    },
  };
}

export const CLOCK_ERRORS_MS = [-4, -2, 0, 2, 4];

/** For each pair of shards, a client commits at the first, and 1 ms after the reply at the second. */
export function commitPairs(boundMs: number): { pairs: number; anomalies: number; latencyMs: number } {
  const peers = topology('total', CLOCK_ERRORS_MS.length);
  const nodes = Object.keys(peers);
  const faults = nodes.map((node, nth): Fault => {
    return { kind: 'skew', nodes: [node], byMs: CLOCK_ERRORS_MS[nth], startMs: 0, endMs: Number.MAX_VALUE };
  });
  const network = new Network(shard(boundMs), peers, { faults });
  let latencyMs = 0;
  const commitAt = (node: string): number => {
    const request = network.request(node, { type: 'transaction' });
    while (!request.reply) network.run(network.nextMs);
    latencyMs = Math.max(latencyMs, network.nowMs - request.atMs);
    network.run(network.nowMs + 1);
    return Number(request.reply.timestamp);
  };
  const isInverted = nodes.flatMap((first) => nodes.map((second) => commitAt(first) >= commitAt(second)));
  return { pairs: isInverted.length, anomalies: isInverted.filter(Boolean).length, latencyMs };
}
