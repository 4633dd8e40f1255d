import { expect, test } from 'vitest';
import type { Cell } from '../../src/results/format/schema.ts';
import { caseValue, type Value } from '../../src/results/values/case-value.ts';
import { ratioTo } from '../../src/results/values/compare-cells.ts';
import { atDistance } from '../../src/results/values/trials-at-distance.ts';
import { distancesOf } from '../../src/stats/distances.ts';
import { createRandom } from '../../src/stats/random.ts';
import { sampleCell, sampleRecord } from './sample.ts';

function distances(controls: readonly number[], slices?: number, mayMixSlices?: boolean): number[] {
  const trials = controls.map((controlNs, block) => ({ block, startNs: block, controlNs, slices }));
  const located = distancesOf(trials, mayMixSlices);
  return trials.map((trial) => located.get(trial) ?? 0);
}

test('a whole trial before a move is at no distance, and one with an interrupted control at that of its neighbours', () => {
  expect(distances([60, 9000, 60, 60, 450, 450])).toEqual([60, 60, 60, 0, 450, 450]);
});

test('a sliced trial is at no distance if its control lies between two, or in an old file if it is next to a move', () => {
  expect(distances([60, 60, 255, 450, 450], 13)).toEqual([60, 60, 0, 450, 450]);
  expect(distances([60, 60, 450, 450], 13, true)).toEqual([60, 0, 0, 450]);
});

test.for([
  ['drift', [280, 300, 320, 600, 620]],
  ['scattered interruptions', [300, 300, 300, 800, 950, 1300, 1500, 2000]],
  ['one interruption', [300, 300, 300, 900]],
  ['time slices of another program', [300, 300, 82_000, 82_000, 82_000]],
] as const)('%s is no distance', ([, controls]) => {
  expect(new Set(distances(controls))).toEqual(new Set([300]));
});

const RUNS = 400;
const SEED = 1;
const sample = { ...sampleRecord(), mixesDistances: false };

/** Trials vary by 5 %, and each visit of two blocks by 3 %. With `offset`, the second case is near in later blocks. */
test.for([3, 4, 5].flatMap((blocks) => [0, 1].map((offset) => ({ blocks, offset }))))(
  `intervals from $blocks blocks cover the truth in 90 % of runs (offset $offset, seed ${SEED})`,
  ({ blocks, offset }) => {
    const random = createRandom(SEED);
    const caseOf = (value: number, firstBlock: number): Cell => {
      const isNear = (block: number) => block >= firstBlock && block < firstBlock + blocks;
      const visits = Array.from({ length: 4 }, () => 1 + 0.104 * (random.next() - 0.5));
      const shape = (block: number) => visits[block >> 1] * (isNear(block) ? 1 : 4);
      const cell = sampleCell(
        { scenario: 's', subject: `${value}`, backend: 'js', unit: 'ns', value, noise: 0.05, trials: 8, shape },
        random,
      );
      const trials = cell.trials.map((trial, block) => ({
        ...trial,
        slices: 13,
        visit: block >> 1,
        controlNs: isNear(block) ? 60 : 450,
      }));
      return { ...cell, trials };
    };
    const runs = Array.from(
      { length: RUNS },
      () => atDistance({ ...sample, cells: [caseOf(10, 0), caseOf(20, offset)] }, 60).cells,
    );
    const coverage = (values: readonly (Value | null)[], truth: number) =>
      values.filter((value) => value?.low && value.low <= truth && truth <= value.high!).length / RUNS;
    const ofValues = coverage(
      runs.map(([cell]) => caseValue(cell)),
      10,
    );
    const ofRatios = coverage(
      runs.map(([cell, other]) => ratioTo(cell, other, {})),
      2,
    );
    expect(Math.min(ofValues, ofRatios)).toBeGreaterThanOrEqual(0.9);
  },
);
