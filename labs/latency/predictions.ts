import type { Findings } from '../../src/lab/conclude/findings.ts';
import { eachOf, type Predictions } from '../../src/lab/conclude/predictions.ts';
import { COST } from '../../src/lab/conclude/quantities.ts';
import { named } from '../../src/lab/subject-predicates.ts';
import type { Figure } from '../../src/results/format/schema.ts';
import { distances, lacksDistances } from './pairs.ts';

const HANDOFF = { section: 'methods', backend: 'wasm' } as const;

export default {
  1: [{ asks: 'factor', of: { rows: HANDOFF, than: { section: 'own', subjects: named('add') }, quantity: COST } }],
  2: [
    {
      asks: 'factor',
      within: 10,
      // A round trip is two turns.
      times: 0.5,
      of: {
        rows: { section: 'asleep', backend: 'wasm' },
        than: { section: HANDOFF.section, subjects: () => true },
        quantity: COST,
      },
    },
  ],
  3: [{ asks: 'ranking', among: eachOf(['cas-one-line', 'store-one-line', 'store-two-lines'], HANDOFF) }],
  4: [
    { part: 'nearest pair', asks: 'text' },
    { part: 'factor', asks: 'factor', lacks: lacksDistances, of: farthestOverNearest },
  ],
} satisfies Predictions;

function farthestOverNearest(found: Findings): Figure[] {
  const figures = distances(found).toSorted((a, b) => a.estimate - b.estimate);
  const [near, far] = [figures[0], figures[figures.length - 1]];
  return near === far ? [] : [{ ...far, unit: 'x', ...over(far, near) }];
}

function over(far: Figure, near: Figure): Pick<Figure, 'estimate' | 'low' | 'high'> {
  const estimate = far.estimate / near.estimate;
  return { estimate, low: estimate, high: estimate };
}
