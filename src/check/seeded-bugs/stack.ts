import type { SeededBug } from '../seeded-bug.ts';

export default [
  {
    of: 'stack-futex',
    name: 'stack-futex-one-too-many',
    replace: [['count < words[CAPACITY]', 'count <= words[CAPACITY]']],
    caughtBy: 'out-of-range',
  },
  {
    of: 'stack-futex',
    name: 'stack-futex-takes-the-oldest',
    replace: [
      [
        '    into[at] = words[SLOTS + count - 1];',
        `    into[at] = words[SLOTS];
    words[SLOTS] = words[SLOTS + count - 1];`,
      ],
    ],
    caughtBy: 'not-linearizable',
  },
  {
    of: 'treiber',
    name: 'treiber-keeps-the-last-slot',
    replace: [
      [
        '  return node === NONE ? REFUSED : failed;',
        `  if (node !== NONE && Atomics.load(words, TOP) === NONE) Atomics.sub(words, POOL + FREE, 1);
$&`,
      ],
    ],
    caughtBy: 'not-linearizable',
  },
  {
    of: 'treiber',
    name: 'treiber-pushes-in-two-steps',
    replace: [
      [
        '  while (!tryLink(words, TOP, node)) failed = (failed + 1) | 0;',
        `  words[node + LINK] = Atomics.load(words, TOP);
  Atomics.store(words, TOP, node);`,
      ],
    ],
    caughtBy: 'not-linearizable',
  },
  {
    of: 'treiber',
    name: 'treiber-pops-unprotected',
    replace: [
      [
        'export function pop(',
        `function unlinkUnprotected(words: Words, into: Words, at: i32): i32 {
  const node = Atomics.load(words, TOP);
  if (node === NONE) return NONE;
  if (Atomics.compareExchange(words, TOP, node, words[node + LINK]) !== node) return LOST;
  into[at] = words[node + PAYLOAD];
  Atomics.sub(words, node + REFS, 1);
  Atomics.add(words, POOL + FREE, 1);
  return node;
}

$&`,
      ],
      ['let node = tryUnlink(words, TOP, POOL, into, at);', 'let node = unlinkUnprotected(words, into, at);'],
    ],
    caughtBy: 'race',
  },
] satisfies readonly SeededBug[];
