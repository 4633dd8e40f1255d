import { availableParallelism } from 'node:os';
import type { Planned } from '../../../../src/check/plan.ts';
import { driver } from '../../../../src/check/programs/_drivers.ts';
import { structure } from '../../../../src/check/programs/_settings.ts';
import type { CounterSpec, Words } from '../../../../src/contract.ts';
import type { Exercise, Outcome, Submission } from '../../../../src/course/exercise.ts';
import { opsPerSecond } from '../../../../src/course/speed.ts';
import { everyOrder, onThreads } from '../../../../src/course/subject-rungs.ts';
import { withAtomics } from '../../../../src/course/with-atomics.ts';
import type { FoundSubject } from '../../../../src/kernel/registry.ts';

/** One of the two counters: the value of `sharded`. */
type Which = 0 | 1;

const memoryFor = (spec: CounterSpec, which: Which, threads: number) =>
  structure(spec, { note: '', start: 0, aboveMin: which }, { threads });

const NO_ADD = [
  'Atomics.add makes this the counter fetch-add: write one with Atomics.load and Atomics.compareExchange.',
  'no other thread writes this cell, so add without Atomics.',
] as const;

/** Past its end an array has `undefined`, which would make any sum 0: an error names the line instead. */
function countOf(spec: CounterSpec, words: Words): number {
  const get = (_: Words, at: PropertyKey) => {
    if (!(at in words)) throw new Error(`this reads words[${String(at)}], past the end: no thread has a cell there.`);
    return Reflect.get(words, at);
  };
  return withAtomics({ load: get as typeof Atomics.load }, () => spec.read(new Proxy(words, { get })));
}

function alone({ program: spec }: Submission<CounterSpec>, which: Which): Outcome {
  const refuseAdd = (): never => {
    throw new Error(NO_ADD[which]);
  };
  const words = memoryFor(spec, which, 3).initial;
  const writers = new Map<number, number>();
  for (const [self, amount] of [1, 2, 4].entries()) {
    const before = words.slice();
    withAtomics({ add: refuseAdd }, () => spec.add(words, self, amount));
    for (const at of words.keys()) {
      if (words[at] === before[at]) continue;
      const other = writers.get(at);
      if (which === 1 && other !== undefined)
        return {
          verdict: 'fail',
          sentence: `Threads ${other} and ${self} write the same word, but each must have a cell of its own.`,
        };
      writers.set(at, self);
    }
  }
  const found = countOf(spec, words);
  if (found === 7) return { verdict: 'pass' };
  return { verdict: 'fail', sentence: `Three threads added 1, 2 and 4, one after another, but the count is ${found}.` };
}

/** Each thread adds 1 as often as `times` says. */
function additions({ path, spec }: FoundSubject<CounterSpec>, which: Which, times: readonly number[]): Planned {
  const words = memoryFor(spec, which, times.length);
  const expected = times.reduce((sum, count) => sum + count, 0);
  return {
    program: {
      name: `${times.join(' + ')} additions`,
      driver: driver('counter'),
      subject: path,
      regions: { words },
      privateWords: 0,
      threads: times.map((count, self) => Array(count).fill({ name: 'add', args: [1, self] })),
      finally(read) {
        const found = spec.read(words.initial.map((_, at) => read('words', at)));
        return found === expected ? null : `After ${expected} additions of 1 the count is ${found}.`;
      },
    },
    tier: 'quick',
    demands: 'exhaustive',
    expects: [],
  };
}

const several = (name: string, which: Which) =>
  everyOrder<CounterSpec>({
    name,
    property: 'No addition is lost, whichever thread comes first.',
    programs: (subject) =>
      [
        [1, 1],
        [1, 1, 1],
        [2, 2],
      ].map((times) => additions(subject, which, times)),
    untold: ['THREADS', 'SHARDED'],
  });

const CPUS = availableParallelism();

/** For the chart: up to twice as many as there are CPUs, and at most 64. */
const THREADS = [...new Set([1, 2, Math.min(CPUS, 32), 2 * Math.min(CPUS, 32)])];

export default {
  id: '5.1',
  title: 'Six counters',
  task: 'Write two counters: one word that all threads share, and a cell for each thread.',
  minutes: 45,
  writes: 'subject',
  rungs: [
    {
      name: 'one word, one thread',
      property: 'The count is the sum of all additions.',
      try: (submission) => alone(submission, 0),
    },
    several('one word, several threads', 0),
    {
      name: 'cells, one thread',
      property: 'Each thread has a cell, and the count is the sum of all cells.',
      try: (submission) => alone(submission, 1),
    },
    several('cells, several threads', 1),
    onThreads('No addition is lost when threads run on several CPUs at once.'),
  ],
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
      rung: 'one word, several threads',
      says: 'After 2 additions of 1 the count is 1',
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
      rung: 'one word, several threads',
      says: 'After 2 additions of 1 the count is 1',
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
      rung: 'one word, several threads',
      says: 'After 2 additions of 1 the count is 1',
    },
    {
      name: 'expects the old count forever',
      replace: [['!== seen) seen = Atomics.load(words, COUNT);', '!== seen) {}']],
      rung: 'one word, several threads',
      says: 'this repeats forever',
    },
    {
      name: 'shares the cells',
      replace: [['words[cell] = (words[cell] + amount) | 0;', 'addToCount(words, amount);']],
      rung: 'cells, one thread',
      says: 'Threads 0 and 1 write the same word',
    },
    {
      name: 'forgets the first cell',
      replace: [['for (let i: i32 = 0;', 'for (let i: i32 = 1;']],
      rung: 'cells, one thread',
      says: 'the count is 6',
    },
    {
      name: 'reads past the last cell',
      replace: [['i < words[THREADS]; i++)', 'i <= words[THREADS]; i = (i + 1) | 0)']],
      rung: 'cells, one thread',
      says: 'this reads words[160], past the end',
    },
  ],
  chart: {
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
} satisfies Exercise<CounterSpec>;
