import type { SeededBug } from '../seeded-bug.ts';

export default [
  {
    of: 'semaphore',
    name: 'semaphore-keeps-one-back',
    replace: [['while (permits > 0) {', 'while (permits > 1) {']],
    caughtBy: 'livelock',
  },
  {
    of: 'semaphore',
    name: 'semaphore-never-sleeps',
    replace: [['park(words, PERMITS, 0);', 'pause();']],
    caughtBy: 'livelock',
  },
  {
    of: 'semaphore',
    name: 'semaphore-one-line-short',
    replace: [['sizeWords: () => 3 * LINE_WORDS', 'sizeWords: () => 2 * LINE_WORDS']],
    caughtBy: 'expected init to write only within',
  },
  {
    of: 'semaphore',
    name: 'semaphore-takes-in-two-steps',
    replace: [
      [
        'const found = Atomics.compareExchange(words, PERMITS, permits, (permits - 1) | 0);',
        `Atomics.store(words, PERMITS, (permits - 1) | 0);
    const found = permits;`,
      ],
    ],
    caughtBy: 'race',
  },
  {
    of: 'semaphore',
    name: 'semaphore-wakes-before-it-gives',
    replace: [
      ['if (Atomics.load(words, WAITERS) !== 0) wake(words, PERMITS, 1);', ''],
      [
        'Atomics.add(words, PERMITS, 1);',
        `if (Atomics.load(words, WAITERS) !== 0) wake(words, PERMITS, 1);
  $&`,
      ],
    ],
    caughtBy: 'lost-wake-up',
  },
  // The thread that was woken for the permit before may not have taken it yet.
  {
    of: 'semaphore',
    name: 'semaphore-wakes-for-the-first',
    replace: [
      ['  Atomics.add(words, PERMITS, 1);', '  const permits = Atomics.add(words, PERMITS, 1);'],
      ['if (Atomics.load(words, WAITERS) !== 0)', 'if (permits === 0 && Atomics.load(words, WAITERS) !== 0)'],
    ],
    caughtBy: 'lost-wake-up',
  },
] satisfies readonly SeededBug[];
