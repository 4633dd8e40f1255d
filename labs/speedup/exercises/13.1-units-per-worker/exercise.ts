import { caseStage, type DispatchSpec, defineExercise, interleavingStage, realThreadsStage } from 'crosscore/exercise';
import {
  chunks,
  efficiency,
  everyUnit,
  explain,
  IMBALANCE,
  MAX_RATIO,
  RATIO,
  takes,
  underContention,
  WORK_US,
} from './checks.ts';
import { TAKE_US, type Way } from './job.ts';

const anyJob = (name: string, way: Way, property: string) =>
  caseStage<DispatchSpec>({ name, property, seeds: 1, check: (spec, trial) => everyUnit(spec, way, trial) });

const atOnce = (way: Way) =>
  interleavingStage<DispatchSpec>({
    name: `${way}, several threads`,
    property: 'Each unit is taken once, even if threads take at the same time.',
    programs: ({ spec }) => [takes(spec, way, 2, 1), takes(spec, way, 2, 2), takes(spec, way, 3, 1)],
    hidden: ['UNITS', 'THREADS', 'WAY'],
    explain,
  });

export default defineExercise<DispatchSpec>({
  id: '13.1',
  title: 'Ten to a hundred units per worker',
  task: 'Divide a job between threads in three ways: all should finish together, and spend little time on taking units.',
  minutes: 60,
  writes: 'subject',
  stages: [
    anyJob('parts', 'parts', 'Each unit is in the part of one thread, and parts differ by one unit at most.'),
    anyJob('units', 'units', 'Each unit is taken once.'),
    atOnce('units'),
    caseStage({
      ...{ name: 'units, under contention', seeds: 1, check: underContention },
      property: 'A thread gets a unit while one is left, however often other threads are faster.',
    }),
    caseStage({
      ...{ name: 'chunks', sizes: [10, 100, 1000], seeds: 1, budget: { [RATIO]: MAX_RATIO }, check: chunks },
      property:
        'The first units take longest, and there are 10 to 1,000 per thread. Yet the job takes at most 6 % longer than ideal.',
    }),
    anyJob('chunks of any job', 'chunks', 'Each unit is in one chunk, however many units and threads there are.'),
    atOnce('chunks'),
    realThreadsStage('Each unit of each job is taken once when threads run on several CPUs at once.'),
  ],
  parts: [
    ['parts', 'chunks', 'chunks of any job', 'chunks, several threads'],
    ['units', 'units, several threads', 'units, under contention'],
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
      stage: 'parts',
      says: 'The parts have 2, 2, 2 and 2 units. No thread takes unit 8',
    },
    {
      name: 'the last thread gets the rest',
      replace: [
        [
          'return quotient(Math.imul(self, units), threads)',
          'return self === threads ? units : Math.imul(self, quotient(units, threads))',
        ],
      ],
      stage: 'parts',
      says: 'The parts have 2, 2, 2 and 5 units',
    },
    {
      name: 'does not see the end',
      replace: [['  if (unit >= words[UNITS]) return 0;', '']],
      stage: 'units',
      says: 'Thread 0 takes unit 4, but the last one is 3',
    },
    {
      name: 'load and store',
      replace: [
        ['Atomics.add(words, NEXT, 1);', 'Atomics.load(words, NEXT); Atomics.store(words, NEXT, (unit + 1) | 0);'],
      ],
      stage: 'units, several threads',
      says: 'Two threads get unit 0',
    },
    {
      name: 'looks for the end first',
      replace: [
        ['  const unit =', '  if (Atomics.load(words, NEXT) >= words[UNITS]) return 0;\n$&'],
        ['  if (unit >= words[UNITS]) return 0;', ''],
      ],
      stage: 'units, several threads',
      says: 'A thread gets unit 2, but the last one is 1',
    },
    {
      name: 'gives up after eight attempts',
      replace: [
        [
          'const unit = Atomics.add(words, NEXT, 1);',
          'let unit = Atomics.load(words, NEXT); for (let i = 1; Atomics.compareExchange(words, NEXT, unit, unit + 1) !== unit; i++) { if (i === 8) return 0; unit = Atomics.load(words, NEXT); }',
        ],
      ],
      stage: 'units, under contention',
      says: 'has lost 8 races',
    },
    {
      name: 'one at a time',
      replace: [['return half > 0 ? half : 1', 'return 1']],
      stage: 'chunks',
      says: 'There were 400 takes',
    },
    {
      name: 'always ten',
      replace: [['return half > 0 ? half : 1', 'return left < 10 ? left : 10']],
      stage: 'chunks',
      says: 'Thread 0 took 10 units at once, and was busy with them until 1,751 µs',
    },
    {
      name: 'a fair share',
      replace: [['Math.imul(2, threads)', 'threads']],
      stage: 'chunks',
      says: 'Thread 0 took 10 units at once',
    },
    {
      name: 'nothing for the last ones',
      replace: [['half > 0 ? half : 1', 'half']],
      stage: 'chunks',
      says: 'take returns 0 to thread 2, although 7 units are left',
    },
    {
      name: 'assumes four threads',
      replace: [['Math.imul(2, threads)', '8']],
      stage: 'chunks',
      says: '8 threads: the job takes',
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
    measure: ({ program }, perWorker) => efficiency(program, 'units', perWorker),
    beside: {
      label: 'yours, in chunks',
      measure: ({ program }, perWorker) => efficiency(program, 'chunks', perWorker),
    },
  },
});
