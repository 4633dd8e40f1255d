import type { Rows } from '../../src/lab/conclude/findings.ts';
import { eachOf, lacksCurve, type Predictions } from '../../src/lab/conclude/predictions.ts';
import { COST } from '../../src/lab/conclude/quantities.ts';
import { named } from '../../src/lab/subject-predicates.ts';
import { LOST_SHARE } from './lost-share.ts';

const two = (section: string, name: string): Rows => ({ section, subjects: named(name), threads: 2, backend: 'wasm' });

export default {
  1: [{ asks: 'of 100', of: { rows: two('adding', 'fetch-add'), than: { threads: 1 } } }],
  2: [{ asks: 'of 100', within: 1.25, of: { rows: two('adding', 'striped'), than: { threads: 1 } } }],
  3: [
    {
      asks: 'of 100',
      of: { rows: two('lost-updates', 'plain'), quantity: LOST_SHARE },
      notModelled: 'racing plain stores',
    },
  ],
  4: [
    {
      asks: 'ranking',
      among: eachOf(['fetch-add', 'cas-loop', 'cas-backoff', 'locked'], {
        section: 'one-word',
        threads: 2,
        backend: 'wasm',
      }),
    },
  ],
  5: [
    { asks: 'factor', of: { rows: two('reading', 'striped'), than: { subjects: named('fetch-add') }, quantity: COST } },
  ],
  6: [
    { asks: 'factor', within: 1.5, of: { rows: two('think-time', 'striped'), than: { subjects: named('fetch-add') } } },
  ],
  7: ['fetch-add', 'striped'].map((part) => ({
    part,
    asks: 'change',
    lacks: lacksCurve,
    of: { rows: { section: 'adding', subjects: named(part), threads: 'one-per-cpu' }, than: { threads: 1 } },
  })),
} satisfies Predictions;
