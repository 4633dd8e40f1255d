/** What the operator and the network do in each stage. Every cluster starts with version 1. */
import { CLIENT, caseStage, excerpt, fail, messageText, type Random, type Stage } from 'crosscore/exercise';
import { Client, FINALIZE, type Order } from './client.ts';
import { Cluster, MAX_LATENCY_MS, TIMEOUT_MS, Violation } from './cluster.ts';
import type { Message, Release } from './solution.ts';
import { NOT_SUPPORTED, version1 } from './version1.ts';

export interface Setup {
  readonly cluster: Cluster;
  readonly client: Client;
  readonly release: Release;
  readonly random: Random;
  /** In random order. */
  readonly nodes: readonly string[];
}

export type Scenario = (setup: Setup) => void;

/** Version 1 has run for this long when a scenario begins. */
const START_MS = 1;
const MAX_SHOWN_MESSAGES = 500;

export function stage(
  name: string,
  property: string,
  scenario: Scenario,
  sizes = [2, 3, 7],
  seeds = 16,
): Stage<Release> {
  return caseStage({
    ...{ name, property, sizes, seeds: { quick: seeds / 2, default: seeds, thorough: 2 * seeds } },
    check(release, trial) {
      if (typeof release !== 'function') return 'The default export must be a function that returns a node program.';
      const { random } = trial;
      const cluster = new Cluster(trial);
      cluster.wait(START_MS);
      try {
        scenario({
          cluster,
          release,
          random,
          client: new Client(cluster, random),
          nodes: random.shuffled(cluster.nodes),
        });
      } catch (error) {
        if (!(error instanceof Violation)) throw error;
        const { trace, faults } = cluster.network;
        const flights = trace.flights.slice(0, MAX_SHOWN_MESSAGES);
        const shown = flights.length < trace.flights.length ? excerpt(trace, flights) : trace;
        return fail(error.message, { nodes: cluster.nodes, trace: shown, faults });
      }
    },
  });
}

function upgrade({ cluster, release }: Setup, nodes: readonly string[]): void {
  for (const node of nodes) cluster.deploy(node, release);
}

function traffic({ client }: Setup, rounds: number, hasTtls: boolean): void {
  for (let round = 0; round < rounds; round++) client.send(client.orders(hasTtls));
}

function readAll({ cluster, client }: Setup): void {
  client.send(cluster.keys.map((key) => [client.pick(cluster.nodes), { type: 'get', version: 1, key }]));
}

/** A put with a TTL through each upgraded gateway, each for another key. */
function ttlPuts({ cluster, client, random }: Setup): Order[] {
  const keys = random.shuffled(cluster.keys);
  const put = { type: 'put', version: 2, value: 'token', ttlMs: client.pick([0, 500, 500]) };
  return cluster.nodes.filter((node) => !cluster.isOld(node)).map((node, nth) => [node, { ...put, key: keys[nth] }]);
}

/** In half of the runs, some or all messages take as long as they may. */
function varyLatency({ cluster, client }: Setup): void {
  cluster.slowPercent = client.pick([0, 0, 30, 100]);
}

/** Deploys while requests are in flight. */
function deployUnderLoad({ cluster, client, random }: Setup, node: string, release: Release): void {
  client.send(client.orders(true), () => {
    cluster.wait(random.below(10));
    cluster.deploy(node, release);
  });
}

export const sameVersion: Scenario = (setup) => {
  upgrade(setup, setup.nodes);
  traffic(setup, 10, false);
};

const COST = { requests: 100, messages: 500 };

export const mixed: Scenario = (setup) => {
  const { cluster, client, nodes, random } = setup;
  upgrade(setup, nodes.slice(0, 1 + random.below(nodes.length)));
  for (let nth = 0; nth < COST.requests; nth++) client.send(client.orders(false).slice(0, 1));
  const { messages } = cluster.network.counts;
  if (messages > COST.messages)
    throw new Violation(
      `${COST.requests} requests took ${messages} messages between nodes; the limit is ${COST.messages}.`,
    );
};

/** A node of a later release, which sends the `request` of each client's message to the node named in `client`. */
const stranger: Release = () => ({
  init() {},
  onMessage(context, from, { client, request }) {
    if (from === CLIENT) context.send(client!, request!);
  },
});

export const unknownVersions: Scenario = (setup) => {
  const { cluster, client, nodes } = setup;
  const [node, other] = nodes;
  upgrade(setup, nodes);
  const version = client.pick([3, 10, 0, -1, 1.5, undefined]) as number;
  const key = cluster.keys.find((one) => cluster.ownerOf(one) === node)!;
  const put = { type: 'put', version, key, value: 'unreadable' };
  const others = [
    { type: 'get', version, key },
    { type: 'scan', version, key },
    { ...FINALIZE, version },
  ];
  for (const request of [put, { ...put, ttlMs: 100 }, ...others]) client.send([[client.pick(nodes), request]]);
  readAll(setup);
  cluster.deploy(other, stranger);
  const errorsAfter = (request: Message): Message[] => {
    const { flights } = cluster.network.trace;
    const start = flights.length;
    cluster.network.request(other, { type: 'send', version, client: node, request });
    cluster.wait(2000);
    const answers = flights.slice(start).filter(({ from, to }) => from === node && to === other);
    return answers.map(({ message }) => message).filter(({ type }) => type === 'error');
  };
  const forward = { type: 'forward', version, msg_id: 77, client: CLIENT, request: { ...put, version: 1, msg_id: 1 } };
  if (!errorsAfter(forward).some(({ code, in_reply_to }) => code === NOT_SUPPORTED && in_reply_to === forward.msg_id))
    throw new Violation(`${node} did not answer '${messageText(forward)}' from ${other} with error 10.`);
  if (errorsAfter({ type: 'error', version, code: NOT_SUPPORTED }).length > 0)
    throw new Violation(`${node} answered an error with an error. Two nodes that do so never stop.`);
  client.send([[node, { type: 'get', version: 1, key }]]);
};

export const rollingUpgrade: Scenario = (setup) => {
  varyLatency(setup);
  for (const node of setup.nodes) {
    traffic(setup, 3, true);
    deployUnderLoad(setup, node, setup.release);
  }
  setup.cluster.wait(1000);
  setup.client.send(ttlPuts(setup));
  readAll(setup);
};

export const rollback: Scenario = (setup) => {
  const { cluster, nodes, random, release } = setup;
  // In half of the runs, the new release creates the disks.
  if (random.below(2) === 0)
    for (const node of nodes) {
      cluster.deploy(node, release);
      cluster.network.inject({ kind: 'crash', nodes: [node], forgets: true, startMs: START_MS, endMs: START_MS });
    }
  for (const next of [release, version1, release]) {
    for (const node of random.shuffled(nodes)) {
      traffic(setup, 2, true);
      deployUnderLoad(setup, node, next);
    }
    readAll(setup);
  }
};

/** The old node changes from one attempt to the next, so that every node has run version 2 at some time. */
export const finalize: Scenario = (setup) => {
  const { cluster, client, nodes } = setup;
  varyLatency(setup);
  upgrade(setup, nodes);
  traffic(setup, 4, true);
  for (const old of nodes.slice(1, 3)) {
    cluster.deploy(old, version1);
    client.send([[nodes[0], FINALIZE], ...ttlPuts(setup)]);
    client.send(ttlPuts(setup));
    traffic(setup, 2, true);
    readAll(setup);
    upgrade(setup, [old]);
    // A refused finalize must not resume now.
    cluster.wait(1000);
    client.send(ttlPuts(setup));
  }
  if (client.pick([true, false])) {
    for (const node of nodes) cluster.deploy(node, version1);
    readAll(setup);
    upgrade(setup, nodes);
  }
  client.send([[client.pick(nodes), FINALIZE], ...client.orders(false)]);
  client.send(ttlPuts(setup));
  client.send([[client.pick(nodes), FINALIZE]]);
  readAll(setup);
};

/** On the slowest network, attempts follow each other so closely that the timers of one fire during later ones. */
export const repeatedFinalize: Scenario = (setup) => {
  const { cluster, client, nodes, random } = setup;
  const [gateway, old] = nodes;
  const repeat = (): void => {
    const endMs = cluster.network.nowMs + TIMEOUT_MS;
    while (cluster.network.nowMs < endMs) {
      cluster.wait(random.below(MAX_LATENCY_MS));
      client.send([[gateway, FINALIZE]]);
    }
  };
  cluster.slowPercent = 100;
  upgrade(setup, nodes.toSpliced(1, 1));
  repeat();
  upgrade(setup, [old]);
  repeat();
  client.send(ttlPuts(setup));
};

export const expiry: Scenario = (setup) => {
  const { cluster, client, nodes, random } = setup;
  traffic(setup, 3, false);
  upgrade(setup, nodes);
  client.send([[nodes[0], FINALIZE]]);
  for (let round = 0; round < 12; round++) {
    traffic(setup, 2, true);
    cluster.wait(1 + random.below(100));
    readAll(setup);
  }
  for (const node of [...nodes, ...nodes]) deployUnderLoad(setup, node, setup.release);
  readAll(setup);
};

/** One node confirms version 2 and is rolled back. Its confirmation arrives during the next attempt. */
export const lateAnswer: Scenario = (setup) => {
  const { cluster, client, nodes, random } = setup;
  const [gateway, slow, old] = nodes;
  for (const node of nodes) cluster.latenciesMs.set(node, node === slow ? MAX_LATENCY_MS : 1);
  upgrade(setup, nodes.toSpliced(2, 1));
  client.send([[gateway, FINALIZE]]);
  cluster.wait(2);
  cluster.deploy(slow, version1);
  upgrade(setup, random.below(2) === 0 ? [old] : [old, gateway]);
  client.send([[gateway, FINALIZE]]);
  cluster.wait(200);
  client.send(ttlPuts(setup));
};

/** A node refuses one copy of a message, and is upgraded before the other copy arrives. */
export const lateCopy: Scenario = (setup) => {
  const { cluster, client, nodes } = setup;
  const [gateway, old] = nodes;
  cluster.slowPercent = 30;
  upgrade(setup, nodes.toSpliced(1, 1));
  cluster.network.inject({ kind: 'duplicate', startMs: START_MS, endMs: 10_000 });
  client.tryFinalize(gateway);
  cluster.network.heal();
  upgrade(setup, [old]);
  cluster.wait(1000);
  client.send(ttlPuts(setup));
};

export const interruptedFinalize: Scenario = (setup) => {
  const { cluster, client, nodes, random } = setup;
  const { network } = cluster;
  const [gateway, other] = nodes;
  const isMixed = random.below(3) === 0;
  upgrade(setup, isMixed ? nodes.toSpliced(1, 1) : nodes);
  const period = { startMs: START_MS + (isMixed ? 0 : random.below(25)), endMs: 10_000 };
  if (random.below(2) === 0) network.inject({ kind: 'duplicate', ...period, startMs: START_MS });
  client.pick([
    () => network.inject({ kind: 'partition', nodes: [other], ...period }),
    () => network.inject({ kind: 'crash', nodes: [other], ...period }),
    () => network.inject({ kind: 'drop', chance: 0.3, ...period }),
    () => network.inject({ kind: 'crash', nodes: [client.pick(nodes)], ...period, endMs: period.startMs + 5 }),
    () => network.crashWhileSending(client.pick(nodes), 5),
  ])();
  client.tryFinalize(gateway);
  network.heal();
  // A refused finalize must not resume once the faults have ended.
  cluster.wait(client.pick([0, 3000]));
  client.send(ttlPuts(setup));
  if (isMixed) upgrade(setup, [other]);
  client.send([[client.pick([gateway, gateway, other]), FINALIZE]]);
  client.send(ttlPuts(setup));
  readAll(setup);
};

/** Kills a random node in each round, first during the rollout and then after it. */
export const chaosKills: Scenario = (setup) => {
  const { cluster, client, nodes, random } = setup;
  const killOne = (): void => {
    const [victim, ...survivors] = random.shuffled(nodes);
    cluster.kill(victim, 60_000);
    for (let round = 0; round < 2; round++) client.send(client.orders(true, survivors));
    cluster.wait(random.below(100));
    cluster.network.heal();
    readAll(setup);
  };
  for (const node of nodes) {
    upgrade(setup, [node]);
    killOne();
  }
  client.send([[nodes[0], FINALIZE]]);
  for (let round = 0; round < 8; round++) killOne();
};
