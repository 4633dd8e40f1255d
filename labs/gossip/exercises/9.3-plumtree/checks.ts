/** What the handout requires of one broadcast, or of several that overlap. */

import { counted, excerpt, fail, listed, messageText, ms, type Random, shown, type Verdict } from 'crosscore/exercise';
import { type Broadcast, type Cluster, HOP_MS, PAUSE_MS } from './cluster.ts';

const MAX_REPAIR_MS = 300_000;
const MAX_MESSAGES_PER_LINK = 4;
const MAX_SHOWN_MESSAGES = 120;
const MAX_SHOWN_FAILURES = 4;

/** Shows the messages from the start of this broadcast on. */
function failed(cluster: Cluster, broadcast: Broadcast, what: string): Verdict {
  const { broadcasts, failures, network, overlay } = cluster;
  const older = failures.length - MAX_SHOWN_FAILURES;
  const named = older > 1 ? [...failures.slice(older), `${older} others`] : failures;
  const after = named.length > 0 ? ` By then, ${listed(named)} had failed.` : '';
  const flights = cluster.flightsSince(broadcast).slice(0, MAX_SHOWN_MESSAGES);
  return fail(
    `Broadcast ${broadcasts.indexOf(broadcast) + 1} (ID ${shown(broadcast.id)}, from ${broadcast.origin}) ${what}${after}`,
    { nodes: Object.keys(overlay), trace: excerpt(network.trace, flights), faults: network.faults },
  );
}

/** Waits until every live node has these broadcasts, then for the pause. Each node must then have exactly what was broadcast. */
export function delivered(cluster: Cluster, ...pending: Broadcast[]): Verdict {
  const { network, broadcasts } = cluster;
  for (const broadcast of pending)
    for (let node = cluster.lacking(broadcast); node; node = cluster.lacking(broadcast)) {
      const endMs = broadcast.startMs + MAX_REPAIR_MS;
      if (network.nowMs >= endMs) {
        const holder = cluster.live[node].find((peer) => cluster.read(peer).has(broadcast.id));
        const although = holder ? `, although its neighbour ${holder} has it` : '';
        return failed(cluster, broadcast, `has not reached ${node} after five minutes${although}.`);
      }
      network.run(Math.min(endMs, Math.max(network.nextMs, network.nowMs + 2000)));
    }
  network.run(network.nowMs + PAUSE_MS);
  for (const node of cluster.nodes) {
    const read = cluster.read(node);
    const wrong = broadcasts.find(({ id, payload }) => read.get(id) !== payload);
    if (wrong)
      return failed(
        cluster,
        wrong,
        `has the payload ${shown(wrong.payload)}, but ${node} returns ${shown(read.get(wrong.id))}.`,
      );
    for (const { id } of broadcasts) read.delete(id);
    if (read.size > 0)
      return `A client read the ID ${shown([...read.keys()][0])} at ${node}, but no client has broadcast it.`;
  }
}

/** Every live node must have the broadcast after `hops` hops. */
export function deliveredWithin(cluster: Cluster, broadcast: Broadcast, hops: number, limit: string): Verdict {
  // FIFO links add a fraction of a millisecond.
  cluster.network.run(broadcast.startMs + hops * HOP_MS + 1);
  const late = cluster.lacking(broadcast);
  const verdict = delivered(cluster, broadcast);
  if (verdict) return verdict;
  const { tree } = cluster.arrivals(broadcast);
  if (tree.length < cluster.nodes.length - 1)
    return failed(
      cluster,
      broadcast,
      'reached a node without a message that contains its payload. Send payloads unchanged.',
    );
  if (!late) return;
  const tookMs = Number(tree.find(({ to }) => to === late)?.arrivedMs ?? broadcast.startMs) - broadcast.startMs;
  const what =
    tookMs > hops * HOP_MS ? `reached ${late} only after ${ms(tookMs)}` : `was not readable at ${late} in time`;
  return failed(
    cluster,
    broadcast,
    `${what}, but ${limit} takes at most ${ms(hops * HOP_MS)}. Is a link lazy that should be eager?`,
  );
}

/** A broadcast for which the tree must be complete: it is fast, and has no redundant payloads and few other messages. */
export function overTree(cluster: Cluster, origin: string): Verdict {
  const broadcast = cluster.broadcast(origin);
  const verdict = deliveredWithin(cluster, broadcast, cluster.nodes.length - 1, 'a path through a complete tree');
  if (verdict) return verdict;
  const flights = cluster.flightsSince(broadcast);
  const { tree, redundant } = cluster.arrivals(broadcast);
  if (redundant.length > 0) {
    const [{ from, to }] = redundant;
    const early = flights.find((flight) =>
      tree.some((edge) => edge.to === flight.from && flight.sentStep < Number(edge.arrivedStep)),
    );
    const cause = early
      ? `${early.from} sent '${messageText(early.message)}' while the payload was still on its way. Is a timeout too short?`
      : `${from} sent it to ${to}, which already had it.`;
    return failed(
      cluster,
      broadcast,
      `had ${counted(redundant.length, 'redundant payload')}, although the tree should be complete: ${cause}`,
    );
  }
  const links = Object.values(cluster.overlay).flat().length / 2;
  if (flights.length > MAX_MESSAGES_PER_LINK * links)
    return failed(
      cluster,
      broadcast,
      `took ${flights.length} messages on ${counted(links, 'link')}, and at most ${MAX_MESSAGES_PER_LINK} per link are allowed.`,
    );
}

/** `overTree` from a few random nodes in turn. */
export function fromAnywhere(cluster: Cluster, random: Random, count = 3): Verdict {
  for (const origin of random.shuffled(cluster.nodes).slice(0, count)) {
    const verdict = overTree(cluster, origin);
    if (verdict) return verdict;
  }
}
