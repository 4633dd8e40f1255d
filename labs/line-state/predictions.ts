import type { Rows } from '../../src/lab/conclude/findings.ts';
import type { Measured, Prediction, Predictions } from '../../src/lab/conclude/predictions.ts';
import { COST } from '../../src/lab/conclude/quantities.ts';
import { named } from '../../src/lab/subject-predicates.ts';
import { numberOf, type State } from './states.ts';

const inState = (section: string, operation: string, state: State): Rows => ({
  section,
  subjects: named(operation),
  params: { state: numberOf(state), chained: 1 },
  backend: 'wasm',
});

const overOwn = (operation: string): Prediction[] =>
  (['shared', 'modified'] as const).map((part) => ({
    part,
    asks: 'factor',
    of: {
      rows: inState('states', operation, part),
      than: { params: { state: numberOf('own'), chained: 1 } },
      quantity: COST,
    },
  }));

const overlapping = (operation: string): Measured => ({
  rows: inState('overlap', operation, 'modified'),
  than: { params: { state: numberOf('modified'), chained: 0 } },
  quantity: COST,
});

export default {
  1: overOwn('load'),
  2: overOwn('add'),
  3: [
    {
      asks: 'factor',
      of: { rows: inState('states', 'add', 'modified'), than: { subjects: named('load') }, quantity: COST },
    },
  ],
  4: ['load', 'add'].map((part) => ({
    part,
    asks: 'factor',
    of: overlapping(part),
    notModelled: 'overlapping cache misses',
  })),
  5: (['own', 'modified'] as const).map((part) => ({
    part,
    asks: 'factor',
    of: { rows: { ...inState('javascript', 'add', part), backend: 'js' }, than: { backend: 'wasm' }, quantity: COST },
  })),
} satisfies Predictions;
