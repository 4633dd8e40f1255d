import {
  caseStage,
  defineExercise,
  executionStage,
  memoryComplaint,
  realThreadsStage,
  type Submission,
  simulate,
} from 'crosscore/exercise';
import { diagnose, explain, program, read, transfer, transfers, watchedRead, write, writes } from './programs.ts';
import { type Database, serialRun } from './serial-run.ts';
import {
  commitsDuringStalls,
  LAP,
  neverAborts,
  readsDuringStalls,
  repeatedConflicts,
  replacementDuringScans,
  reuseDuringStalls,
  reuseWithManyThreads,
} from './stalls.ts';

const common = { explain, diagnose, hidden: ['STOP'], maxPolls: 1000 };
const maxWords = (threads: number, accounts: number): number => (threads * (2 * threads + 8) + 8) * (accounts + 64);
/** Only one of the two large transfers can succeed. */
const mixed = (i: number) => [transfer(i, i + 1, 3 + i), read, transfer(0, 1 + (i % 2), 70), write(10 * i), read];

const perMicrosecond = (readPercent: number) => async (database: Submission<Database>, threads: number) =>
  1000 /
  (await simulate(database, 'sharing', { threads, readPercent }, { machine: 'xeon-4s', ms: 0.05 })).nsPerOperation;

export default defineExercise<Database>({
  id: '14.1',
  title: 'A database behind one pointer',
  task: 'Write strictly serializable transactions on immutable versions, and reuse the old versions safely.',
  minutes: 90,
  writes: 'subject',
  stages: [
    executionStage({
      ...common,
      name: 'one at a time',
      property: 'Transactions that do not overlap give the right results, and the memory never runs out.',
      check(checker, { program: database }) {
        for (const threads of [1, 2, 3, 8, 64])
          for (const accounts of [1, 3, 33, 1024]) {
            const complaint = memoryComplaint(database, { threads, valueWords: accounts }, maxWords(threads, accounts));
            if (complaint) return complaint;
          }
        checker.sample(program([[read, ...mixed(0)]]), 1);
        checker.sample(program([[transfers(LAP), read, transfers(LAP, 400), writes(LAP), read]]), 1);
        for (const last of [read, write(1), transfer(0, 1, 5), transfer(0, 1, 300)])
          checker.sample({ ...program([[last], [transfers(2 * LAP)]]), startsAfter: { 1: 0 } }, 1);
      },
    }),
    caseStage({
      name: 'all sizes',
      property: 'The same holds for up to 64 threads and 1,024 accounts, and for many transactions.',
      seeds: 1,
      check(database, { random }) {
        for (const [threads, accounts, count] of [
          [1, 1, 50],
          [3, 32, 200],
          [5, 33, 200],
          [64, 5, 1000],
          [2, 1024, 50],
          [64, 1024, 200],
          [2, 2, 70_000],
        ]) {
          const complaint = serialRun(database, threads, accounts, count, random);
          if (complaint) return complaint;
        }
      },
    }),
    executionStage({
      ...common,
      name: 'concurrent transactions',
      property: 'Transactions that overlap are strictly serializable, and there is no data race.',
      check(checker) {
        checker.explore(program([[transfer(0, 1, 60)], [read]], 2));
        checker.explore(program([[transfer(0, 1, 60), read], [transfer(0, 1, 70)]], 2));
        checker.explore(program([[transfer(0, 1, 60), read], [write(5)]], 2));
      },
    }),
    executionStage({
      ...common,
      name: 'reclamation',
      property: 'No version is reused while a thread may still read it or compare the root with it, and none leaks.',
      check(checker) {
        checker.explore(program([[read], [transfers(3)]]));
        reuseDuringStalls(checker);
        repeatedConflicts(checker);
        replacementDuringScans(checker);
        reuseWithManyThreads(checker);
        checker.sample(
          program([
            [read, ...mixed(0)],
            [transfers(LAP), read],
          ]),
          60,
        );
        checker.sample(program([0, 1, 2].map(mixed)), 300);
        checker.sample(program([[read, read], [transfers(8)], [write(1), write(5)], [read, read]]), 150);
        checker.sample(program([0, 1, 2].map(mixed), 33, [0, 1, 33]), 10);
        checker.sample(program([[read, read], [transfers(8)], [read, read]], 3, [0, 1, 32]), 30);
      },
    }),
    executionStage({
      ...common,
      name: 'no blocking',
      property: 'Readers neither wait nor abort, and a stalled thread holds no lock.',
      check(checker) {
        readsDuringStalls(checker);
        commitsDuringStalls(checker);
        checker.sample(program([Array(4).fill(watchedRead), [transfers(LAP)]]), 40, neverAborts);
      },
    }),
    realThreadsStage('Every read sees one whole, current version when several CPUs work at once.'),
  ],
  hints: [
    'An update builds a new version where no other thread looks, and then changes the root. What must a transfer do if the root has changed since it read it? And how can a writer know that nobody reads an old version any more?',
    'Give each thread a hazard pointer, a word in which it announces the version that it uses. The version may be replaced and reused between your load of the root and your announcement, so check the root again afterwards. A transfer is a reader too, up to and including its compare-and-swap. If each thread owns threads + 1 versions, one of them is always unannounced.',
    'protect: repeat { v = load ROOT; store v in your hazard pointer } until ROOT is still v. allocate, after protect: take one of your own versions that is in no hazard pointer, including yours. readAll: protect, copy. writeAll: protect, allocate, fill, store ROOT. transfer: protect, check the balance, allocate, copy, change two balances, and compareExchange ROOT; if that fails, start again.',
  ],
  mistakes: [
    {
      name: 'commits with a store',
      replace: [
        [
          'if (Atomics.compareExchange(words, ROOT, current, next) === current) break;',
          'Atomics.store(words, ROOT, next);\n    if (amount > 0) break;',
        ],
      ],
      stage: 'concurrent transactions',
      says: 'Not strictly serializable',
    },
    {
      name: 'does not check the root again after announcing',
      replace: [['if (Atomics.load(words, ROOT) === version) return', 'if (version !== NONE) return']],
      stage: 'reclamation',
      says: 'Not strictly serializable',
    },
    {
      name: 'releases the version before the compare-and-swap (ABA)',
      replace: [['    words[next + payer] -= amount;', '    release(words, self);\n$&']],
      stage: 'reclamation',
      says: 'An update was lost',
    },
    {
      name: 'makes readers wait for a writer',
      replace: [
        ['  const version = protect(words, self);', '  while (Atomics.load(words, ROOT + 1) !== 0) pause();\n$&'],
        ['  const fresh =', '  Atomics.add(words, ROOT + 1, 1);\n  Atomics.sub(words, ROOT + 1, 1);\n$&'],
      ],
      stage: 'no blocking',
      says: 'A reader blocks',
    },
  ],
  chart: {
    title: 'How do reads and writes scale on a simulated four-socket machine?',
    x: { label: 'threads', values: [2, 4, 8, 16], isLogarithmic: true },
    y: { label: 'reads per µs', isLogarithmic: true },
    law: { text: 'proportional to the threads', at: (threads, [first]) => (first.y * threads) / first.x },
    measure: perMicrosecond(100),
    beside: { label: 'your writes per µs', measure: perMicrosecond(0) },
  },
});
