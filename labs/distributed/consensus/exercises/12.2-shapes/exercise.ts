import {
  type Body,
  caseStage,
  createRandom,
  defineExercise,
  ERROR,
  excerpt,
  fail,
  findProtocols,
  latency,
  type Reply,
  type Run,
  runStore,
  type Stage,
  storeOnThreads,
  storeStage,
  type Verdict,
} from 'crosscore/exercise';
import { runLateRetry } from './late-retry.ts';
import { chain, flexible, majority, type Program, type ShapeOf } from './shapes.ts';
import { runUpdates } from './updates.ts';

function updates(name: string, property: string, shapeOf: ShapeOf, reorders = false): Stage<Program> {
  return caseStage({
    ...{ name, property, sizes: [3, 1, 2, 4, 6, 9], seeds: { quick: 10, default: 15, thorough: 40 } },
    check: (program, trial) =>
      (reorders && runLateRetry(shapeOf, program, { ...trial, random: createRandom(trial.seed) })) ||
      runUpdates(shapeOf, program, trial, reorders),
  });
}

/** No message is lost, so an update that reaches n1, the first replica, gets a reply, unless its client's next one came first. */
function everyUpdateAnswered(run: Run): Verdict {
  const { flights } = run.trace;
  const answered = new Set<string>();
  for (const { to, message } of flights) {
    const reply = message as Reply;
    if (reply.type !== 'error' || reply.code !== ERROR.unavailable) answered.add(`${to} ${reply.in_reply_to}`);
  }
  const arrivals = flights
    .filter(({ from, to, arrivedStep }) => from.startsWith('client') && to === 'n1' && arrivedStep !== null)
    .sort((a, b) => a.arrivedStep! - b.arrivedStep!);
  const latest = new Map<string, number>();
  for (const { from, message, arrivedStep } of arrivals) {
    const { type, msg_id = 0 } = message as Body;
    if (msg_id <= (latest.get(from) ?? 0)) continue;
    latest.set(from, msg_id);
    if (type !== 'read' && !answered.has(`${from} ${msg_id}`))
      return fail(
        `Update #${msg_id} of ${from} reached the first replica, but never got its reply. Note that different clients use the same msg_id for different requests.`,
        {
          ...run,
          trace: excerpt(
            run.trace,
            flights.filter(({ sentStep }) => sentStep <= arrivedStep!),
          ),
        },
      );
  }
}

function clients(name: string, shapeOf: ShapeOf): Stage<Program> {
  return storeStage({
    ...{ name, sizes: [3, 5], seeds: { quick: 3, default: 5, thorough: 20 } },
    property: 'Histories are linearizable for clients that ask any replica and retry after a timeout.',
    ...{ consistency: 'linearizable', faults: ['delay', 'pause'] },
    nodeProgram: (program, { replicas }, { seed }) => shapeOf(program, replicas, createRandom(seed)).program,
    check: ({ run }) => everyUpdateAnswered(run),
  });
}

const LINK_MS = 50;

/** The median for one client, from its request to the reply. */
function writeMs(program: Parameters<typeof runStore>[0], replicas: number, services = {}): number {
  const { history } = runStore(program, {
    ...{ replicas, services, seed: 1, consistency: 'linearizable' },
    ...{ latency: latency.constant(LINK_MS), roundTripMs: 3 * LINK_MS },
    workload: { operations: ['write'], roamsOneIn: 0, retriesWrites: false },
    scenario: () => ({ clients: 1 }),
  });
  const writes = history.filter(({ outcome, operation }) => outcome === 'ok' && operation.type === 'write');
  return writes.map(({ startMs, endMs }) => endMs - startMs).sort((a, b) => a - b)[writes.length >> 1];
}

const ownMs = (shapeOf: ShapeOf, program: Program, count: number): number =>
  writeMs(({ replicas }) => shapeOf(program, replicas, createRandom(1)).program, count);

const complete = (name: string, label: string) => ({
  label,
  async measure(_: unknown, count: number) {
    const { protocol } = (await findProtocols()).find(({ protocol }) => protocol.name === name)!;
    return writeMs(protocol.program, count, protocol.services);
  },
});

export default defineExercise<Program>({
  id: '12.2',
  title: 'Chain, leader and quorum shapes',
  task: 'Replicate a log along a chain and from a leader, and compare their messages, latency and load.',
  minutes: 60,
  writes: 'program',
  stages: [
    updates('chain', 'An update takes N - 1 messages in a row, and no replica handles more than two.', chain),
    updates('chain, reordered', 'The logs agree although messages overtake each other.', chain, true),
    clients('chain, clients', chain),
    updates('leader', 'An update takes 2(N - 1) messages, and one round trip to the nearest majority.', majority),
    updates('quorum shapes', 'The same holds for quorums of any size, and for the rows of a grid.', flexible),
    updates('leader, reordered', 'Updates commit in order although messages overtake each other.', flexible, true),
    clients('leader, clients', flexible),
  ],
  threads: storeOnThreads({
    property: "The history of the chain's clients is linearizable.",
    consistency: 'linearizable',
  }),
  parts: [
    ['chain', 'chain, reordered', 'chain, clients'],
    ['leader', 'quorum shapes', 'leader, reordered', 'leader, clients'],
  ],
  hints: [
    'Which replica decides the order of the updates, and how do the others learn it if messages overtake each other? Which replica is the first to know that an update is committed?',
    'The first replica appends { client: from, request } to its log, and sends the entry with its index. A receiver stores it at that index, even after a gap. Only one replica needs to apply entries, in the order of the log: the tail as soon as it has the next one, the leader as soon as a quorum has.',
    'Keep log, applied and a Store. Chain: store the entry, and send it to the successor; the tail loops while log[applied] exists, calls store.apply, and sends a reply that is not null to command.client. Leader: send the entry to all peers, which store it and ack its index. Keep holders[index], starting with yourself, and run the same loop while isQuorum(holders[applied]), after each ack and after each new update.',
  ],
  mistakes: [
    {
      name: 'the head replies',
      replace: [['else applyWhile(node, () => true);', 'if (node.self === replicas[0]) applyWhile(node, () => true);']],
      stage: 'chain',
      says: 'Committing takes all replicas',
    },
    {
      name: 'relies on FIFO links',
      replace: [["(successor, { type: 'entry', index, command })", "(successor, { type: 'entry', command })"]],
      stage: 'chain, reordered',
      says: 'out of order',
    },
    {
      name: 'every replica answers reads',
      replace: [["'read' ? reader : writer", "'read' ? node.self : writer"]],
      stage: 'chain',
      says: 'unavailable',
    },
    {
      name: 'executes retries again',
      replace: [['store.apply(command)', 'store.apply({ ...command, client: String(state.applied) })']],
      stage: 'chain, clients',
      says: 'not linearizable',
    },
    {
      name: 'waits for all followers',
      replace: [['isQuorum(holders[next])', 'holders[next].length === replicas.length']],
      stage: 'leader',
      says: 'it can commit in',
    },
    {
      name: 'always a majority',
      replace: [['isQuorum(holders[next])', 'holders[next].length > replicas.length / 2']],
      stage: 'quorum shapes',
      says: 'Update 1',
    },
    {
      name: 'an ack counts for earlier entries too',
      replace: [['(next) => isQuorum(holders[next])', '(next) => next <= index && isQuorum(holders[index])']],
      stage: 'leader, reordered',
      says: 'when only the logs of',
    },
  ],
  chart: {
    title: `How long does a client wait for a write if every message takes ${LINK_MS} ms?`,
    x: { label: 'replicas', values: [3, 5, 7, 9] },
    y: { label: 'ms' },
    law: { text: 'a chain takes N + 1 message delays', at: (count) => (count + 1) * LINK_MS },
    measure: ({ program }, count) => ownMs(chain, program, count),
    beside: [
      { label: 'your leader', measure: ({ program }, count) => ownMs(majority, program, count) },
      complete('chain', 'chain replication'),
      complete('raft', 'Raft'),
      complete('abd', 'ABD'),
    ],
  },
});
