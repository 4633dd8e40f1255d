import type { Rows } from '../../src/lab/conclude/findings.ts';
import type { Predictions } from '../../src/lab/conclude/predictions.ts';
import { named } from '../../src/lab/subject-predicates.ts';
import { workPerStep } from './knees.ts';

const single = (section: string): Rows => ({ section, params: { batch: 1 }, backend: 'js' });

export default {
  1: [
    {
      asks: 'factor',
      of: {
        rows: { section: 'publishes', subjects: named('spsc-cached'), params: { batch: 256 }, backend: 'js' },
        than: { params: { batch: 1 } },
      },
    },
  ],
  2: [{ asks: 'time', of: { rows: { ...single('locks'), subjects: named('ticket') } } }],
  3: [
    {
      asks: 'ranking',
      among: {
        publish: single('publishes'),
        'lock acquisition': single('locks'),
        barrier: single('barriers'),
      },
    },
  ],
  4: [{ asks: 'text' }],
  // Of work per barrier, in units of 1 µs.
  5: [{ asks: 'number', within: 3, times: 1e-3, of: (found) => workPerStep(found).slice(-1) }],
} satisfies Predictions;
