/** A replica that receives nothing, or that returns with a higher term, must not keep the others from serving. */
import { describe, expect, test } from 'vitest';
import { uniform } from '../../src/net/latency.ts';
import { Network } from '../../src/net/network.ts';
import type { Body } from '../../src/net/program.ts';
import { findProtocols } from '../../src/replication/find.ts';
import { Observer } from '../../src/replication/observer.ts';
import type { Protocol } from '../../src/replication/protocol.ts';
import raft from '../../src/replication/protocols/raft.ts';
import { clusterOf } from '../../src/replication/trial.ts';

const ROUND_TRIP_MS = 20;

/** A cluster after its first election. */
function started(protocol: Protocol, size = 5) {
  const { replicas, topology } = clusterOf(protocol, { replicas: size, clients: 0 });
  const setting = { replicas, roundTripMs: ROUND_TRIP_MS, maxBatch: 256 };
  const programOf = (node: string) => (protocol.services?.[node] ?? protocol.program)(setting);
  const network = new Network(programOf, topology, { latency: uniform(1, 10), isTraced: true });
  const observer = new Observer(replicas, ROUND_TRIP_MS);
  network.afterStep = (node, sent) => replicas.includes(node) && observer.see(node, sent, network.nowMs);
  network.run(1000);
  const leader = observer.leader ?? replicas[0];
  return {
    network,
    leader,
    follower: replicas.findLast((node) => node !== leader)!,
    deafen: (node: string, endMs = 1e6) =>
      network.inject({ kind: 'partition', nodes: [node], lost: 'in', startMs: 1000, endMs }),
    /** The protocols note each new leader, and chain replication each new chain. */
    changesSince: (ms: number) => network.trace.notes.filter(({ atMs }) => atMs > ms).map(({ text }) => text),
    writes(): boolean {
      const requests = replicas.map((node) => network.request(node, { type: 'write', key: 0, value: 1 } as Body));
      network.run(network.nowMs + 30 * ROUND_TRIP_MS);
      return requests.some(({ reply }) => reply?.type === 'write_ok');
    },
  };
}

describe.for(await findProtocols())('$protocol.name', ({ protocol }) => {
  test.for(['leader', 'follower'] as const)('settles and serves while a %s receives nothing', (role) => {
    const cluster = started(protocol);
    cluster.deafen(cluster[role]);
    cluster.network.run(4000);
    expect([cluster.writes(), cluster.changesSince(2000)]).toEqual([true, []]);
  });

  test('serves if the majority needs a replica that has campaigned alone for a long time', () => {
    const { network, leader, follower, writes } = started(protocol, 3);
    network.inject({ kind: 'partition', nodes: [follower], startMs: 1000, endMs: 4000 });
    network.run(2000);
    expect(writes()).toBe(true);
    network.inject({ kind: 'partition', nodes: [leader], startMs: 4000, endMs: 1e6 });
    network.run(6000);
    expect(writes()).toBe(true);
  });

  test('settles and serves after a follower has received nothing for a while', () => {
    const cluster = started(protocol);
    cluster.deafen(cluster.follower, 2000);
    cluster.network.run(4000);
    expect([cluster.writes(), cluster.changesSince(3000)]).toEqual([true, []]);
  });
});

test('a node that never learns of its removal does not depose the leader of Raft', () => {
  const cluster = started(raft as Protocol);
  cluster.deafen(cluster.follower);
  cluster.network.request(cluster.leader, { type: 'reconfigure', node: cluster.follower } as Body);
  cluster.network.run(4000);
  expect([cluster.writes(), cluster.changesSince(1000)]).toEqual([true, []]);
});

test('a Raft candidate learns the newer term from a voter that never asks for its vote', () => {
  // Only n1 can win: it needs n3, whose log lacks the entry that adds n1. n3 campaigns in vain, many terms ahead.
  const { replicas, topology } = clusterOf(raft as Protocol, { replicas: 3, clients: 0 });
  const log = [
    { term: 0, members: ['n3', 'n2'] },
    { term: 1, members: replicas },
  ];
  const program = raft.program({ replicas, roundTripMs: ROUND_TRIP_MS, maxBatch: 256 });
  const init: typeof program.init = (node) => {
    node.disk =
      node.self === 'n3' ? { term: 50, votedFor: null, log: [log[0]] } : { term: 1, votedFor: null, log: [...log] };
    program.init?.(node);
  };
  const network = new Network({ ...program, init }, topology, { latency: uniform(1, 10) });
  network.inject({ kind: 'partition', nodes: ['n2'], startMs: 0, endMs: 1e6 });
  network.run(2000);
  expect(network.stateOf('n1')?.role).toBe('leader');
});
