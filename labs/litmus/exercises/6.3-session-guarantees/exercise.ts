import { caseStage, defineExercise, type Generated, type NodeProgram, type Stage } from 'crosscore/exercise';
import { ALL, GUARANTEES } from './anomalies.ts';
import { chart, table } from './comparisons.ts';
import { judge } from './judge.ts';
import { onThreads } from './on-threads.ts';
import { backlog, type Mix, randomScenario } from './scenarios.ts';
import { runSessions } from './sessions.ts';

const PROPERTIES = {
  readYourWrites: 'A read returns all earlier writes of its session.',
  monotonicReads: 'A read returns all that earlier reads of its session have returned.',
  monotonicWrites: 'Every replica shows the writes of a session in the order in which they were made.',
  writesFollowReads: 'Every replica shows a write after all that its session had read.',
};

/** A size is the number of requests per session. */
function stage(
  name: string,
  property: string,
  mixOf: (trial: Generated) => Partial<Mix>,
  { sizes = [3, 10], seeds = { quick: 15, default: 30, thorough: 40 } } = {},
): Stage<NodeProgram> {
  return caseStage({
    ...{ name, property, sizes, seeds },
    check(program, trial) {
      const { size: requests, random } = trial;
      const guarantees = () => ALL.filter(() => random.below(2));
      const mix = { replicas: 3, sessions: requests < 10 ? 2 : 3, requests, guarantees, roaming: 1, ...mixOf(trial) };
      return judge(runSessions(program, randomScenario(mix, random)));
    },
  });
}

export default defineExercise<NodeProgram>({
  id: '6.3',
  title: 'Session guarantees',
  task: 'Give each client a consistent view of replicas that lag, and make it wait only for the guarantees it asks for.',
  minutes: 75,
  writes: 'program',
  stages: [
    stage('no guarantees', 'Requests are answered at once, and each write reaches every replica.', () => ({
      guarantees: () => [],
    })),
    ...ALL.map((one) => stage(GUARANTEES[one].name, PROPERTIES[one], () => ({ guarantees: () => [one] }))),
    stage('sticky sessions', 'A session that stays at one replica has all four, and never waits.', () => ({
      ...{ guarantees: () => ALL, roaming: 0, isPartitioned: true },
    })),
    stage('mixed sessions', 'Each session gets its own guarantees, and waits for no others.', ({ seed, size }) => ({
      ...{ replicas: 2 + (seed % 4), sessions: size < 10 ? 3 : 6, roaming: 0.6, isPartitioned: seed % 3 === 0 },
    })),
    stage(
      'clock skew',
      "The guarantees hold although one replica's wall clock is an hour ahead.",
      () => ({ guarantees: () => ALL, isSkewed: true }),
      { sizes: [3], seeds: { quick: 5, default: 10, thorough: 20 } },
    ),
    stage(
      'long sessions',
      'A token does not grow with the length of its session.',
      () => ({ sessions: 1, guarantees: () => ALL }),
      { sizes: [400], seeds: { quick: 1, default: 1, thorough: 2 } },
    ),
    caseStage({
      name: 'backlog',
      property: 'After a long partition, a replica applies every write and answers every waiting request.',
      ...{ sizes: [6, 50], seeds: { quick: 1, default: 1, thorough: 3 } },
      check: (program, { size, random }) => judge(runSessions(program, backlog(size, random))),
    }),
  ],
  threads: onThreads,
  files: ['anomalies.ts', 'eventual.ts', 'causal.ts', 'stable.ts'],
  hints: [
    'A client arrives from another replica. What must its token say, so that this replica can tell whether it has caught up? And if the write of a client waits here for another write, what stops a third replica from showing the two in the wrong order?',
    "Number each replica's writes, so that a version vector describes a set of writes. A token has two vectors: what the session has read, and what it has written. Each guarantee makes one kind of request wait until the replica covers one of them. An update carries the vector of its origin, and waits in the same way.",
    "Keep the values, a vector `applied`, early updates and waiting requests. After every message, apply updates whose vector `applied` covers until none is left, skipping duplicates, and then serve each request that is ready. A read joins `applied` into the token's read vector. A write is sent with `applied`, is applied, and joins its own number into the write vector.",
  ],
  mistakes: [
    {
      name: 'applies an update twice',
      replace: [['state.applied[origin] > after[origin]', 'false']],
      stage: 'no guarantees',
      says: 'twice',
    },
    {
      name: 'applies one early update per message',
      replace: [['apply(state, state.early.splice(at, 1)[0]);', 'return $&']],
      stage: 'no guarantees',
      says: 'misses',
    },
    {
      name: 'remembers only the last write',
      replace: [['join(written, {', 'join({}, {']],
      stage: 'read your writes',
      says: 'read your writes is violated',
    },
    {
      name: 'has one vector for reads and writes',
      replace: [['read = join(read, state.applied)', 'written = read = join(join(read, written), state.applied)']],
      stage: 'read your writes',
      says: 'was answered only at',
    },
    {
      name: 'does not record what was read',
      replace: [['read = join(read, state.applied);', '']],
      stage: 'monotonic reads',
      says: 'monotonic reads is violated',
    },
    {
      name: 'orders only the updates of each origin',
      replace: [['after: { ...state.applied }', 'after: { [self]: state.applied[self] }']],
      stage: 'monotonic writes',
      says: 'monotonic writes is violated',
    },
    {
      name: 'remembers only the last read',
      replace: [['join(read, state.applied)', 'state.applied']],
      stage: 'writes follow reads',
      says: 'writes follow reads is violated',
    },
  ],
  chart,
  tables: [table],
});
