import {
  caseStage,
  defineExercise,
  executionStage,
  type LockSpec,
  realThreadsStage,
  type Submission,
  simulate,
} from 'crosscore/exercise';
import { inCrowd } from './crowd.ts';
import { exclusionStage, fifoStage, firstThreads, hidden, type Lock, sections } from './stages.ts';
import { localSpinning } from './watchers.ts';

const TAS: Lock = { name: 'TAS', algorithm: 1, fairness: 'none' };
const TICKET: Lock = { name: 'ticket', algorithm: 2, fairness: 'fifo' };
const MCS: Lock = { name: 'MCS', algorithm: 3, fairness: 'fifo' };
const LOCKS = [TAS, TICKET, MCS];

const acquisitionNs =
  ({ algorithm }: Lock) =>
  async (locks: Submission<LockSpec>, threads: number) =>
    (await simulate(locks, 'contended', { algorithm, threads }, { machine: 'xeon-4s', ms: 0.3 })).nsPerOperation;

export default defineExercise<LockSpec>({
  id: '5.4',
  title: 'Three locks',
  task: 'Write a test-and-set lock, a ticket lock and an MCS lock, and compare them on up to 96 cores.',
  minutes: 90,
  writes: 'subject',
  stages: [
    exclusionStage(TAS),
    exclusionStage(TICKET),
    fifoStage(TICKET),
    exclusionStage(MCS),
    fifoStage(MCS),
    executionStage({
      name: 'MCS: local spinning',
      property: 'Only its two neighbours in the queue write to the cache lines that a waiting thread polls.',
      hidden,
      check(checker) {
        checker.sample(sections(MCS, firstThreads(4), 2), 100, localSpinning);
        checker.sample(sections(MCS, firstThreads(8), 3), 100, localSpinning);
      },
    }),
    caseStage({
      name: 'many threads',
      property: 'All three locks keep out 255 waiting threads, also when counters overflow.',
      seeds: 1,
      check(spec) {
        for (const lock of LOCKS) {
          const sentence = inCrowd(spec, lock);
          if (sentence) return sentence;
        }
      },
    }),
    realThreadsStage('All three locks provide mutual exclusion when several CPUs work at once.'),
  ],
  variants: (spec) =>
    LOCKS.map(({ name, algorithm, fairness }) => ({
      ...spec,
      name: `5.4-${name.toLowerCase()}`,
      title: `Your ${name} lock of exercise 5.4`,
      fairness,
      tunables: {
        algorithm: { word: 0, default: algorithm, min: algorithm, max: algorithm, what: 'selects the lock' },
      },
    })),
  parts: [
    ['TAS: mutual exclusion'],
    ['ticket: mutual exclusion', 'ticket: FIFO order'],
    ['MCS: mutual exclusion', 'MCS: FIFO order', 'MCS: local spinning'],
  ],
  challenge: {
    lab: 'locks',
    section: 'contended',
    target: 'ttas-backoff',
    tunables: { algorithm: TAS.algorithm },
    count: 'handoffs',
  },
  hints: [
    'Each lock needs one atomic read-modify-write that decides between competing threads. TAS: who changes the flag? Ticket: who draws which number? MCS: who is behind whom in a linked list?',
    'TAS: exchange 1 into a word until the old value is 0. Ticket: draw a number with Atomics.add, and spin until a second counter equals it. MCS: each thread owns a node with a flag and a pointer to its successor, LINE_WORDS from the next node. It swaps its node into TAIL, links it to the node that was there, and spins on its own flag. In unlock, a missing successor may mean that one has swapped TAIL but not yet linked its node.',
    'mcsLock: set your node’s NEXT to none and its WAITING to 1; predecessor = Atomics.exchange(words, TAIL, node); if there is one, store your node in its NEXT and spin while your WAITING is 1. mcsUnlock: if your NEXT is none, try to compareExchange TAIL from your node to none, and return if that succeeds; if it fails, spin until NEXT is set. Then store 0 in the successor’s WAITING.',
  ],
  mistakes: [
    {
      name: 'tests and sets in two steps',
      replace: [
        [
          'while (Atomics.exchange(words, HELD, 1) !== 0) pause();',
          'while (Atomics.load(words, HELD) !== 0) pause();\n  Atomics.store(words, HELD, 1);',
        ],
      ],
      stage: 'TAS: mutual exclusion',
      says: 'Threads 0 and 1 are in the critical section at the same time',
    },
    {
      name: 'takes no ticket while the lock is held',
      replace: [
        [
          '  const ticket =',
          '  while (Atomics.load(words, SERVING) !== Atomics.load(words, NEXT_TICKET)) pause();\n$&',
        ],
      ],
      stage: 'ticket: FIFO order',
      says: 'the order is not FIFO',
    },
    {
      name: 'compares tickets with less-than',
      replace: [['SERVING) !== ticket)', 'SERVING) < ticket)']],
      stage: 'ticket: FIFO order',
      says: '2,147,483,640 acquisitions came before these',
    },
    {
      name: 'does not wait for the successor to link its node',
      replace: [['while (Atomics.load(words, node + NEXT) === NO_NODE) pause();', 'return;']],
      stage: 'MCS: mutual exclusion',
      says: 'spins forever in mcsLock',
    },
    {
      name: 'packs the nodes into one cache line',
      replace: [['Math.imul(self, LINE_WORDS)', 'Math.imul(self, 2)']],
      stage: 'MCS: local spinning',
      says: 'does not spin locally',
    },
  ],
  chart: {
    title: 'How long does a handoff of the MCS lock take on a simulated four-socket machine?',
    x: { label: 'threads', values: [4, 8, 24, 96], isLogarithmic: true },
    y: { label: 'ns per acquisition' },
    law: { text: 'constant, as with 4 threads', at: (_, [first]) => first.y },
    measure: acquisitionNs(MCS),
    beside: { label: 'your ticket lock', measure: acquisitionNs(TICKET) },
  },
});
