import type { Bound } from '../../src/lab/conclude/bounds.ts';
import type { ChoiceAsked, Prediction, Predictions } from '../../src/lab/conclude/predictions.ts';
import { noneForbidden, reorderedShare, someReordered } from './figures.ts';

/** A question of logic: no run is needed to decide it. */
function missing(outcome: string, all: readonly string[]): ChoiceAsked {
  const none = { estimate: 0, low: 0, high: 0 };
  const among = all.map((one): [string, Bound] => [one, one === outcome ? { below: 1 } : { above: 0 }]);
  return {
    asks: 'choice',
    of: () => [{ cells: [], label: 'interleavings that produce it', quantity: 'interleavings', unit: '', ...none }],
    among: Object.fromEntries(among),
  };
}

const isShape =
  (name: string) =>
  ({ shape }: Readonly<Record<string, string | number>>) =>
    shape === name;

const howOften = (shape: string): Prediction => ({
  asks: 'choice',
  of: reorderedShare('plain', isShape(shape)),
  notModelled: 'memory reordering',
  among: {
    never: { below: 1e-7 },
    'once in a million': { above: 1e-7, below: 1e-4 },
    'once in a thousand, up to 1 %': { above: 1e-4, below: 0.01 },
    'more than one of a hundred': { above: 0.01 },
  },
});

export default {
  1: [missing('0,0', ['0,0', '0,1', '1,0', '1,1'])],
  2: [howOften('SB')],
  3: [howOften('MP')],
  4: [
    { part: 'x that is read, y in the end', ...missing('0,2', ['0,1', '0,2', '1,1', '1,2']) },
    {
      part: 'without atomics',
      asks: 'choice',
      of: someReordered('plain', isShape('R')),
      notModelled: 'memory reordering',
      among: { yes: { above: 0 }, no: { below: 1 } },
    },
  ],
  5: [
    {
      asks: 'choice',
      of: noneForbidden('flag'),
      notModelled: 'memory reordering',
      among: { yes: { above: 0 }, no: { below: 1 } },
    },
  ],
} satisfies Predictions;
