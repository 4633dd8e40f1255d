import {
  CRASH_RECOVERY,
  caseStage,
  defineExercise,
  latency,
  type NetworkTrial,
  networkStage,
  type Stage,
  storeOnThreads,
  storeStage,
} from 'crosscore/exercise';
import * as situations from './situations.ts';
import {
  barelyIntersecting,
  inSequence,
  majorities,
  missChance,
  quorumsOf,
  type Situation,
  type Store,
  staleShare,
} from './situations.ts';

const MARGIN = 0.1;
const percent = (share: number): string => `${Math.round(100 * share)} %`;

const PART_1 = { isLinearizable: false, quorums: quorumsOf, sizes: [3, 4, 5, 7], seeds: 25 };
const MAJORITIES = { ...PART_1, isLinearizable: true, quorums: majorities, seeds: 12 };
const ANY_QUORUMS = { ...PART_1, isLinearizable: true, quorums: barelyIntersecting };

function scripted(name: string, property: string, situation: Situation, setup = PART_1): Stage<Store> {
  const { isLinearizable, quorums, sizes, seeds } = setup;
  const optionsOf = (trial: NetworkTrial) => ({ replicas: trial.nodes, isLinearizable, ...quorums(trial) });
  return networkStage({
    ...{ name, property, sizes, seeds: { quick: seeds, default: seeds, thorough: 10 * seeds } },
    ...{ topology: 'total', latency: latency.constant(situations.DELAY_MS), tracesClients: true, maxMessages: 1000 },
    nodeProgram: (store: Store, trial) => situations.withoutTimers(store, optionsOf(trial)),
    check(network, trial) {
      const client = new situations.Client(network, optionsOf(trial));
      situation(client, { ...trial, ...optionsOf(trial) }, network);
      return client.problem;
    },
  });
}

export default defineExercise<Store>({
  id: '8.2',
  title: 'Quorums',
  task: 'Build a replicated store without a leader, measure its stale reads, and then make it linearizable.',
  minutes: 75,
  writes: 'program',
  stages: [
    scripted('no faults', 'Each request takes one round trip, and a read returns the last write.', situations.healthy),
    scripted('equal timestamps', 'All replicas let the same write win.', situations.simultaneous),
    scripted('overlapping writes', 'The write that starts later wins.', situations.overlapping),
    scripted(
      'intersection',
      'A read sees a write exactly if their quorums intersect.',
      inSequence(situations.intersection, situations.repeatedValue),
    ),
    scripted('partition', 'A side of a partition replies exactly if it has a quorum.', situations.partition),
    caseStage({
      ...{ name: 'stale reads', sizes: [3, 5], seeds: 1 },
      property: 'A read misses a write that has reached W replicas with probability C(N - W, R) / C(N, R).',
      check(store, { size }) {
        for (const readQuorum of [1, 2]) {
          const quorums = { readQuorum, writeQuorum: 2 };
          const [found, expected] = [staleShare(store, size, quorums), missChance(size, quorums)];
          if (Math.abs(found - expected) > (expected > 0 ? MARGIN : 0))
            return `With N = ${size}, R = ${readQuorum} and W = 2, ${percent(found)} of the reads are stale; the formula gives ${percent(expected)}.`;
        }
      },
    }),
    scripted(
      'new-old inversion',
      'After a read, no later read returns an older value.',
      inSequence(situations.inversion, situations.repeatedValueInversion),
      MAJORITIES,
    ),
    scripted(
      'duplicates',
      'A replica counts once, although its answer arrives twice.',
      situations.duplicates,
      ANY_QUORUMS,
    ),
    scripted(
      'late answers',
      'An answer counts only for the request that caused it.',
      situations.lateAnswers,
      MAJORITIES,
    ),
    scripted('racing read', 'A read returns only a value that every later read will find.', situations.race, {
      ...ANY_QUORUMS,
      sizes: [3, 4, 5],
      seeds: 200,
    }),
    storeStage({
      ...{ name: 'linearizable', sizes: [3, 5], seeds: { quick: 20, default: 30, thorough: 300 } },
      property: 'With R + W > N, histories are linearizable despite partitions, crashes and unreliable links.',
      consistency: 'linearizable',
      faults: CRASH_RECOVERY.filter((kind) => kind !== 'skew'),
      workload: { operations: ['read', 'read', 'write'], retriesWrites: false },
      nodeProgram(store, { replicas }, { size, seed }) {
        // Majorities, except for every fourth seed.
        const writeQuorum = seed % 4 > 0 ? (size >> 1) + 1 : 1 + ((seed / 4) % size);
        const options = { replicas, readQuorum: size + 1 - writeQuorum, writeQuorum, isLinearizable: true };
        return situations.withoutTimers(store, options);
      },
    }),
  ],
  threads: storeOnThreads({
    property: "With majority quorums and write-back, the clients' history is linearizable.",
    consistency: 'linearizable',
    workload: { operations: ['read', 'write'], retriesWrites: false },
  }),
  hints: [
    'Two replicas answer a read with different values. What must they have stored with each value, so that the coordinator can choose? For part 2: a read has found a version at only one replica. What must be true before it may return it?',
    'A version is a value with a timestamp and a tie-breaker. A replica keeps the newest version of each key on its disk. The coordinator gives each request an id that the answers repeat, and collects the names of the replicas that have answered. In part 2, a read writes its result back to W replicas before it replies.',
    "write: make the version { timeMs: context.now(), writer: id, value }, with id = self + a counter on the disk. Store it, send it to all peers, and reply at W acks, your own included. read: query all peers, and keep the newest of R answers, your own included. With isLinearizable, run the write's phase with that version unchanged and a new id, and reply only at its W-th ack. Ignore answers with an unknown id.",
  ],
  mistakes: [
    {
      name: 'the larger value wins',
      replace: [['timeMs: context.now()', 'timeMs: message.value']],
      stage: 'no faults',
      says: 'Without faults',
    },
    {
      name: 'no tie-breaker',
      replace: [[' || (a.timeMs === b.timeMs && a.writer > b.writer)', '']],
      stage: 'equal timestamps',
      says: 'the same write win',
    },
    {
      name: 'takes the first answer',
      replace: [['isNewer(found, phase.version)', 'phase.version === null']],
      stage: 'intersection',
      says: 'quorums intersect in',
    },
    {
      name: 'acknowledges a write at once',
      replace: [[': options.writeQuorum', ': 1']],
      stage: 'partition',
      says: 'without a quorum',
    },
    {
      name: 'no write-back',
      replace: [['isQuery && options.isLinearizable', 'false']],
      stage: 'new-old inversion',
      says: 'returned the older',
    },
    {
      name: 'forgets its versions in a crash',
      replace: [
        [
          'context.disk ??= { versions: new Map(), ids: 0 }',
          'context.disk = { versions: new Map(), ids: context.disk?.ids ?? 0 }',
        ],
      ],
      stage: 'racing read',
      says: 'on their disks',
    },
  ],
  chart: {
    title: 'How many reads miss a write that has reached 2 of 7 replicas?',
    x: { label: 'replicas per read', values: [1, 2, 3, 4, 5, 6] },
    y: { label: '% stale reads' },
    law: { text: 'C(N - W, R) / C(N, R)', at: (readQuorum) => 100 * missChance(7, { readQuorum, writeQuorum: 2 }) },
    measure: ({ program }, readQuorum) => 100 * staleShare(program, 7, { readQuorum, writeQuorum: 2 }),
  },
});
