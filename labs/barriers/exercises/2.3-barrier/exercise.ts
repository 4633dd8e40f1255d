import {
  type BarrierSpec,
  defineExercise,
  executionStage,
  memoryComplaint,
  type Returned,
  realThreadsStage,
  simulate,
} from 'crosscore/exercise';
import { episodes, synchronousRounds, upTo, valuesAfter, withLateThread } from './programs.ts';
import { nearOverflow, withLateLastThread } from './sleepers.ts';

/** Accesses that a waiting thread may make before it sleeps. */
const MAX_POLLS = 25_000;

function explainRounds({ thread, call, result }: Returned): string {
  const [threads, rounds] = call.args;
  const [first, last] = [valuesAfter(threads, 0), valuesAfter(threads, rounds)];
  return `With the initial values ${first.join(', ')} and rounds = ${rounds}, thread ${thread} must return ${last[thread]}, but returns ${result}.`;
}

export default defineExercise<BarrierSpec>({
  id: '2.3',
  title: 'A barrier, and rounds on it',
  task: 'Write a reusable barrier whose waiting threads sleep, and run synchronous rounds on it.',
  minutes: 75,
  writes: 'subject',
  stages: [
    executionStage({
      name: 'one episode',
      property: 'No thread leaves the barrier before all have arrived, and then all leave.',
      maxPolls: MAX_POLLS,
      check(checker, { program }) {
        for (let threads = 1; threads <= 256; threads++) {
          const complaint = memoryComplaint(program, { threads }, 512 * threads + 1024);
          if (complaint) return complaint;
        }
        for (const threads of [1, 2, 3]) checker.explore(episodes(threads, 1));
      },
    }),
    executionStage({
      name: 'reuse',
      property: 'The barrier works again at once, even if a thread returns to it while others are still leaving.',
      maxPolls: MAX_POLLS,
      check(checker) {
        for (const [threads, count] of [
          [1, 4],
          [2, 2],
          [2, 4],
          [3, 3],
        ])
          checker.explore(episodes(threads, count));
        for (const threads of [4, 5, 8]) checker.sample(episodes(threads, 3), 160 / threads);
      },
    }),
    executionStage({
      name: 'sleeping',
      property: 'While a thread is late, the others sleep and use no CPU time.',
      maxPolls: MAX_POLLS,
      check(checker) {
        for (const threads of [2, 3, 4])
          checker.script(episodes(threads, 4), upTo(4 * threads), (execution, nth) =>
            withLateThread(execution, threads, nth % threads, 1 + Math.floor(nth / threads)),
          );
      },
    }),
    executionStage({
      name: 'wraparound',
      property: 'The barrier still works after billions of episodes, when 32-bit counters overflow.',
      check: (checker) =>
        checker.sampleWraparounds(
          episodes(3, 6),
          (times) => `${(6 * times).toLocaleString('en')} episodes came before these.`,
        ),
    }),
    executionStage({
      name: 'rounds',
      property: 'In each round, every thread receives the value that its left neighbour had when that round began.',
      explain: explainRounds,
      check(checker, { path }) {
        for (const [threads, rounds] of [
          [2, 0],
          [1, 3],
          [2, 1],
          [2, 2],
          [2, 5],
        ])
          checker.explore(synchronousRounds(path, threads, rounds));
        for (const [threads, rounds] of [
          [3, 2],
          [3, 70],
          [5, 7],
          [8, 4],
        ])
          checker.sample(synchronousRounds(path, threads, rounds), 10);
      },
    }),
    {
      name: 'many threads',
      property: 'The barrier works with up to 256 threads, also on a simulated four-socket machine.',
      async try(submission) {
        // One thread more than a power of two needs another level of a tree, or another round of messages.
        for (const threads of [6, 7, 9, 17, 33, 65, 256]) {
          const sentence = withLateLastThread(submission.program, threads);
          if (sentence) return { verdict: 'fail', sentence };
        }
        const overflow = nearOverflow(submission.program, 128);
        if (overflow) return { verdict: 'fail', sentence: overflow };
        for (const threads of [13, 256]) {
          const { violation } = await simulate(
            submission,
            'episodes',
            { threads },
            { machine: 'package:4 node:1 core:64', ms: 0.1 },
          );
          if (violation) return { verdict: 'fail', sentence: `With ${threads} threads: ${violation}` };
        }
        return { verdict: 'pass' };
      },
    },
    realThreadsStage('No thread leaves early or sleeps forever when several CPUs work at once.'),
  ],
  challenge: {
    lab: 'barriers',
    section: 'own-cpu',
    target: 'parking',
    count: 'sleeps',
    contrast: { name: 'oversubscribed', params: (cpus) => ({ threads: 2 * cpus }) },
  },
  hints: [
    'Count the arrivals. The thread that arrives last has three jobs: it prepares the barrier for the next episode, releases the others, and wakes them. In which order? And how does a waiting thread tell this episode from the next?',
    'Waiting for the counter itself fails, because it is reset. Wait on a second word, the sense, which the last thread flips between 0 and 1. Read the sense before you arrive, and sleep while it still has that value. For the rounds: write, pass the barrier, read. Then make sure that your next write cannot overtake your neighbour’s read.',
    'const sense = Atomics.load(words, SENSE). If Atomics.add(words, ARRIVED, 1) returns threads - 1: reset ARRIVED, store sense ^ 1 in SENSE, and wake all. Otherwise: while (Atomics.load(words, SENSE) === sense) park(words, SENSE, sense). In runRounds, pass the barrier a second time after reading, or alternate between two mailboxes with round & 1.',
  ],
  mistakes: [
    {
      name: 'wakes one thread',
      replace: [['wake(words, SENSE, words[THREADS]);', 'wake(words, SENSE, 1);']],
      stage: 'one episode',
      says: 'a lost wake-up',
    },
    {
      name: 'resets the counter too late',
      replace: [
        ['    words[ARRIVED] = 0;', ''],
        ['    wake(words, SENSE', '    Atomics.store(words, ARRIVED, 0);\n$&'],
      ],
      stage: 'reuse',
      says: 'Deadlock: Threads 0, 1 sleep forever',
    },
    {
      name: 'trusts a wake-up',
      replace: [['while (Atomics.load(words, SENSE) === sense) park', 'park']],
      stage: 'reuse',
      says: 'leaves episode 2 of the barrier before all threads have arrived',
    },
    {
      name: 'sleeps only in every other episode',
      replace: [['park(words, SENSE, sense);', 'park(words, SENSE, 0);']],
      stage: 'reuse',
      says: 'forever',
    },
    {
      name: 'wakes at most 128 threads',
      replace: [['wake(words, SENSE, words[THREADS]);', 'wake(words, SENSE, 128);']],
      stage: 'many threads',
      says: '127 of them sleep forever',
    },
    {
      name: 'only spins',
      replace: [['park(words, SENSE, sense);', 'pause();']],
      stage: 'sleeping',
      says: 'thread 1 keeps polling',
    },
    {
      name: 'has one mailbox and one barrier per round',
      replace: [
        ['(self, LINE_WORDS) + (round & 1)]', '(self, LINE_WORDS)]'],
        ['(left, LINE_WORDS) + (round & 1)]', '(left, LINE_WORDS)]'],
      ],
      stage: 'rounds',
      says: 'rounds = 2, thread',
    },
  ],
  chart: {
    title: 'How long does an episode take on a simulated four-socket machine?',
    x: { label: 'threads', values: [4, 8, 16, 24], isLogarithmic: true },
    y: { label: 'ns per episode' },
    law: { text: 'proportional to the threads', at: (threads, all) => (all[all.length - 1].y * threads) / 24 },
    measure: async (barrier, threads) =>
      (await simulate(barrier, 'episodes', { threads }, { machine: 'xeon-4s', ms: 1 })).nsPerOperation,
  },
});
