import type { SeededBug } from '../seeded-bug.ts';

export default [
  {
    of: 'add',
    name: 'add-to-neighbours',
    replace: [
      [
        'return Atomics.add(words, at, value);',
        `Atomics.add(words, at + 1, value);
  $&`,
      ],
    ],
    caughtBy: 'wrong-at-the-end',
  },
  {
    of: 'compare-exchange',
    name: 'compare-with-the-new',
    replace: [
      [
        'Atomics.compareExchange(words, at, (value - 1) | 0, value)',
        'Atomics.compareExchange(words, at, value, value)',
      ],
    ],
    caughtBy: 'the words after the call',
  },
  {
    of: 'swap',
    name: 'swap-in-two-steps',
    replace: [
      [
        'return Atomics.exchange(words, at, value);',
        `const found = Atomics.load(words, at);
  Atomics.store(words, at, value);
  return found;`,
      ],
    ],
    caughtBy: 'not-linearizable',
  },
] satisfies readonly SeededBug[];
