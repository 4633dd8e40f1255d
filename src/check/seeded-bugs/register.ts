import type { SeededBug } from '../seeded-bug.ts';

export default [
  {
    of: 'seqlock',
    name: 'seqlock-copies-two-at-a-time',
    replace: [
      [
        'loadValue(words, VALUE, words[VALUE_WORDS], into, at);',
        'loadValue(words, VALUE, (words[VALUE_WORDS] + 1) & -2, into, at);',
      ],
    ],
    caughtBy: 'out-of-range',
  },
  {
    of: 'seqlock',
    name: 'seqlock-checks-once',
    replace: [
      [
        'loadValue(words, VALUE, words[VALUE_WORDS], into, at);',
        `const half = words[VALUE_WORDS] >> 1;
  loadValue(words, VALUE, half, into, at);
  loadValue(words, (VALUE + half) | 0, (words[VALUE_WORDS] - half) | 0, into, (at + half) | 0);`,
      ],
      ['return Atomics.load(words, SEQUENCE) === sequence;', 'return true;'],
    ],
    caughtBy: 'not-linearizable',
  },
  {
    of: 'seqlock',
    name: 'seqlock-one-word-short',
    replace: [['=> VALUE + valueWords', '=> VALUE - 1 + valueWords']],
    caughtBy: 'out-of-range',
  },
  {
    of: 'seqlock',
    name: 'seqlock-stops-writing',
    replace: [
      [
        '  let failed: i32 = 0;',
        `  while (Atomics.load(words, SEQUENCE) === 18) relax(words, NAP, 0, STAY_CLOSE);
$&`,
      ],
    ],
    caughtBy: 'livelock',
  },
  // Nine of ten reads return the value of the last one.
  {
    of: 'seqlock',
    name: 'seqlock-with-memory',
    replace: [
      [
        '  let again: i32 = 0;',
        `  const count = words[VALUE_WORDS];
  const kept = (VALUE + Math.imul((self + 1) | 0, (count + 1) | 0)) | 0;
  const uses = words[kept + count];
  words[kept + count] = uses === 9 ? 0 : (uses + 1) | 0;
  if (uses !== 0) {
    loadValue(words, kept, count, into, at);
    return 0;
  }
$&`,
      ],
      [
        '  return again;',
        `  loadValue(into, at, count, words, kept);
$&`,
      ],
      ['copies: () => 1', 'copies: (threads) => threads + 1'],
      [
        '(_threads, valueWords) => VALUE + valueWords',
        '(threads, valueWords) => VALUE + (threads + 1) * (valueWords + 1)',
      ],
    ],
    caughtBy: 'not-linearizable',
  },
] satisfies readonly SeededBug[];
