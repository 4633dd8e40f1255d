import type { SeededBug } from '../seeded-bug.ts';

export default [
  {
    of: 'park',
    name: 'park-advances-in-two-steps',
    replace: [
      [
        'Atomics.add(words, COUNT, 1);',
        `const count = Atomics.load(words, COUNT);
  Atomics.store(words, COUNT, (count + 1) | 0);`,
      ],
    ],
    caughtBy: 'deadlock',
  },
  // It is not the count that was compared.
  {
    of: 'park',
    name: 'park-reads-again',
    replace: [['park(words, COUNT, seen);', 'park(words, COUNT, Atomics.load(words, COUNT));']],
    caughtBy: 'deadlock',
  },
  {
    of: 'park',
    name: 'park-one-line-short',
    replace: [
      ['sizeWords: () => PARK_WORDS', 'sizeWords: () => LINE_WORDS'],
      ['Atomics.load(words, WAITERS) !== 0', 'Atomics.exchange(words, WAITERS, 0) !== 0'],
    ],
    caughtBy: 'out-of-range',
  },
  {
    of: 'park',
    name: 'park-sleeps-once',
    replace: [['while (((seen - count) | 0) < 0) {', 'if (((seen - count) | 0) < 0) {']],
    caughtBy: 'race',
  },
  {
    of: 'park',
    name: 'park-wakes-before-it-advances',
    replace: [
      ['if (Atomics.load(words, WAITERS) !== 0) wake(words, COUNT, EVERYBODY);', ''],
      [
        'Atomics.add(words, COUNT, 1);',
        `if (Atomics.load(words, WAITERS) !== 0) wake(words, COUNT, EVERYBODY);
  $&`,
      ],
    ],
    caughtBy: 'lost-wake-up',
  },
  {
    of: 'park',
    name: 'park-wakes-one',
    replace: [['wake(words, COUNT, EVERYBODY)', 'wake(words, COUNT, 1)']],
    caughtBy: 'lost-wake-up',
  },
  {
    of: 'pause',
    name: 'pause-compares-by-size',
    replace: [['((Atomics.load(words, COUNT) - count) | 0) < 0', 'Atomics.load(words, COUNT) < count']],
    caughtBy: 'race',
  },
  {
    of: 'pause',
    name: 'pause-one-too-soon',
    replace: [['- count) | 0) < 0', '- count) | 0) < -1']],
    caughtBy: 'race',
  },
  {
    of: 'pause',
    name: 'pause-waits-for-the-next',
    replace: [['- count) | 0) < 0', '- count) | 0) <= 0']],
    caughtBy: 'livelock',
  },
] satisfies readonly SeededBug[];
