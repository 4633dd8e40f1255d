import type { SeededBug } from '../seeded-bug.ts';

export default [
  {
    of: 'shared-index',
    name: 'shared-index-in-two-steps',
    replace: [
      [
        'const unit = Atomics.add(words, NEXT, 1);',
        `const unit = Atomics.load(words, NEXT);
  Atomics.store(words, NEXT, (unit + 1) | 0);`,
      ],
    ],
    caughtBy: 'wrong-at-the-end',
  },
  {
    of: 'shared-index',
    name: 'shared-index-misses-the-last',
    replace: [['unit >= words[UNITS]', 'unit >= ((words[UNITS] - 1) | 0)']],
    caughtBy: 'wrong-at-the-end',
  },
  {
    of: 'shared-index',
    name: 'shared-index-one-line-short',
    replace: [['sizeWords: () => 2 * LINE_WORDS', 'sizeWords: () => LINE_WORDS']],
    caughtBy: 'expected init to write only within',
  },
] satisfies readonly SeededBug[];
