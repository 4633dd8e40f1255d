import type { SeededBug } from '../seeded-bug.ts';

export default [
  {
    of: 'central',
    name: 'central-compares-by-size',
    replace: [
      ['awaitEpisode(words, EPISODE, NAP, (episode + 1) | 0);', 'while (Atomics.load(words, EPISODE) <= episode) {}'],
    ],
    caughtBy: 'livelock',
  },
  {
    of: 'central',
    name: 'central-one-short',
    replace: [['(threads - 1) | 0;', 'threads > 2 ? (threads - 2) | 0 : $&']],
    caughtBy: 'race',
  },
  {
    of: 'central',
    name: 'central-never-resets',
    replace: [
      ['words[ARRIVED] = 0;', ''],
      ['Atomics.add(words, ARRIVED, 1) === words[OTHERS]', 'Atomics.add(words, ARRIVED, 1) >= words[OTHERS]'],
    ],
    caughtBy: 'not-linearizable',
  },
  {
    of: 'dissemination',
    name: 'dissemination-one-row-short',
    replace: [['Math.ceil(Math.log2(threads))', 'Math.floor(Math.log2(threads))']],
    caughtBy: 'out-of-range',
  },
  // The episode may have ended since the thread arrived.
  {
    of: 'parking',
    name: 'parking-reads-late',
    replace: [
      [
        'if (!isSoonOver(words, episode)) sleep(words, episode);',
        'if (!isSoonOver(words, episode)) sleep(words, Atomics.load(words, EPISODE));',
      ],
    ],
    caughtBy: 'deadlock',
  },
  {
    of: 'parking',
    name: 'parking-over-at-once',
    replace: [['return Atomics.load(words, EPISODE) !== episode;', 'return Atomics.load(words, ARRIVED) !== 0;']],
    caughtBy: 'race',
  },
  {
    of: 'parking',
    name: 'parking-wakes-one',
    replace: [['wake(words, EPISODE, EVERYBODY)', 'wake(words, EPISODE, 1)']],
    caughtBy: 'lost-wake-up',
  },
] satisfies readonly SeededBug[];
