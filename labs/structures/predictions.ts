import type { Rows } from '../../src/lab/conclude/findings.ts';
import { eachOf, type Predictions } from '../../src/lab/conclude/predictions.ts';
import { COST } from '../../src/lab/conclude/quantities.ts';
import { named } from '../../src/lab/subject-predicates.ts';

const STACK: Rows = { section: 'stack', threads: 2 };
const STACKS = ['stack-futex', 'treiber', 'elimination'];

const owner = (stealEveryNs: number): Rows => ({
  section: 'deque',
  subjects: named('chase-lev'),
  threads: 2,
  params: { stealEveryNs },
});

export default {
  1: [{ asks: 'of 100', of: { rows: { ...STACK, subjects: named('treiber') }, than: { threads: 1 } } }],
  2: [
    {
      asks: 'change',
      of: { rows: { ...STACK, subjects: named('treiber-backoff') }, than: { subjects: named('treiber') } },
    },
  ],
  3: [{ asks: 'ranking', among: eachOf(['ms-queue', 'mpmc-vyukov', 'mpmc-mutex'], { section: 'queue', threads: 2 }) }],
  4: [
    {
      asks: 'factor',
      of: {
        rows: { section: 'map-mixes', subjects: named('open-addressing'), params: { readPercent: 90, skewPercent: 0 } },
        than: { subjects: named('map-futex') },
      },
    },
  ],
  // Without a thief, its interval stays at the default.
  5: [10_000, 0].map((stealEveryNs) => ({
    part: stealEveryNs === 0 ? 'never stops' : 'every 10 µs',
    asks: 'factor',
    within: 1.5,
    of: { rows: owner(stealEveryNs), than: { threads: 1, params: { stealEveryNs: 1000 } }, quantity: COST },
  })),
  6: [
    {
      asks: 'factor',
      within: 1.5,
      of: {
        rows: { section: 'stack-seldom', subjects: named(...STACKS), params: { thinkNs: 1000 } },
        than: { subjects: named(...STACKS), take: 'worst' },
      },
    },
  ],
} satisfies Predictions;
