import type { SeededBug } from '../seeded-bug.ts';

export default [
  {
    of: 'anderson',
    name: 'anderson-one-line-short',
    replace: [['placeOf(slotsFor(threads) - 1, threads)', 'placeOf(slotsFor(threads) - 1, threads - 1)']],
    caughtBy: 'out-of-range',
  },
  // The successor may not have seen PASSED yet.
  {
    of: 'clh',
    name: 'clh-keeps-its-node',
    replace: [
      ['words[own + MINE] = predecessor;', 'words[own + MINE] = node;'],
      [
        '  let paused: i32 = 0;',
        `  if (predecessor === node) return 0;
$&`,
      ],
    ],
    caughtBy: 'race',
  },
  // Excludes only the threads of one node.
  {
    of: 'c-tkt-tkt',
    name: 'c-tkt-tkt-locks-its-node',
    replace: [['if (words[home + PASSED] === 0) drawAndWait(words, NEXT, SERVING);', '']],
    caughtBy: 'race',
  },
  // Other threads may be asleep.
  {
    of: 'futex',
    name: 'futex-forgets-sleepers',
    replace: [
      [
        'return failed < 0 ? -1 : (failed + 1) | 0;',
        `if (failed >= 0) Atomics.store(words, STATE, HELD);
  $&`,
      ],
    ],
    caughtBy: 'too-many-steps',
  },
  {
    of: 'futex',
    name: 'futex-gives-up-early',
    replace: [['waitAndLock(words, self, timeoutUs) >= 0', 'waitAndLock(words, self, (timeoutUs / 10) | 0) >= 0']],
    caughtBy: 'gave up after',
  },
  // Another thread may still be asleep.
  {
    of: 'futex',
    name: 'futex-tidies-up',
    replace: [
      [
        'return failed < 0 ? -1 : (failed + 1) | 0;',
        `if (failed < 0) Atomics.compareExchange(words, STATE, CONTENDED, HELD);
  $&`,
      ],
    ],
    caughtBy: 'too-many-steps',
  },
  // The mark that it removes is also the holder’s.
  {
    of: 'futex',
    name: 'futex-frees-on-timeout',
    replace: [
      [
        'return failed < 0 ? -1 : (failed + 1) | 0;',
        `if (failed < 0) Atomics.store(words, STATE, FREE);
  $&`,
      ],
    ],
    caughtBy: 'too-many-steps',
  },
  {
    of: 'futex',
    name: 'futex-never-wakes',
    replace: [['if (state === CONTENDED) wake(words, STATE, 1);', '']],
    caughtBy: 'lost-wake-up',
  },
  {
    of: 'mcs',
    name: 'mcs-keeps-the-tail',
    replace: [['Atomics.compareExchange(words, TAIL, node, NONE) === node', 'Atomics.load(words, TAIL) === node']],
    caughtBy: 'race',
  },
  {
    of: 'recoverable',
    name: 'recoverable-hides-the-death',
    replace: [
      ['Atomics.compareExchange(words, STATE, state, DIED)', 'Atomics.compareExchange(words, STATE, state, FREE)'],
    ],
    caughtBy: 'not-linearizable',
  },
  {
    of: 'recoverable',
    name: 'recoverable-lets-them-sleep',
    replace: [
      [
        `      wake(words, STATE, 1);
      return true;`,
        '      return true;',
      ],
    ],
    caughtBy: 'lost-wake-up',
  },
  {
    of: 'tas',
    name: 'tas-claims-an-owner',
    replace: [[`detects: 'free-unlock'`, `detects: 'owner'`]],
    caughtBy: 'not-linearizable',
  },
  {
    of: 'tas',
    name: 'tas-claims-fifo',
    replace: [[`fairness: 'none'`, `fairness: 'fifo'`]],
    caughtBy: 'were admitted as',
  },
  {
    of: 'tas',
    name: 'tas-locks-in-two-steps',
    replace: [
      ['while (!tryLock(words, self)) {', 'while (Atomics.load(words, STATE) !== FREE) {'],
      [
        '  return failed;',
        `  Atomics.store(words, STATE, HELD);
$&`,
      ],
    ],
    caughtBy: 'race',
  },
  {
    of: 'tas',
    name: 'tas-tries-in-two-steps',
    replace: [
      ['while (!tryLock(words, self)) {', 'while (Atomics.exchange(words, STATE, HELD) !== FREE) {'],
      [
        '  return Atomics.exchange(words, STATE, HELD) === FREE;',
        `  if (Atomics.load(words, STATE) !== FREE) return false;
  Atomics.store(words, STATE, HELD);
  return true;`,
      ],
    ],
    caughtBy: 'race',
  },
  {
    of: 'tas',
    name: 'tas-gives-up',
    replace: [['while (!tryLock(words, self)) {', 'while (failed < 2 && !tryLock(words, self)) {']],
    caughtBy: 'race',
  },
  {
    of: 'tas',
    name: 'tas-accepts-any-unlock',
    replace: [
      [
        'return Atomics.exchange(words, STATE, FREE) === HELD;',
        `Atomics.store(words, STATE, FREE);
  return true;`,
      ],
    ],
    caughtBy: 'not-linearizable',
  },
  {
    of: 'ticket',
    name: 'ticket-compares-by-size',
    replace: [['Atomics.load(words, SERVING) !== ticket', 'Atomics.load(words, SERVING) < ticket']],
    caughtBy: 'race',
  },
  {
    of: 'ticket',
    name: 'ticket-draws-in-two-steps',
    replace: [
      [
        'const ticket = Atomics.add(words, NEXT, 1);',
        `const ticket = Atomics.load(words, NEXT);
  Atomics.store(words, NEXT, (ticket + 1) | 0);`,
      ],
    ],
    caughtBy: 'race',
  },
  // No thread will release the lock with this ticket.
  {
    of: 'ticket',
    name: 'ticket-tries-by-drawing',
    replace: [
      [
        'return Atomics.compareExchange(words, NEXT, serving, (serving + 1) | 0) === serving;',
        'return Atomics.add(words, NEXT, 1) === serving;',
      ],
    ],
    caughtBy: 'not-linearizable',
  },
] satisfies readonly SeededBug[];
