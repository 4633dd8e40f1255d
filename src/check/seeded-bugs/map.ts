import type { SeededBug } from '../seeded-bug.ts';

export default [
  // Other keys may be in later slots because of this one.
  {
    of: 'map-futex',
    name: 'map-futex-forgets-the-key',
    replace: [
      [
        'if (isPresent) words[slot + STATE] = ABSENT;',
        `if (isPresent) {
    words[slot + STATE] = ABSENT;
    words[slot + KEY] = UNUSED;
  }`,
      ],
    ],
    caughtBy: 'not-linearizable',
  },
  {
    of: 'open-addressing',
    name: 'open-addressing-compares-by-size',
    replace: [
      [
        '  const value = Atomics.load(words, slot + VALUE);',
        `  if (state < 0) return false;
$&`,
      ],
    ],
    caughtBy: 'not-linearizable',
  },
  {
    of: 'open-addressing',
    name: 'open-addressing-locks-in-two-steps',
    replace: [
      [
        'if ((state & LOCKED) === 0 && Atomics.compareExchange(words, slot + STATE, state, state | LOCKED) === state)',
        `if ((state & LOCKED) === 0) Atomics.store(words, slot + STATE, state | LOCKED);
    if ((state & LOCKED) === 0)`,
      ],
    ],
    caughtBy: 'not-linearizable',
  },
  {
    of: 'open-addressing',
    name: 'open-addressing-one-slot-short',
    replace: [['SLOTS + (capacitySlots << SLOT_SHIFT)', 'SLOTS + ((capacitySlots - 1) << SLOT_SHIFT)']],
    caughtBy: 'Invalid atomic access index',
  },
  {
    of: 'open-addressing',
    name: 'open-addressing-publishes-first',
    replace: [
      ['Atomics.store(words, slot + VALUE, value);', ''],
      [
        'return wasPresent ? 0 : 1;',
        `Atomics.store(words, slot + VALUE, value);
  $&`,
      ],
    ],
    caughtBy: 'not-linearizable',
  },
] satisfies readonly SeededBug[];
