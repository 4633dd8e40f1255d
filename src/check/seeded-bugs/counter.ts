import type { SeededBug } from '../seeded-bug.ts';

export default [
  {
    of: 'fetch-add',
    name: 'adds-in-two-steps',
    replace: [
      [
        'Atomics.add(words, COUNT, amount);',
        `const count = Atomics.load(words, COUNT);
  Atomics.store(words, COUNT, (count + amount) | 0);`,
      ],
    ],
    caughtBy: 'wrong-at-the-end',
  },
  {
    of: 'fetch-add',
    name: 'counts-calls',
    replace: [['Atomics.add(words, COUNT, amount);', 'Atomics.add(words, COUNT, 1);']],
    caughtBy: 'wrong-at-the-end',
  },
  // Other threads add while it goes from cell to cell.
  {
    of: 'striped',
    name: 'striped-claims-a-moment',
    replace: [
      [`reads: 'quiescent'`, `reads: 'linearizable'`],
      ['sum = (sum + Atomics.load(words, cellAt(words, cell))) | 0;', '$&'],
    ],
    caughtBy: 'not-linearizable',
  },
  {
    of: 'striped',
    name: 'striped-one-cell-short',
    replace: [['CELLS + cellsFor(threads) * RESERVED_WORDS', 'CELLS + (cellsFor(threads) - 1) * LINE_WORDS']],
    caughtBy: 'out-of-range',
  },
] satisfies readonly SeededBug[];
