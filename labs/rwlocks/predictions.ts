import type { Rows } from '../../src/lab/conclude/findings.ts';
import type { Measured, Predictions } from '../../src/lab/conclude/predictions.ts';
import { shareOf } from '../../src/lab/conclude/quantities.ts';
import { named } from '../../src/lab/subject-predicates.ts';

const overMutex = (name: string): Measured => ({
  rows: { section: 'shares', subjects: named(name), threads: 2, params: { readPercent: 99 } },
  than: { subjects: named('under-futex') },
});

const readers = (insideNs: number): Rows => ({
  section: 'locks',
  subjects: named('rw-ticket'),
  threads: 2,
  params: { readPercent: 100, insideNs },
});

export default {
  1: [{ asks: 'factor', of: overMutex('seqlock') }],
  2: [{ asks: 'factor', of: overMutex('under-rw-ticket') }],
  3: ['seqlock', 'under-rw-ticket'].map((part) => ({
    part,
    asks: 'of 100',
    within: 1.5,
    of: { rows: { section: 'scaling', subjects: named(part), threads: 2 }, than: { threads: 1 } },
  })),
  4: [1000, 0].map((insideNs) => ({
    part: insideNs === 0 ? 'empty section' : 'in the lock for 1 µs',
    asks: 'factor',
    within: 1.5,
    of: { rows: readers(insideNs), than: { params: { readPercent: 0, insideNs } } },
  })),
  5: [
    {
      asks: 'of 100',
      within: 3,
      of: {
        rows: { section: 'reading', subjects: named('uncoordinated'), params: { writeEveryNs: 200 } },
        quantity: shareOf('tornReads', 'torn-reads'),
      },
    },
  ],
} satisfies Predictions;
