import {
  CRASH_RECOVERY,
  defineExercise,
  latency,
  Network,
  type NodeProgram,
  networkStage,
  scriptStage,
  storeOnThreads,
  storeStage,
} from 'crosscore/exercise';
import leader from './leader.ts';
import { LOCAL_READS, type Script, SESSIONS, SYNC, World, WRITES } from './scripts.ts';
import type { Message } from './solution.ts';

const scripted = (name: string, scripts: readonly Script[], property: string) =>
  scriptStage<Message>({
    ...{ name, property, seeds: 1, nodes: () => ['n1', 'leader', 'n2'] },
    scripts: scripts.map((script) => (node) => script(new World(node))),
  });

const STORE = {
  ...{ sizes: [2, 4], seeds: { quick: 3, default: 15, thorough: 30 }, roundTripMs: 50, faults: CRASH_RECOVERY },
  services: { leader: () => leader as NodeProgram },
};
const WITH_SYNC = { fields: { sync: true } };

const CLIENTS = ['client1', 'client2', 'client3'];
const SYNC_READ = { type: 'read', key: 0, sync: true };

/** Sends one read at the start. Its state says whether it has got a reply. */
const oneRead: NodeProgram = {
  init: (context) => context.send('n1', { ...SYNC_READ, msg_id: 1 }),
  onMessage(context) {
    context.state = true;
  },
};

/** A script cannot test this, because each of its steps takes time. */
const simultaneousReads = networkStage({
  ...{ name: 'simultaneous reads', seeds: 1, latency: latency.constant(10) },
  property: 'Reads with sync that arrive at the same instant are all answered.',
  topology: { n1: ['leader'], leader: ['n1'], ...Object.fromEntries(CLIENTS.map((client) => [client, ['n1']])) },
  nodeProgram(replica: NodeProgram): NodeProgram {
    const programOf = (node: string) =>
      node === 'n1' ? replica : node === 'leader' ? (leader as NodeProgram) : oneRead;
    return {
      init: (context) => programOf(context.self).init(context),
      onMessage: (context, from, message) => programOf(context.self).onMessage(context, from, message),
      onTimer: (context, name) => programOf(context.self).onTimer?.(context, name),
    };
  },
  check(network) {
    network.run(500);
    const client = CLIENTS.find((name) => network.stateOf(name) !== true);
    if (client)
      return `n1 has not answered the read of ${client}, although no message was lost. Three reads arrived at the same instant, so the time alone does not identify a sync.`;
  },
});

/** For a client next to the replica. */
function readMs(program: NodeProgram, roundTripMs: number, sync: boolean): number {
  const programOf = (node: string) => (node === 'leader' ? (leader as NodeProgram) : program);
  const network = new Network(
    programOf,
    { n1: ['leader'], leader: ['n1'] },
    { latency: latency.constant(roundTripMs / 2) },
  );
  const read = { type: 'read', key: 0, sync };
  const request = network.request('n1', read);
  network.run(10 * roundTripMs + 1000);
  return request.repliedMs ?? Number.NaN;
}

export default defineExercise<NodeProgram>({
  id: '12.3',
  title: 'Local reads and sync',
  task: "Answer reads from a replica's own copy with sequential consistency, and make them linearizable on request.",
  minutes: 60,
  writes: 'program',
  stages: [
    scripted('local reads', LOCAL_READS, 'A replica answers a read by itself, and says which position the value has.'),
    scripted('writes', WRITES, 'The replica that was asked answers a write once it has applied it, with its position.'),
    scripted(
      'sessions',
      SESSIONS,
      'A read waits exactly until the replica has reached the position that its client has seen.',
    ),
    storeStage({
      ...{ ...STORE, name: 'sequential consistency', consistency: 'sequential' },
      property:
        'With local reads the store is sequentially consistent, though clients change replicas and replicas fail.',
    }),
    scripted('sync', SYNC, 'A read with sync reflects all that was committed before it began.'),
    simultaneousReads,
    storeStage({
      ...{ ...STORE, name: 'linearizability', consistency: 'linearizable', workload: WITH_SYNC },
      property: 'If every read asks for sync, the store is linearizable under the same faults.',
    }),
  ],
  threads: storeOnThreads({
    property: "With sync on every read, the clients' history is linearizable.",
    ...{ consistency: 'linearizable', workload: WITH_SYNC },
    services: { leader: new URL('./leader.ts', import.meta.url) },
  }),
  hints: [
    'Both kinds of read are the same problem: wait until this replica has reached some position. Where does that position come from in each case?',
    "Keep a list of waiting reads, each with the position that it needs, and go through it whenever you add to it or apply entries. A plain read needs the client's `after`. A read with sync needs the position in the answer to a sync that was sent after the read arrived, so each sync needs an id that this replica never uses again.",
    'onRead: push { client, request, position: request.after ?? 0 }, then answer every waiting read with position <= state.applied by { ...store.read(request), position: state.applied }, and remove it. onCommit: for each entry, store.apply, applied++, and if entry.replica is context.self, send the reply with position: applied; then answer the waiting reads. onSyncRead: increment a counter in context.disk, remember the read under it, and send it as the msg_id of a sync. onSynced: move that read, if there is one, to the waiting list.',
  ],
  mistakes: [
    {
      name: "returns the client's position",
      replace: [['store.read(request), position: applied', 'store.read(request), position']],
      stage: 'local reads',
      says: 'With a wrong position',
    },
    {
      name: 'write without a position',
      replace: [['{ ...reply, position: state.applied }', 'reply']],
      stage: 'writes',
      says: 'read its own write',
    },
    { name: 'ignores the session', replace: [['request.after ?? 0', '0']], stage: 'sessions', says: 'back in time' },
    {
      name: 'does not catch up',
      replace: [['{ ...read, position }', '{ ...read, position: 0 }']],
      stage: 'sync',
      says: 'can overtake the entries',
    },
    {
      name: 'takes any sync_ok',
      replace: [['syncing.get(id);', 'syncing.get((id = context.disk ?? id));']],
      stage: 'sync',
      says: 'from before the read',
    },
    {
      name: 'reuses ids after a crash',
      replace: [['    context.state = {', '    context.disk = 0;\n$&']],
      stage: 'sync',
      says: "from before n1's crash",
    },
  ],
  chart: {
    title: 'What does a fresh read cost?',
    x: { label: 'round trip to the leader (ms)', values: [1, 10, 50, 100, 200] },
    y: { label: 'latency of a read with sync (ms)' },
    law: { text: 'one round trip', at: (roundTripMs) => roundTripMs },
    measure: ({ program }, roundTripMs) => readMs(program, roundTripMs, true),
    beside: { label: 'without sync', measure: ({ program }, roundTripMs) => readMs(program, roundTripMs, false) },
  },
});
