import type { Rows } from '../../src/lab/conclude/findings.ts';
import { eachOf, nextOver, type Predictions } from '../../src/lab/conclude/predictions.ts';
import { COST } from '../../src/lab/conclude/quantities.ts';
import { named } from '../../src/lab/subject-predicates.ts';
import { lacksCpuTime, paysFrom } from './cpu-time.ts';

const THREE = ['pause', 'park', 'message-event'];
const WAKE_UP = { section: 'wake-up', backend: 'js' } as const;
const CROWDED = { section: 'crowded', threads: 'oversubscribed', backend: 'js' } as const;

const alwaysWakes = (others: number): Rows => ({
  section: 'interference',
  subjects: named('park-always-wake'),
  params: { others },
  backend: 'js',
});

export default {
  1: [
    { part: 'ranking', asks: 'ranking', among: eachOf(THREE, WAKE_UP) },
    {
      part: 'second / first',
      asks: 'factor',
      within: 5,
      notModelled: 'JavaScript',
      of: nextOver({ ...WAKE_UP, subjects: named(...THREE) }, 0),
    },
  ],
  2: [{ asks: 'factor', of: { rows: alwaysWakes(0), than: { subjects: named('park') }, quantity: COST } }],
  3: [{ asks: 'factor', of: { rows: alwaysWakes(1), than: { params: { others: 0 } }, quantity: COST } }],
  4: [
    {
      asks: 'time',
      within: 3,
      times: 1000, // from µs
      lacks: lacksCpuTime,
      notModelled: 'JavaScript',
      of: (found) =>
        paysFrom(found, 'gap', named('pause'), named('park'))
          .slice(0, 1)
          .map((figure) => ({
            ...figure,
            low: figure.estimate,
            high: figure.estimate,
          })),
    },
  ],
  5: [
    { part: 'sooner', asks: 'fastest', among: eachOf(['pause', 'park'], CROWDED) },
    {
      part: 'factor',
      asks: 'factor',
      within: 5,
      of: nextOver({ ...CROWDED, subjects: named('pause', 'park') }, 0),
      notModelled: 'JavaScript',
    },
  ],
} satisfies Predictions;
