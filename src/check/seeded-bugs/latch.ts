import type { SeededBug } from '../seeded-bug.ts';

export default [
  {
    of: 'latch',
    name: 'latch-counts-in-two-steps',
    replace: [
      [
        'const left = Atomics.sub(words, COUNT, 1);',
        `const left = Atomics.load(words, COUNT);
  Atomics.store(words, COUNT, (left - 1) | 0);`,
      ],
    ],
    caughtBy: 'deadlock',
  },
  {
    of: 'latch',
    name: 'latch-never-sleeps',
    replace: [['park(words, COUNT, left);', 'pause();']],
    caughtBy: 'livelock',
  },
  {
    of: 'latch',
    name: 'latch-one-line-short',
    replace: [['sizeWords: () => 3 * LINE_WORDS', 'sizeWords: () => 2 * LINE_WORDS']],
    caughtBy: 'expected init to write only within',
  },
  {
    of: 'latch',
    name: 'latch-opens-too-soon',
    replace: [['Atomics.load(words, COUNT) <= 0', 'Atomics.load(words, COUNT) <= 1']],
    caughtBy: 'race',
  },
  {
    of: 'latch',
    name: 'latch-wakes-one',
    replace: [['wake(words, COUNT, EVERYBODY)', 'wake(words, COUNT, 1)']],
    caughtBy: 'lost-wake-up',
  },
] satisfies readonly SeededBug[];
