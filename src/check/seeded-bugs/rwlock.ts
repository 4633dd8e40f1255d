import type { SeededBug } from '../seeded-bug.ts';

export default [
  {
    of: 'rw-distributed',
    name: 'rw-distributed-checks-first',
    replace: [
      ['  Atomics.store(words, mine, INSIDE);', ''],
      [
        'if (writer === NO_WRITER) return 0;',
        `if (writer === NO_WRITER) {
    Atomics.store(words, mine, INSIDE);
    return 0;
  }`,
      ],
    ],
    caughtBy: 'race',
  },
  {
    of: 'rw-distributed',
    name: 'rw-distributed-one-line-short',
    replace: [['sizeWords: lockWords', 'sizeWords: (threads) => lockWords(threads - 1)']],
    caughtBy: 'out-of-range',
  },
  {
    of: 'rw-phase-fair',
    name: 'rw-phase-fair-gives-up',
    replace: [
      [
        'while ((Atomics.load(words, RIN) & WRITER_BITS) === writer) paused = relax(words, NAP, paused, STAY_CLOSE);',
        `for (let i: i32 = 0; i < 2 && (Atomics.load(words, RIN) & WRITER_BITS) === writer; i++)
    paused = relax(words, NAP, paused, STAY_CLOSE);`,
      ],
    ],
    caughtBy: 'race',
  },
  {
    of: 'rw-ticket',
    name: 'rw-ticket-tries-beside-readers',
    replace: [
      ['const gone = Atomics.load(words, GONE);', 'const gone = Atomics.load(words, CAME);'],
      ['confirm(words, gone, WRITER, EVERYBODY)', 'true'],
    ],
    caughtBy: 'race',
  },
  {
    of: 'rw-ticket',
    name: 'rw-ticket-tries-beside-a-writer',
    replace: [
      ['while (((Atomics.load(words, GONE) ^ came) & WRITERS) === 0) {', 'while (true) {'],
      ['confirm(words, came, READER, WRITERS)', 'true'],
    ],
    caughtBy: 'race',
  },
  // When the readers’ half overflows, it adds a writer.
  {
    of: 'rw-ticket',
    name: 'rw-ticket-carries-over',
    replace: [
      ['const WRITER: i32 = 1;', 'const WRITER: i32 = 65536;'],
      ['const READER: i32 = 0x10000;', 'const READER: i32 = 1;'],
      ['const WRITERS: i32 = 0xffff;', 'const WRITERS: i32 = ~0xffff;'],
    ],
    caughtBy: 'livelock',
  },
  {
    of: 'rw-ticket',
    name: 'rw-ticket-claims-phases',
    replace: [[`prefers: 'arrival'`, `prefers: 'phases'`]],
    caughtBy: 'were admitted as',
  },
  {
    of: 'rw-ticket',
    name: 'rw-ticket-reads-alone',
    replace: [
      [
        'const writers = Atomics.add(words, CAME, READER) & WRITERS;',
        'const writers = Atomics.add(words, CAME, READER);',
      ],
      ['(Atomics.load(words, GONE) & WRITERS) !== writers', 'Atomics.load(words, GONE) !== writers'],
    ],
    caughtBy: 'livelock',
  },
] satisfies readonly SeededBug[];
