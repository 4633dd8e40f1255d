import type { Rows } from '../../src/lab/conclude/findings.ts';
import type { RetiredQuestion } from '../../src/lab/conclude/predictions.ts';
import { named } from '../../src/lab/subject-predicates.ts';

const THREE = ['adaptive', 'futex', 'ticket'];
const slowestOfThree: Rows = { subjects: named(...THREE), take: 'worst' };

export default [
  {
    number: 5,
    text: 'Take the fastest and the slowest of adaptive, futex and ticket. By what factor do they differ with an empty critical section, and with one of 20 µs?',
    predictions: [
      {
        part: 'nothing inside',
        asks: 'factor',
        of: { rows: { section: 'contended', subjects: named(...THREE), threads: 'one-per-cpu' }, than: slowestOfThree },
      },
      {
        part: '20 µs inside',
        asks: 'factor',
        within: 1.5,
        of: {
          rows: { section: 'section-length', subjects: named(...THREE), params: { insideNs: 20_000 } },
          than: slowestOfThree,
        },
      },
    ],
  },
] satisfies RetiredQuestion[];
