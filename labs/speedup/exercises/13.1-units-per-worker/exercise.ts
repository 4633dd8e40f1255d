import type { Returned } from '../../../../src/check/explore/exploration.ts';
import type { Planned } from '../../../../src/check/plan.ts';
import { driver } from '../../../../src/check/programs/_drivers.ts';
import { structure } from '../../../../src/check/programs/_settings.ts';
import { ascendingUnits } from '../../../../src/check/programs/models/ascending-units.ts';
import type { DispatchSpec } from '../../../../src/contract.ts';
import type { Exercise, Outcome, Submission } from '../../../../src/course/exercise.ts';
import { everyOrder, onThreads } from '../../../../src/course/subject-rungs.ts';
import type { FoundSubject } from '../../../../src/kernel/registry.ts';
import { createRandom } from '../../../../src/stats/random.ts';
import { run, TAKE_US, WAYS, type Way } from './job.ts';

const failed = (sentence: string): Outcome => ({ verdict: 'fail', sentence });
const figure = (value: number): string => value.toLocaleString('en', { maximumFractionDigits: 0 });
const listed = (texts: readonly string[]): string => new Intl.ListFormat('en').format(texts);

/** All units take equally long. */
function everyUnit({ program: spec }: Submission<DispatchSpec>, way: Way): Outcome {
  for (const [units, threads] of [
    [4, 2],
    [11, 4],
    [2, 3],
  ]) {
    const { takes, wrong } = run(spec, way, threads, Array(units).fill(10));
    const sizes = Array.from({ length: threads }, (_, self) => takes.find(({ thread }) => thread === self)?.count ?? 0);
    const isUneven = way === 'parts' && Math.max(...sizes) > Math.min(...sizes) + 1;
    if (wrong === null && !isUneven) continue;
    const parts = way === 'parts' ? ` The parts have ${listed(sizes.map(String))} units.` : '';
    return failed(`${units} units, ${threads} threads:${parts} ${wrong ?? 'They must differ by one unit at most.'}`);
  }
  return { verdict: 'pass' };
}

/** Fewer than some threads ask for. */
const FEW = 2;

function takes({ path, spec }: FoundSubject<DispatchSpec>, threads: number, each: number): Planned {
  return {
    program: {
      name: `${threads} threads take ${each} of ${FEW} units`,
      driver: driver('dispatch'),
      subject: path,
      regions: {
        words: structure(spec, { note: '', start: 0, aboveMin: WAYS.units }, { threads }, (words) =>
          spec.start(words, FEW),
        ),
      },
      privateWords: 1,
      threads: Array.from({ length: threads }, (_, self) => Array(each).fill({ name: 'take', args: [self] })),
      resultText: (_, result) => (result === 0 ? 'none' : `unit ${result & 255}`),
      model: ascendingUnits(FEW),
    },
    tier: 'quick',
    demands: 'exhaustive',
    expects: [],
  };
}

function explain({ result }: Returned): string {
  const unit = result & 255;
  if (result === 0) return 'A thread gets no unit, although one is left.';
  return unit < FEW ? `Two threads get unit ${unit}.` : `A thread gets unit ${unit}, but the last one is ${FEW - 1}.`;
}

const THREADS = 4;
/** Work for each thread, whatever the number of units. */
const WORK_US = 1000;
const MOST = 1.06;
const RATIO = 'makespan / ideal';

/** The first units take longest. */
function chunks({ program: spec }: Submission<DispatchSpec>, perThread: number): Outcome {
  const units = perThread * THREADS;
  const unitsUs = Array.from({ length: units }, (_, unit) => (2 * WORK_US * (1 - (unit + 0.5) / units)) / perThread);
  const { takes, endUs, wrong } = run(spec, 'chunks', THREADS, unitsUs);
  const job = `${figure(units)} units, ${THREADS} threads`;
  if (wrong) return failed(`${job}: ${wrong}`);
  if (endUs <= MOST * WORK_US) {
    const inParts = run(spec, 'parts', THREADS, unitsUs);
    return { verdict: 'pass', costs: { [RATIO]: endUs / WORK_US, [`${RATIO}, in parts`]: inParts.endUs / WORK_US } };
  }
  const takingUs = (takes.length * TAKE_US) / THREADS;
  const { thread, count, endUs: lastUs } = takes.reduce((a, b) => (b.endUs > a.endUs ? b : a));
  const reason =
    2 * takingUs > endUs - WORK_US
      ? `There were ${figure(takes.length)} takes, each of which costs ${TAKE_US} µs.`
      : `Thread ${thread} took ${count} units at once, and was busy with them until ${figure(lastUs)} µs.`;
  return failed(`${job}: the job takes ${figure(endUs)} µs instead of ${figure(WORK_US)}. ${reason}`);
}

const WORKERS = 8;
/** By how many units the last thread is late on average, if their lengths are random: 1/2 + 1/3 + … + 1/8. */
const IMBALANCE = Array.from({ length: WORKERS - 1 }, (_, i) => 1 / (i + 2)).reduce((a, b) => a + b);

/** The share of their time in which threads work on units of random lengths. */
function efficiency({ program: spec }: Submission<DispatchSpec>, way: Way, perWorker: number): number {
  const random = createRandom(1);
  const jobs = Math.ceil(10_000 / perWorker);
  let workUs = 0;
  let spentUs = 0;
  for (let job = 0; job < jobs; job++) {
    const unitsUs = Float64Array.from(
      { length: perWorker * WORKERS },
      () => (-WORK_US * Math.log(1 - random.next())) / perWorker,
    );
    workUs += unitsUs.reduce((a, b) => a + b);
    spentUs += WORKERS * run(spec, way, WORKERS, unitsUs).endUs;
  }
  return workUs / spentUs;
}

export default {
  id: '13.1',
  title: 'Ten to a hundred units per worker',
  task: 'Divide a job between threads in three ways: all should finish together, and spend little time on taking units.',
  minutes: 60,
  writes: 'subject',
  rungs: [
    {
      name: 'parts',
      property: 'Each unit is in the part of one thread, and parts differ by one unit at most.',
      try: (submission) => everyUnit(submission, 'parts'),
    },
    {
      name: 'units',
      property: 'Each unit is taken once.',
      try: (submission) => everyUnit(submission, 'units'),
    },
    everyOrder<DispatchSpec>({
      name: 'units, several threads',
      property: 'Each unit is taken once, even if threads take at the same time.',
      programs: (subject) => [takes(subject, 2, 1), takes(subject, 2, 2), takes(subject, 3, 1)],
      untold: ['UNITS', 'THREADS', 'WAY'],
      explain,
    }),
    {
      name: 'chunks',
      property:
        'The first units take longest, and there are 10 to 1,000 per thread. Yet the job takes at most 6 % longer than ideal.',
      sizes: [10, 100, 1000],
      budget: { [RATIO]: MOST },
      try: (submission, { size }) => chunks(submission, size),
    },
    onThreads('Each unit of each job is taken once when threads run on several CPUs at once.'),
  ],
  hints: [
    'A part begins where the one before ends. Two threads that read NEXT before one of them writes it get the same unit. And a chunk may be large only as long as the other threads have enough left to do meanwhile.',
    'Part i of n begins at i/n of all units: multiply first, then divide, so that nothing is lost by rounding. Atomics.add(words, NEXT, 1) returns what NEXT was before, and no two threads get the same. Make chunks smaller and smaller: a share of what is left.',
    'partOf: quotient(Math.imul(self, units), threads). takeUnit: const unit = Atomics.add(words, NEXT, 1); return 0 if unit >= words[UNITS], else into[at] = unit and return 1. chunkOf: half of a fair share, quotient(left, Math.imul(2, threads)), but at least 1.',
  ],
  mistakes: [
    {
      name: 'forgets the rest',
      replace: [['quotient(Math.imul(self, units), threads)', 'Math.imul(self, quotient(units, threads))']],
      rung: 'parts',
      says: 'The parts have 2, 2, 2, and 2 units. No thread takes unit 8',
    },
    {
      name: 'the last thread gets the rest',
      replace: [
        [
          'return quotient(Math.imul(self, units), threads)',
          'return self === threads ? units : Math.imul(self, quotient(units, threads))',
        ],
      ],
      rung: 'parts',
      says: 'The parts have 2, 2, 2, and 5 units',
    },
    {
      name: 'does not see the end',
      replace: [['  if (unit >= words[UNITS]) return 0;', '']],
      rung: 'units',
      says: 'Thread 0 takes unit 4, but the last one is 3',
    },
    {
      name: 'load and store',
      replace: [
        ['Atomics.add(words, NEXT, 1);', 'Atomics.load(words, NEXT); Atomics.store(words, NEXT, (unit + 1) | 0);'],
      ],
      rung: 'units, several threads',
      says: 'Two threads get unit 0',
    },
    {
      name: 'looks for the end first',
      replace: [
        ['  const unit =', '  if (Atomics.load(words, NEXT) >= words[UNITS]) return 0;\n$&'],
        ['  if (unit >= words[UNITS]) return 0;', ''],
      ],
      rung: 'units, several threads',
      says: 'A thread gets unit 2, but the last one is 1',
    },
    {
      name: 'one at a time',
      replace: [['return half > 0 ? half : 1', 'return 1']],
      rung: 'chunks',
      says: 'There were 400 takes',
    },
    {
      name: 'always ten',
      replace: [['return half > 0 ? half : 1', 'return left < 10 ? left : 10']],
      rung: 'chunks',
      says: 'Thread 0 took 10 units at once, and was busy with them until 1,751 µs',
    },
    {
      name: 'a fair share',
      replace: [['Math.imul(2, threads)', 'threads']],
      rung: 'chunks',
      says: 'Thread 0 took 10 units at once',
    },
    {
      name: 'nothing for the last ones',
      replace: [['half > 0 ? half : 1', 'half']],
      rung: 'chunks',
      says: 'take returns 0 to thread 2, although 7 units are left',
    },
  ],
  chart: {
    title: 'How efficient are 8 threads that take one unit at a time?',
    x: { label: 'units per thread', values: [1, 3, 10, 30, 100, 300, 1000], isLogarithmic: true },
    y: { label: 'efficiency' },
    law: {
      text: '1 / (1 + 1.7 / U + U / 1000)',
      at: (perWorker) => 1 / (1 + IMBALANCE / perWorker + (TAKE_US * perWorker) / WORK_US),
    },
    measure: (submission, perWorker) => efficiency(submission, 'units', perWorker),
    beside: {
      label: 'yours, in chunks',
      measure: (submission, perWorker) => efficiency(submission, 'chunks', perWorker),
    },
  },
} satisfies Exercise<DispatchSpec>;
