import type { SeededBug } from '../seeded-bug.ts';

export default [
  {
    of: 'once',
    name: 'once-begins-in-two-steps',
    replace: [
      [
        'if (state === IDLE && Atomics.compareExchange(words, STATE, IDLE, RUNNING) === IDLE) return MINE;',
        `if (state === IDLE) {
    Atomics.store(words, STATE, RUNNING);
    return MINE;
  }`,
      ],
    ],
    caughtBy: 'race',
  },
  {
    of: 'once',
    name: 'once-one-line-short',
    replace: [['sizeWords: () => 2 * LINE_WORDS', 'sizeWords: () => LINE_WORDS']],
    caughtBy: 'expected init to write only within',
  },
  {
    of: 'once',
    name: 'once-gives-up-silently',
    replace: [['end(words, IDLE);', 'Atomics.store(words, STATE, IDLE);']],
    caughtBy: 'lost-wake-up',
  },
  {
    of: 'once',
    name: 'once-never-sleeps',
    replace: [['park(words, STATE, AWAITED);', 'pause();']],
    caughtBy: 'livelock',
  },
  {
    of: 'once',
    name: 'once-takes-failure-for-success',
    replace: [['end(words, IDLE);', 'end(words, DONE);']],
    caughtBy: 'not-linearizable',
  },
  {
    of: 'once',
    name: 'once-wakes-one',
    replace: [['wake(words, STATE, EVERYBODY)', 'wake(words, STATE, 1)']],
    caughtBy: 'lost-wake-up',
  },
] satisfies readonly SeededBug[];
