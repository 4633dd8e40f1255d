import type { SeededBug } from '../seeded-bug.ts';

export default [
  {
    of: 'cas-one-line',
    name: 'cas-one-line-tries-once',
    replace: [
      [
        '  while (Atomics.compareExchange(words, TURN, turn, next) !== turn) looks = lookAgain(words, NAP, looks);',
        '  if (Atomics.compareExchange(words, TURN, turn, next) !== turn) Atomics.store(words, TURN, next);',
      ],
    ],
    caughtBy: 'race',
  },
  {
    of: 'store-one-line',
    name: 'store-one-line-compares-by-size',
    replace: [['Atomics.load(words, TURN) !== turn', 'Atomics.load(words, TURN) < turn']],
    caughtBy: 'race',
  },
  {
    of: 'store-one-line',
    name: 'store-one-line-gives-up',
    replace: [
      ['while (Atomics.load(words, TURN) !== turn)', 'while (Atomics.load(words, TURN) !== turn && looks < 1)'],
    ],
    caughtBy: 'race',
  },
  {
    of: 'store-two-lines',
    name: 'store-two-lines-one-line-short',
    replace: [['sizeWords: () => 3 * LINE_WORDS', 'sizeWords: () => LINE_WORDS']],
    caughtBy: 'expected init to write only within',
  },
] satisfies readonly SeededBug[];
