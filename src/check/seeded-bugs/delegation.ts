import type { Replacement, SeededBug } from '../seeded-bug.ts';

/** For a nap between two steps, so that other threads come between them. */
const NAPS: Replacement = ['import type {', "import { parkFor } from '../atomics/wait.ts';\nimport type {"];

export default [
  {
    of: 'inside-ticket',
    name: 'adds-one',
    replace: [
      ['import { COUNT,', 'import { ADD, COUNT,'],
      ['run(words, OBJECT, operation, argument)', 'run(words, OBJECT, operation, operation === ADD ? 1 : argument)'],
    ],
    caughtBy: 'not-linearizable',
  },
  {
    of: 'ffwd',
    name: 'answers-early',
    replace: [
      NAPS,
      [
        '  let left = answered;',
        `  Atomics.store(words, group + TOGGLES, toggles);
  parkFor(words, NAP, 0, 1);
$&`,
      ],
    ],
    caughtBy: 'not-linearizable',
  },
  {
    of: 'flat-combining',
    name: 'combines-without-lock',
    replace: [
      NAPS,
      ['if (Atomics.load(words, LOCK) !== FREE) return false;', ''],
      ['if (Atomics.compareExchange(words, LOCK, FREE, HELD) !== FREE) return false;', ''],
      [
        '  words[record + VALUE] = run(',
        `  parkFor(words, NAP, 0, 1);
$&`,
      ],
    ],
    caughtBy: 'race',
  },
  {
    of: 'flat-combining',
    name: 'flat-combining-one-record-short',
    replace: [['RECORDS + threads * LINE_WORDS', 'RECORDS + (threads - 1) * LINE_WORDS']],
    caughtBy: 'out-of-range',
  },
  {
    of: 'inside-futex',
    name: 'youngest-first',
    replace: [
      ['import { COUNT,', '$& DEQUEUE, ENQUEUE, POP, PUSH,'],
      [
        '  const result = run(words, OBJECT, operation, argument);',
        `  const other: i32 = operation === ENQUEUE ? PUSH : operation === DEQUEUE ? POP : operation;
  const result = run(words, OBJECT, other, argument);`,
      ],
    ],
    caughtBy: 'not-linearizable',
  },
] satisfies readonly SeededBug[];
