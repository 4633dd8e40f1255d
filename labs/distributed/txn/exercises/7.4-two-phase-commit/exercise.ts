import { caseStage, defineExercise, type Stage } from 'crosscore/exercise';
import { cost, verdictOf } from './checks.ts';
import { COORDINATOR, type Protocol, run } from './cluster.ts';
import { CLOCK_ERRORS_MS } from './commit-wait.ts';
import { afterCrash, blockingRows, commitWaitRows, RUNS, SAGA, sagaRows } from './measurements.ts';
import { MISTAKES } from './mistakes.ts';
import * as scenarios from './scenarios.ts';

function stage(
  name: string,
  property: string,
  generate: scenarios.Generator,
  { sizes = [2, 3], seeds = 60, isFaultFree = false } = {},
): Stage<Protocol> {
  return caseStage({
    ...{ name, property, sizes, seeds: { quick: seeds / 2, default: seeds, thorough: 10 * seeds } },
    check(protocol, trial) {
      const scenario = isFaultFree ? generate(trial) : scenarios.withFreshStart(generate(trial));
      return verdictOf(run(protocol, scenario, trial.seed), scenario, isFaultFree ? [cost] : []);
    },
  });
}

const FAULT_FREE = { sizes: [1, 2, 5], seeds: 16, isFaultFree: true };
const lockedMs = (protocol: Protocol, downMs: number): number => afterCrash(protocol, COORDINATOR, 15, downMs).lockedMs;

export default defineExercise<Protocol>({
  id: '7.4',
  title: 'Two-phase commit',
  task: 'Commit a transaction at all of its participants or at none, despite lost messages and crashes.',
  minutes: 75,
  writes: 'program',
  stages: [
    stage(
      'no faults',
      'A transaction commits exactly if all participants can commit it.',
      scenarios.single,
      FAULT_FREE,
    ),
    stage('concurrent transactions', 'Transactions do not affect each other.', scenarios.concurrent, FAULT_FREE),
    stage('duplicates', 'Repeated and reordered messages and requests change nothing.', scenarios.duplicates),
    stage(
      'unreachable participant',
      'The others finish without it, and it learns the outcome when it returns.',
      scenarios.unreachable,
      { seeds: 30 },
    ),
    stage('slow vote', 'A vote that arrives before the timeout counts.', scenarios.slowVote, { seeds: 2 }),
    stage('late messages', 'A message that arrives after the decision does not change it.', scenarios.late),
    stage('participant crashes', 'A participant keeps its promise across a crash.', scenarios.participantCrashes),
    stage(
      'coordinator crashes',
      'A coordinator that restarts finishes every transaction, and never changes a decision.',
      scenarios.coordinatorCrashes,
      { seeds: 120 },
    ),
    stage('stale duplicates', 'A restarted node still recognizes an old message.', scenarios.staleDuplicates),
    stage(
      'late prepare',
      'A prepare that arrives after its abort leaves no locks, even across a restart.',
      scenarios.latePrepare,
      { seeds: 4 },
    ),
    stage('overtaken messages', 'An outcome that a participant was told is final.', scenarios.overtaken, { seeds: 2 }),
    stage(
      'silent participant',
      'Neither a restart nor repeated requests postpone the timeout for good.',
      scenarios.othersFinish,
      {
        seeds: 16,
      },
    ),
    stage('long history', 'A decision is kept for as long as anyone may ask for it.', scenarios.longHistory, {
      sizes: [2],
      seeds: 2,
    }),
    stage('any faults', 'Transactions are atomic, and finish once the faults end.', scenarios.anyFaults, {
      sizes: [2, 5],
      seeds: 40,
    }),
  ],
  files: ['saga.ts', 'commit-wait.ts'],
  hints: [
    'For each message, ask what its sender has promised, and what it must still know after a crash to keep that promise. Then ask who notices if the message is lost.',
    'The coordinator logs a transaction before it sends prepare, and its decision before it tells anyone. It aborts on a no, on a timeout, and after a restart if it had not decided. It retransmits the decision until every participant has acknowledged it. A participant logs what it has done with each transaction, answers repeated messages from that log, and never decides alone after a yes.',
    "Coordinator: keep a Map from id to { outcome, unacknowledged } on the disk, and the missing voters and the latest request in the state. decide(id, outcome) sets the outcome unless there is one, replies, sends the logged outcome to the unacknowledged, and sets a timer if there are any. onTimer and init call decide(id, 'aborted'). Participant: on prepare, call the database only if the id is not in the log, and vote from the log. On a decision, call the database only if the log says prepared, log the outcome even for an unknown id, and always acknowledge.",
  ],
  mistakes: MISTAKES,
  chart: {
    title: 'How long are locks held if the coordinator crashes after the participants have voted?',
    x: { label: 'ms of downtime', values: [500, 2000, 4000, 6000, 8000, 10_000] },
    y: { label: 'ms with locks held' },
    law: { text: 'the whole downtime', at: (downMs) => downMs },
    measure: ({ program }, downMs) => lockedMs(program, downMs),
    beside: { label: 'saga', measure: (_, downMs) => lockedMs(SAGA, downMs) },
  },
  tables: [
    {
      title: 'Which crash blocks the other nodes? One node is down for 10 s.',
      head: ['crash of', 'outcome', 'others hold locks'],
      rows: ({ program }) => blockingRows(program),
    },
    {
      title: `What does a saga give up? Transactions in ${RUNS} runs with all faults.`,
      head: ['protocol', 'longest lock', 'aborted but visible', 'wrong at the end'],
      rows: ({ program }) => sagaRows(program),
    },
    {
      title: `Commit wait, with clocks that are off by up to ${Math.max(...CLOCK_ERRORS_MS)} ms`,
      head: ['assumed bound', 'commit latency', 'timestamps out of order'],
      rows: commitWaitRows,
    },
  ],
});
