import { expect, test } from 'vitest';
import { compareSides } from '../../src/compare/compare.ts';
import { inUnit } from '../../src/compare/values.ts';
import { runOn, sideOf } from './series.ts';

test.for([
  { winnerNs: 50, winners: ['mcs', 'ticket'] },
  { winnerNs: 98, winners: [] },
])(
  'two machines have different winners only beyond the noise floor: $winnerNs ns against 100',
  ({ winnerNs, winners }) => {
    const sides = ['mcs', 'ticket'].map((winner) => {
      const costNs = (subject: string): number => (subject === winner ? winnerNs : 100);
      return sideOf([runOn({ label: `for ${winner}`, cpus: 4, contended: [4], costNs })]);
    });
    const { conclusions } = compareSides(sides, { reference: null, isSameMachine: false });
    const answers = conclusions.flatMap((conclusion) => conclusion.answers);
    expect(answers.map((answer) => answer?.match(/mcs|ticket/)?.[0])).toEqual(winners);
  },
);

test('the longest time of a confidence interval is its lowest rate', () => {
  const rate = inUnit({ estimate: 20, low: 10, high: 40 }, { unit: 'ops/s', ops: 'items' });
  expect(rate).toEqual({ estimate: 50e6, low: 25e6, high: 100e6 });
});
