import type { Rows } from '../../src/lab/conclude/findings.ts';
import { LONGEST_WAIT } from '../../src/lab/conclude/longest-wait.ts';
import { lacksCurve, type Predictions } from '../../src/lab/conclude/predictions.ts';
import { COST, FAIRNESS } from '../../src/lab/conclude/quantities.ts';
import { named } from '../../src/lab/subject-predicates.ts';

const contended = (...names: string[]): Rows => ({ section: 'contended', subjects: named(...names), threads: 2 });
const crowded = (...names: string[]): Rows => ({ section: 'crowded', subjects: named(...names) });

export default {
  1: [{ asks: 'factor', of: { rows: contended('ticket'), than: { section: 'uncontended' }, quantity: COST } }],
  2: ['ticket', 'ttas'].map((part) => ({
    part,
    asks: 'number',
    within: 1.1,
    of: { rows: contended(part), quantity: FAIRNESS },
  })),
  3: ['ticket', 'futex'].map((part) => ({
    part,
    asks: 'factor',
    within: 10,
    of: { rows: crowded(part), than: { threads: 'same-cpus' }, quantity: COST },
  })),
  4: [
    {
      asks: 'factor',
      within: 10,
      of: { rows: crowded('mcs-park'), than: { subjects: named('futex') }, quantity: COST },
    },
  ],
  5: ['ticket', 'futex'].map((part) => ({
    part,
    asks: 'time',
    within: 10,
    of: { rows: { section: 'costs', subjects: named(part) }, quantity: LONGEST_WAIT },
  })),
  6: ['ticket', 'mcs'].map((part) => ({
    part,
    asks: 'change',
    lacks: lacksCurve,
    of: { rows: { section: 'threads', subjects: named(part), threads: 'one-per-cpu' }, than: { threads: 2 } },
  })),
} satisfies Predictions;
