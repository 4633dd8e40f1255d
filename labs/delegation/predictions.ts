import type { Rows } from '../../src/lab/conclude/findings.ts';
import { eachOf, type Measured, type Predictions } from '../../src/lab/conclude/predictions.ts';
import { COST } from '../../src/lab/conclude/quantities.ts';
import { named } from '../../src/lab/subject-predicates.ts';

const inside = (insideNs: number): Omit<Rows, 'subjects'> => ({ section: 'section-length', params: { insideNs } });
const serverOverLock = (insideNs: number): Measured => ({
  rows: { ...inside(insideNs), subjects: named('ffwd') },
  than: { subjects: named('inside-ticket') },
  quantity: COST,
});

const FOUR = ['inside-mcs', 'inside-futex', 'flat-combining', 'ffwd'];

export default {
  1: [{ asks: 'ranking', among: eachOf(['inside-ticket', 'flat-combining', 'ffwd'], inside(0)) }],
  2: [{ asks: 'factor', of: serverOverLock(0) }],
  3: [{ asks: 'factor', within: 1.5, of: serverOverLock(1000) }],
  4: [
    { part: 'ranking', asks: 'ranking', among: eachOf(FOUR, { section: 'crowded' }) },
    {
      part: 'first / last',
      asks: 'factor',
      within: 10,
      of: { rows: { section: 'crowded', subjects: named(...FOUR) }, than: { subjects: named(...FOUR), take: 'worst' } },
    },
  ],
} satisfies Predictions;
