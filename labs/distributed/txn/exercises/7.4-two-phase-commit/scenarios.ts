/** The transactions and faults of each stage. With a latency of 10 ms, the steps of a commit are at 0, 10, 20, 30 and 40 ms. */
import { type Fault, type Generated, latency, type Random, randomFaults } from 'crosscore/exercise';
import { COORDINATOR, LAST_REQUEST_MS, MIN_TIMEOUT_MS, type Scenario, type Transaction } from './cluster.ts';

export type Generator = (trial: Pick<Generated, 'size' | 'random'>) => Scenario;

export const DELAY_MS = 10;
const OUTAGE_MS = 60_000;
const NAMES = ['n1', 'n2', 'n10', 'n11', 'n3'];
const IDS = ['t1', 't2', 't10', 't11', '0', '', 'constructor', '__proto__', 'a:b|c/d-e f,g'];

const pick = <Item>(random: Random, items: readonly Item[]): Item => items[random.below(items.length)];

/** The first transaction starts at 0 ms and has all participants. The others start within `spanMs` and have some. */
function workload(size: number, random: Random, count: number, spanMs = 0): Scenario {
  const participants = random.shuffled(NAMES).slice(0, size);
  const ids = count === 1 ? ['t1'] : random.shuffled(IDS).slice(0, count);
  const transactions = ids.map((id, nth): Transaction => {
    const own = random.shuffled(participants).slice(0, nth === 0 ? size : 1 + random.below(size));
    const refusing = random.shuffled(own).slice(0, pick(random, [0, 0, 0, 0, 1, 1, 2]));
    return { id, participants: own, refusing, requestsMs: [nth === 0 ? 0 : random.below(spanMs)] };
  });
  return { participants, transactions, latency: latency.constant(DELAY_MS), faults: [], endMs: spanMs };
}

/** One transaction that all participants can commit. */
function committable(size: number, random: Random, requestsMs = [0]): Scenario {
  const scenario = workload(size, random, 1);
  return { ...scenario, transactions: [{ ...scenario.transactions[0], refusing: [], requestsMs }] };
}

/** The client repeats half of its requests, once or twice. */
function withRetries(scenario: Scenario, random: Random): Scenario {
  const transactions = scenario.transactions.map((one) => {
    const delays = Array.from({ length: pick(random, [0, 0, 1, 2]) }, () => random.below(pick(random, [50, 50, 1500])));
    return { ...one, requestsMs: [...one.requestsMs, ...delays.map((delayMs) => one.requestsMs[0] + delayMs)] };
  });
  return {
    ...scenario,
    transactions,
    endMs: Math.max(scenario.endMs, ...transactions.flatMap((one) => one.requestsMs)),
  };
}

const allHealthy = (scenario: Scenario): Scenario => ({ ...scenario, healthy: scenario.participants });

export const single: Generator = ({ size, random }) => allHealthy(workload(size, random, 1));

export const concurrent: Generator = ({ size, random }) =>
  allHealthy(workload(size, random, pick(random, [2, 8]), pick(random, [30, 1000])));

export const duplicates: Generator = ({ size, random }) => {
  const scenario = withRetries(workload(size, random, pick(random, [1, 8]), 1200), random);
  const endMs = scenario.endMs + 200;
  const faults: Fault[] = [{ kind: 'duplicate', chance: 0.5, startMs: 0, endMs }];
  return allHealthy({ ...scenario, latency: latency.uniform(1, 50), faults, endMs });
};

/** One participant's vote arrives just before the shortest timeout. */
export const slowVote: Generator = ({ size, random }) => {
  const scenario = committable(size, random);
  const [victim] = scenario.participants;
  const extraMs = (from: string): number => (from === victim ? MIN_TIMEOUT_MS - 2 * DELAY_MS - 5 : 0);
  return allHealthy({ ...scenario, extraMs, endMs: MIN_TIMEOUT_MS });
};

/** One participant is down or cut off for a long time, from before or after its vote. */
export const unreachable: Generator = ({ size, random }) => {
  const scenario = workload(size, random, pick(random, [1, 1, 4]), 1200);
  const [victim, ...healthy] = random.shuffled(scenario.participants);
  // The end varies, so that an exponential backoff cannot be on time by luck.
  const endMs = OUTAGE_MS - random.below(10_000);
  const period = { nodes: [victim], startMs: pick(random, [0, 5, 15, 15, 25]), endMs };
  const fault = pick<Fault>(random, [
    { kind: 'crash', ...period },
    { kind: 'partition', ...period },
    { kind: 'partition', lost: pick(random, ['in', 'out'] as const), ...period },
  ]);
  return { ...scenario, faults: [fault], endMs, healthy };
};

/** One participant hears nothing, while the client repeats its request for 6 s or the coordinator restarts. */
export const othersFinish: Generator = ({ size, random }) => {
  const restarts = random.below(2) === 0;
  const requestsMs = Array.from({ length: restarts ? 1 : 40 }, (_, nth) => 150 * nth);
  const scenario = committable(size, random, requestsMs);
  const [victim, ...healthy] = scenario.participants;
  const endMs = 7000;
  const faults: Fault[] = [{ kind: 'drop', to: victim, startMs: pick(random, [0, 0, 15]), endMs }];
  const startMs = pick(random, [5, 15, 25]);
  if (restarts) faults.push({ kind: 'crash', nodes: [COORDINATOR], startMs, endMs: startMs + 20 });
  return { ...scenario, faults, endMs, healthy };
};

/** One participant is cut off after its vote, and returns when the others have finished many more transactions. */
export const longHistory: Generator = ({ size, random }) => {
  const participants = NAMES.slice(0, size);
  const [victim, ...healthy] = random.shuffled(participants);
  const transactions = Array.from({ length: 300 }, (_, nth): Transaction => {
    return { id: `t${nth}`, participants: nth === 0 ? participants : healthy, refusing: [], requestsMs: [10 * nth] };
  });
  const endMs = 3500;
  const faults: Fault[] = [{ kind: 'partition', nodes: [victim], startMs: 15, endMs }];
  return { participants, transactions, latency: latency.constant(DELAY_MS), faults, endMs, healthy };
};

/** A prepare or a vote arrives after the coordinator's timeout, and the answer to it may be lost. */
export const late: Generator = ({ size, random }) => {
  const scenario = withRetries(workload(size, random, 1), random);
  const [victim] = scenario.participants;
  const link = pick(random, [{ to: victim }, { from: victim }]);
  const period = { startMs: 0, endMs: pick(random, [15, 15, 1100]) };
  const faults: Fault[] = [{ kind: 'delay', byMs: pick(random, [500, 3000]), ...link, ...period }];
  if (random.below(2) === 0) faults.push({ kind: 'duplicate', ...link, ...period });
  if (random.below(2) === 0) faults.push({ kind: 'drop', from: victim, startMs: random.below(1500), endMs: 4200 });
  return { ...scenario, faults, endMs: 4200 };
};

/** One or two crashes between or within the steps of a commit, while one participant may hear nothing. */
const crashes =
  (victimsOf: (scenario: Scenario) => readonly string[]): Generator =>
  ({ size, random }) => {
    const scenario = withRetries(workload(size, random, pick(random, [1, 1, 2]), 30), random);
    const faults: Fault[] = [];
    const tornSteps = [];
    let atMs = 0;
    for (let count = pick(random, [1, 1, 2]); count > 0; count--) {
      const [node, downMs] = [pick(random, victimsOf(scenario)), pick(random, [1, 30, 1200])];
      atMs += pick(random, [0, 5, 15, 15, 25, 35, 45]);
      if (random.below(2) === 0) tornSteps.push({ node, atMs, downMs });
      else faults.push({ kind: 'crash', nodes: [node], startMs: atMs, endMs: atMs + downMs });
      atMs += downMs;
    }
    const endMs = Math.max(atMs + 1500, scenario.endMs);
    const to = pick(random, scenario.participants);
    if (random.below(2) === 0) faults.push({ kind: 'drop', to, startMs: pick(random, [0, 15]), endMs });
    return { ...scenario, faults, tornSteps, endMs };
  };

export const participantCrashes = crashes(({ participants }) => participants);
export const coordinatorCrashes = crashes(() => [COORDINATOR]);

/** A copy of each early message arrives up to 3 s late, by when some nodes have restarted. */
export const staleDuplicates: Generator = (trial) => {
  const { random } = trial;
  const scenario = pick(random, [single, participantCrashes, coordinatorCrashes])(trial);
  const nodes = [COORDINATOR, ...scenario.participants].filter(() => random.below(3) > 0);
  const restartMs = 50 + random.below(1000);
  const faults: Fault[] = [
    ...scenario.faults,
    { kind: 'duplicate', startMs: 0, endMs: 1000 },
    { kind: 'crash', nodes, startMs: restartMs, endMs: restartMs + 1 },
  ];
  const endMs = Math.max(scenario.endMs, 4000);
  return { ...scenario, faults, duplicateLatency: latency.uniform(DELAY_MS, 3000), endMs, healthy: [] };
};

/**
 * One participant refuses. Another gets the abort first, and its prepare only after it or all nodes have restarted.
 * The refusal ends the vote before a retransmitted prepare could arrive.
 */
export const latePrepare: Generator = ({ size, random }) => {
  const [restartMs, arrivalMs, endMs] = [1500, 3000, 4000];
  const scenario = committable(size, random);
  const [victim, refuser] = scenario.participants;
  const transactions = [{ ...scenario.transactions[0], refusing: [refuser] }];
  const nodes = pick(random, [[victim], [COORDINATOR, ...scenario.participants]]);
  const faults: Fault[] = [{ kind: 'crash', nodes, startMs: restartMs, endMs: restartMs + 1 }];
  const extraMs = (_: string, to: string, sentMs: number): number =>
    to === victim && sentMs < DELAY_MS ? arrivalMs - DELAY_MS : 0;
  return { ...scenario, transactions, extraMs, faults, endMs };
};

/**
 * The coordinator restarts before the votes arrive. What it sends then is overtaken by what it sends when the client
 * repeats the request, and one participant misses the decision that follows.
 */
export const overtaken: Generator = ({ size, random }) => {
  const [repeatMs, endMs] = [1500, 4000];
  const scenario = committable(size, random, [0, repeatMs]);
  const faults: Fault[] = [
    { kind: 'crash', nodes: [COORDINATOR], startMs: 15, endMs: 25 },
    { kind: 'drop', to: pick(random, scenario.participants), startMs: repeatMs + 1, endMs },
  ];
  const extraMs = (from: string, _: string, sentMs: number): number =>
    from === COORDINATOR && sentMs >= 25 && sentMs < repeatMs ? 2000 : 0;
  return { ...scenario, extraMs, faults, endMs };
};

/** Adds a transaction that starts when all is quiet again, and so must commit. */
export function withFreshStart(scenario: Scenario): Scenario {
  const { participants, transactions, endMs } = scenario;
  const fresh = { id: 'fresh', participants, refusing: [], requestsMs: [endMs + LAST_REQUEST_MS] };
  return { ...scenario, transactions: [...transactions, fresh] };
}

export const anyFaults: Generator = ({ size, random }) => {
  const scenario = withRetries(workload(size, random, 8, 1000), random);
  const nodes = [COORDINATOR, ...scenario.participants];
  const faults = randomFaults(random, nodes, ['drop', 'duplicate', 'delay', 'partition', 'crash'], 2000);
  const tornSteps = [COORDINATOR, pick(random, nodes), pick(random, nodes)].map((node) => {
    return { node, atMs: random.below(1200), downMs: pick(random, [1, 30, 300]) };
  });
  return { ...scenario, latency: latency.uniform(1, 50), faults, tornSteps, endMs: 3000 };
};
