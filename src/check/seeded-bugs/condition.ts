import type { SeededBug } from '../seeded-bug.ts';

export default [
  {
    of: 'condition',
    name: 'condition-compares-by-size',
    replace: [
      ['Atomics.load(words, SEQUENCE) !== seen', 'Atomics.load(words, SEQUENCE) > seen'],
      [
        'park(words, SEQUENCE, seen);',
        'while (Atomics.load(words, SEQUENCE) <= seen) park(words, SEQUENCE, Atomics.load(words, SEQUENCE));',
      ],
    ],
    caughtBy: 'deadlock',
  },
  {
    of: 'condition',
    name: 'condition-never-sleeps',
    replace: [['park(words, SEQUENCE, seen);', 'pause();']],
    caughtBy: 'livelock',
  },
  {
    of: 'condition',
    name: 'condition-one-line-short',
    replace: [['sizeWords: () => 3 * LINE_WORDS', 'sizeWords: () => 2 * LINE_WORDS']],
    caughtBy: 'expected init to write only within',
  },
  // The number may have changed since the lock was released.
  {
    of: 'condition',
    name: 'condition-reads-late',
    replace: [
      ['if (Atomics.load(words, SEQUENCE) !== seen) return;', ''],
      ['park(words, SEQUENCE, seen);', 'park(words, SEQUENCE, Atomics.load(words, SEQUENCE));'],
    ],
    caughtBy: 'deadlock',
  },
  {
    of: 'condition',
    name: 'condition-wakes-before-it-counts',
    replace: [
      ['if (Atomics.load(words, WAITERS) !== 0) wake(words, SEQUENCE, 1);', ''],
      [
        'export function notifyOne(words: Words, self: i32): void {',
        `$&
  if (Atomics.load(words, WAITERS) !== 0) wake(words, SEQUENCE, 1);`,
      ],
    ],
    caughtBy: 'lost-wake-up',
  },
  {
    of: 'condition',
    name: 'condition-wakes-one-of-all',
    replace: [['wake(words, SEQUENCE, EVERYBODY)', 'wake(words, SEQUENCE, 1)']],
    caughtBy: 'lost-wake-up',
  },
] satisfies readonly SeededBug[];
