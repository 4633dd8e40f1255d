import {
  caseStage,
  defineExercise,
  type Fault,
  ms,
  pass,
  type Random,
  randomFaults,
  type Verdict,
} from 'crosscore/exercise';
import { type Cluster, falseAlarms, type Program, USUAL, type Watched, watch } from './runs.ts';
import { mistakeIn } from './verdicts.ts';

const LOSS = 0.25;
const HOUR_MS = 3_600_000;
const HEARTBEATS_PER_HOUR = 36_000;
/** The mean time for which a failover may outlast the timeout. */
const MAX_EXTRA_MS = 500;
/** Some begin with others, and they are in no order. */
const NAMES = ['w2', 'w10', 'w1', 'w11', 'w9'];

function survives(program: Program, faults: readonly Fault[], seed: number, cluster = USUAL): Verdict {
  return mistakeIn(watch(program, Math.max(...faults.map(({ endMs }) => endMs)) + 3000, faults, seed, cluster));
}

function pause(node: string, startMs: number, forMs: number): Fault {
  return { kind: 'pause', nodes: [node], startMs, endMs: startMs + forMs };
}

function crash(nodes: readonly string[], startMs: number): Fault {
  return { kind: 'crash', nodes, startMs, endMs: startMs, forever: true };
}

/** Each worker is paused twice, and some writes are late. */
function storm(workers: readonly string[], random: Random): Fault[] {
  const pauses = [...workers, ...workers].map((node) => pause(node, random.below(6000), random.below(3000)));
  return [...pauses, { kind: 'delay', to: 'store', chance: 0.2, byMs: 4000, startMs: 0, endMs: 6000 }];
}

/** A program may give the first lease to any worker, so a run without faults shows whom to stop, and when it writes. */
function lastWrite(program: Program, seed: number, cluster = USUAL): { worker: string; atMs: number } {
  return watch(program, 1050, [], seed, cluster).decisions.at(-1) ?? { worker: cluster.workers[0], atMs: 1000 };
}

interface Failover {
  readonly run: Watched;
  readonly tookMs: number;
  /** The worker that took over, if any did. */
  readonly successor: string | undefined;
}

/** The holder crashes, and `others` with it. */
function failover(program: Program, startMs: number, cluster: Cluster, others: readonly string[] = []): Failover {
  const crashed = [lastWrite(program, 1, cluster).worker, ...others];
  const run = watch(program, startMs + cluster.timeoutMs + 1500, [crash(crashed, startMs)], 1, cluster);
  const next = run.accepted.find(({ atMs, decision }) => atMs > startMs && !crashed.includes(decision?.worker ?? ''));
  return { run, tookMs: (next?.atMs ?? run.endMs) - startMs, successor: next?.decision?.worker };
}

/** The holder crashes at moments spread evenly between two heartbeats. */
function slowFailover(program: Program, timeoutMs: number): Verdict {
  for (const count of [2, 5]) {
    const cluster = { workers: NAMES.slice(0, count), timeoutMs };
    const runs = [1025, 1075].map((startMs) => failover(program, startMs, cluster));
    const mistake = runs.map(({ run }) => mistakeIn(run)).find(Boolean);
    if (mistake) return mistake;
    const meanMs = runs.reduce((sum, { tookMs }) => sum + tookMs, 0) / runs.length;
    if (meanMs > timeoutMs + MAX_EXTRA_MS)
      return `With ${count} workers and a timeout of ${ms(timeoutMs)}, failover takes ${ms(meanMs)} on average. The limit is ${ms(timeoutMs + MAX_EXTRA_MS)}.`;
  }
}

export default defineExercise<Program>({
  id: '2.2',
  title: 'Who died?',
  task: 'Replace a worker that seems to be dead, and prevent damage if it is only slow.',
  minutes: 45,
  writes: 'program',
  stages: [
    caseStage({
      ...{ name: 'no faults', seeds: 1 },
      property: 'A worker that is alive keeps the lease, and the store accepts its writes.',
      check: (program) => mistakeIn(watch(program, 2000)),
    }),
    caseStage({
      ...{ name: 'a crash', sizes: [1, 2], budget: { 'ms without a writer': 1000 } },
      property: 'When workers crash, another one soon takes over.',
      check(program, { size, random }) {
        const startMs = 1000 + random.below(100);
        const single = failover(program, startMs, USUAL);
        // The worst second crash is that of the worker that would have taken over.
        const { run, tookMs } =
          size === 2 && single.successor ? failover(program, startMs, USUAL, [single.successor]) : single;
        return mistakeIn(run) ?? pass({ 'ms without a writer': tookMs });
      },
    }),
    caseStage({
      name: 'a pause',
      property: 'A worker that was paused does not overwrite what its successor has written.',
      check: (program, { seed, random }) =>
        survives(program, [pause(lastWrite(program, seed).worker, 1010 + random.below(80), 2000)], seed),
    }),
    caseStage({
      ...{ name: 'a pause at the worst moment', seeds: 1 },
      property: 'A worker does no damage even if it is paused between deciding to write and sending.',
      check(program, { seed }) {
        const { worker, atMs } = lastWrite(program, seed);
        return survives(program, [pause(worker, atMs + 0.5, 2000)], seed);
      },
    }),
    caseStage({
      ...{ name: 'all at once', seeds: 80 },
      property: 'No write under an old lease overwrites a newer one, whatever is paused or late.',
      check: (program, { seed, random }) => survives(program, storm(USUAL.workers, random), seed),
    }),
    caseStage({
      ...{ name: 'any cluster', sizes: [2, 3, 4, 5], seeds: 20 },
      property: 'The same holds for any timeout and number of workers, and the last worker that survives takes over.',
      check(program, { size, seed, random }) {
        const workers = NAMES.slice(0, size);
        const faults = [
          ...storm(workers, random),
          ...randomFaults(random, workers, ['drop'], 6000),
          ...random
            .shuffled(workers)
            .slice(1)
            .map((node) => crash([node], random.below(9000))),
        ];
        return survives(program, faults, seed, { workers, timeoutMs: 300 + random.below(901) });
      },
    }),
    caseStage({
      ...{ name: 'any timeout', sizes: [300, 400, 800, 1200], seeds: 1 },
      property: 'Failover takes little longer than the timeout, whether that is short or long.',
      check: (program, { size }) => slowFailover(program, size),
    }),
    caseStage({
      ...{ name: 'many failovers', sizes: [12, 300], seeds: 1 },
      property: 'Fencing still works when lease numbers have several digits.',
      check(program, { size, seed }) {
        const workers = ['w1', 'w2'];
        // The two take turns, and each is paused with a write that it has not sent yet.
        const faults = Array.from({ length: size }, (_, nth) => pause(workers[nth % 2], 1000 * (nth + 1) + 0.5, 900));
        return survives(program, faults, seed, { workers, timeoutMs: 300 });
      },
    }),
  ],
  hints: [
    'The supervisor cannot know whether a silent worker has crashed or is only slow, so it is sometimes wrong. Then the old holder still believes that it may write. Which node can notice, and when?',
    'A check in the worker comes too early: the worker can be paused after it, or the write can be late. Only the store sees writes arrive. Each carries the number of its lease, and a later holder has a higher number.',
    'heartbeat: state.heardMs[from] = context.now(). check: a worker is silent if context.now() - state.heardMs[worker] > state.timeoutMs. If the holder is silent, give the lease to a worker that is not. write: if (state.lease.holder === self) write(context). store: if (message.lease >= state.written.lease) state.written = message.',
  ],
  mistakes: [
    {
      name: 'a lease without fencing',
      replace: [['if (message.lease >= state.written.lease) ', '']],
      stage: 'a pause at the worst moment',
      says: 'No check in w1 can prevent that',
    },
    {
      name: 'neither checks its lease nor is fenced',
      replace: [
        ['if (message.lease >= state.written.lease) ', ''],
        [' && context.now() < state.lease.endsMs', ''],
      ],
      stage: 'a pause',
      says: 'although its lease had ended',
    },
    {
      name: 'accepts one write per lease',
      replace: [['message.lease >= state.written.lease', 'message.lease > state.written.lease']],
      stage: 'no faults',
      says: 'w1 has the lease and writes, but the store has accepted nothing since',
    },
    {
      name: 'every worker writes',
      replace: [['state.lease.holder === self && ', '']],
      stage: 'no faults',
      says: 'but w1 had the lease',
    },
    {
      name: 'ignores heartbeats',
      replace: [['state.heardMs[from] = context.now();', '']],
      stage: 'a crash',
      says: 'state.heardMs is {w1 0, w2 0, w3 0}',
    },
    {
      name: 'gives the lease to a crashed worker',
      replace: [
        [
          'giveLease(context, living[0])',
          "giveLease(context, peers.find((worker) => worker !== state.lease.holder) ?? '')",
        ],
      ],
      stage: 'a crash',
      says: 'gave the lease to w2, which had crashed',
    },
    {
      name: 'waits twice as long',
      replace: [['<= state.timeoutMs', '<= 2 * state.timeoutMs']],
      stage: 'a crash',
      says: 'at most 1000 ms without a writer',
    },
    {
      name: 'expects that one worker is always heard',
      replace: [['living.length > 0 && ', '']],
      stage: 'all at once',
      says: 'What if all of them are silent?',
    },
    {
      name: 'has a timeout of its own',
      replace: [['<= state.timeoutMs', '<= 500']],
      stage: 'any cluster',
      says: 'and the timeout is',
    },
    {
      name: 'waits at least half a second',
      replace: [['<= state.timeoutMs', '<= Math.max(state.timeoutMs, 500)']],
      stage: 'any timeout',
      says: 'The limit is 800 ms',
    },
    {
      name: 'compares lease numbers as strings',
      replace: [['message.lease >= state.written.lease', 'String(message.lease) >= String(state.written.lease)']],
      stage: 'many failovers',
      says: 'the store has accepted nothing since',
    },
    {
      name: 'compares one byte of the lease numbers',
      replace: [['message.lease >= state.written.lease', 'message.lease % 256 >= state.written.lease % 256']],
      stage: 'many failovers',
      says: 'the store has accepted nothing since',
    },
    {
      name: 'grants a whole timeout to the previous worker, alive or not',
      replace: [
        [
          'giveLease(context, living[0])',
          '{ giveLease(context, peers.at(peers.indexOf(state.lease.holder) - 1)); state.heardMs[state.lease.holder] = context.now(); }',
        ],
      ],
      stage: 'a crash',
      says: 'at most 1000 ms without a writer',
    },
  ],
  chart: {
    title: 'One heartbeat in four is lost. How often does the supervisor suspect a worker that is alive?',
    x: { label: 'ms of timeout', values: [140, 240, 340, 440] },
    y: { label: 'false alarms per hour', isLogarithmic: true },
    law: {
      text: '4 times rarer per 100 ms',
      at: (timeoutMs) => HEARTBEATS_PER_HOUR * (1 - LOSS) * LOSS ** Math.floor(timeoutMs / 100),
    },
    measure: ({ program }, timeoutMs) => 3 * falseAlarms(program, timeoutMs, LOSS, HOUR_MS / 3),
  },
});
