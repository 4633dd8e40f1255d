import type { SeededBug } from '../seeded-bug.ts';

export default [
  {
    of: 'chase-lev',
    name: 'chase-lev-compares-by-size',
    replace: [['((Atomics.load(words, BOTTOM) - top) | 0) <= 0', 'Atomics.load(words, BOTTOM) <= top']],
    caughtBy: 'not-linearizable',
  },
  {
    of: 'chase-lev',
    name: 'chase-lev-one-slot-short',
    replace: [['SLOTS + capacitySlots', '$& - 1']],
    caughtBy: 'out-of-range',
  },
  {
    of: 'chase-lev',
    name: 'chase-lev-one-too-many',
    replace: [['((bottom - top) | 0) > mask', '((bottom - top - 1) | 0) > mask']],
    caughtBy: 'not-linearizable',
  },
  {
    of: 'chase-lev',
    name: 'chase-lev-steals-in-two-steps',
    replace: [
      [
        'if (Atomics.compareExchange(words, TOP, top, (top + 1) | 0) !== top) return -1;',
        'Atomics.store(words, TOP, (top + 1) | 0);',
      ],
    ],
    caughtBy: 'not-linearizable',
  },
] satisfies readonly SeededBug[];
