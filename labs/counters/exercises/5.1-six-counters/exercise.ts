import { availableParallelism } from 'node:os';
import {
  type CounterSpec,
  caseStage,
  defineExercise,
  interleavingStage,
  opsPerSecond,
  realThreadsStage,
} from 'crosscore/exercise';
import { additions, givesUp, type Which, wrongCount } from './checks.ts';

const alone = (name: string, property: string, which: Which) =>
  caseStage<CounterSpec>({
    name,
    property,
    sizes: [1, 2, 3, 9, 64],
    check: (spec, trial) => wrongCount(spec, which, trial),
  });

const several = (name: string, which: Which) =>
  interleavingStage<CounterSpec>({
    name,
    property: 'No addition is lost, whichever thread comes first.',
    programs: ({ spec }) =>
      [
        [[1], [1]],
        [[2], [3], [7]],
        [
          [1, 2],
          [1, -1],
        ],
      ].map((amounts) => additions(spec, which, amounts)),
    hidden: ['THREADS', 'SHARDED'],
  });

const CPUS = availableParallelism();

/** For the chart: up to twice as many as there are CPUs, and at most 64. */
const THREADS = [...new Set([1, 2, Math.min(CPUS, 32), 2 * Math.min(CPUS, 32)])];

export default defineExercise<CounterSpec>({
  id: '5.1',
  title: 'Six counters',
  task: 'Write two counters: one word that all threads share, and a cell for each thread.',
  minutes: 45,
  writes: 'subject',
  stages: [
    alone('one word, one thread', 'The count is the sum of all additions.', 0),
    several('one word, several threads', 0),
    caseStage({
      name: 'one word, many conflicts',
      property: 'An addition retries as often as it must.',
      seeds: 1,
      check: givesUp,
    }),
    alone('cells, one thread', 'Each thread has a cell, and the count is the sum of all cells.', 1),
    several('cells, several threads', 1),
    realThreadsStage('No addition is lost when threads run on several CPUs at once.'),
  ],
  parts: [
    ['one word, one thread', 'one word, several threads', 'one word, many conflicts'],
    ['cells, one thread', 'cells, several threads'],
  ],
  challenge: {
    lab: 'counters',
    section: 'adding',
    target: 'cas-backoff',
    tunables: { sharded: 0 },
  },
  hints: [
    'Reading the count and writing it back are two steps. What another thread adds in between is lost, unless you notice it before you write.',
    'Atomics.compareExchange(words, COUNT, seen, next) stores `next` only if COUNT is still `seen`. It returns what it found there: if that is not `seen`, nothing was stored.',
    'let seen = Atomics.load(words, COUNT); while (Atomics.compareExchange(words, COUNT, seen, (seen + amount) | 0) !== seen) … load COUNT again. A cell needs none of this: words[cell] = (words[cell] + amount) | 0.',
  ],
  mistakes: [
    {
      name: 'plain addition',
      replace: [
        ['let seen = Atomics.load(words, COUNT);', 'words[COUNT] = (words[COUNT] + amount) | 0;'],
        [/* the loop */ '  while (Atomics.compareExchange', '  // $&'],
      ],
      stage: 'one word, several threads',
      says: 'After additions of 1 and 1 the count is 1',
    },
    {
      name: 'atomic load and atomic store',
      replace: [
        [
          'let seen = Atomics.load(words, COUNT);',
          'Atomics.store(words, COUNT, (Atomics.load(words, COUNT) + amount) | 0);',
        ],
        ['  while (Atomics.compareExchange', '  // $&'],
      ],
      stage: 'one word, several threads',
      says: 'After additions of 1 and 1 the count is 1',
    },
    {
      name: 'ignores that the exchange failed',
      replace: [
        ['let seen', 'const seen'],
        [
          'while (Atomics.compareExchange(words, COUNT, seen, (seen + amount) | 0) !== seen) seen =',
          'Atomics.compareExchange(words, COUNT, seen, (seen + amount) | 0);',
        ],
      ],
      stage: 'one word, several threads',
      says: 'After additions of 1 and 1 the count is 1',
    },
    {
      name: 'expects the old count forever',
      replace: [['!== seen) seen = Atomics.load(words, COUNT);', '!== seen) {}']],
      stage: 'one word, several threads',
      says: 'this repeats forever',
    },
    {
      name: 'shares the cells',
      replace: [['words[cell] = (words[cell] + amount) | 0;', 'words[CELLS] = (words[CELLS] + amount) | 0;']],
      stage: 'cells, one thread',
      says: 'write the same word',
    },
    {
      name: 'forgets the first cell',
      replace: [['for (let i: i32 = 0;', 'for (let i: i32 = 1;']],
      stage: 'cells, one thread',
      says: 'but it is 0',
    },
    {
      name: 'does not wrap the sum',
      replace: [['sum = (sum + words[cellOf(i)]) | 0;', 'sum += words[cellOf(i)];']],
      stage: 'cells, one thread',
      says: 'overflows 32 bits',
    },
    {
      name: 'reads past the last cell',
      replace: [['i < words[THREADS]; i++)', 'i <= words[THREADS]; i = (i + 1) | 0)']],
      stage: 'cells, one thread',
      says: 'this reads words[96], past the end',
    },
    {
      name: 'gives up after ten attempts',
      replace: [
        [
          'while (Atomics.compareExchange(words, COUNT, seen, (seen + amount) | 0) !== seen)',
          'for (let i: i32 = 0; i < 10; i++) if (Atomics.compareExchange(words, COUNT, seen, (seen + amount) | 0) === seen) return; else',
        ],
      ],
      stage: 'one word, many conflicts',
      says: 'each of its first 10 attempts',
    },
  ],
  chart: {
    isTimed: true,
    title: 'How many additions do threads make together, each in its own cell?',
    x: { label: 'threads', values: THREADS, isLogarithmic: true },
    y: { label: 'additions/s' },
    law: {
      text: 'one thread’s, times the threads that have a CPU',
      at: (threads, [alone]) => alone.y * Math.min(threads, CPUS),
    },
    measure: (submission, threads) => opsPerSecond(submission, 'add', { threads }),
    beside: {
      label: 'yours, with one word for all',
      measure: (submission, threads) => opsPerSecond(submission, 'add', { threads, sharded: 0 }),
    },
  },
});
