import { eachOf, type RetiredQuestion } from '../../src/lab/conclude/predictions.ts';

const THREE = ['spsc-lamport', 'spsc-cached', 'spsc-adaptive'];

export default [
  {
    number: 1,
    text: "Three rings, one item per call. spsc-cached is spsc-lamport with its two indices on separate cache lines, and with a cached copy of the other side's index; spsc-adaptive also publishes several items at once while its consumer is busy. Rank the three by cost per item.",
    predictions: [{ asks: 'ranking', among: eachOf(THREE, { section: 'one-at-a-time', backend: 'js' }) }],
  },
] satisfies RetiredQuestion[];
