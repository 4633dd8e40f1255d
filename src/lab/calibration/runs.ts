/** Calibrations of several runs: what identical code differs by from one process to another. */
import type { Cell } from '../../results/format/schema.ts';
import { nsPerOp, trialValue } from '../../results/values/value.ts';
import { compareRuns, type Run } from '../../stats/compare-runs.ts';
import { median } from '../../stats/median.ts';
import { noiseFloorOf } from '../../stats/noise-floor.ts';
import { createRandom } from '../../stats/random.ts';
import { CalibrationFailed } from './calibration.ts';

/** The cells of all runs as if one had measured them: cells are compared within a block, so also within a run. */
export function mergeBlocks(runs: readonly (readonly Cell[])[]): Cell[] {
  const blocks = Math.max(0, ...runs.flat().flatMap(({ trials }) => trials.map(({ block }) => block + 1)));
  const cells = Map.groupBy(
    runs.flatMap((cells, run) => cells.map((cell) => ({ cell, run }))),
    ({ cell }) => cell.id,
  );
  return [...cells.values()].map((same) => ({
    ...(same.find(({ cell }) => cell.error !== undefined || !cell.checks.invariantsHeld) ?? same[0]).cell,
    trials: same.flatMap(({ cell, run }) =>
      cell.trials.map((trial) => ({
        ...trial,
        block: run * blocks + trial.block,
        ...(trial.visit !== undefined && { visit: run * blocks + trial.visit }),
      })),
    ),
  }));
}

/** Draws of each cell. */
const DRAWS = 20;

/**
 * The noise floor between runs, as a share: of each cell, half of the runs are compared with the other half, as files are,
 * within the phase of the machine that they have in common. Which runs are in which half is drawn many times.
 *
 * @throws CalibrationFailed if a cell has no two runs to compare.
 */
export function floorBetweenRuns(runs: readonly (readonly Cell[])[], seed: number): number {
  const random = createRandom(seed);
  const cells = Map.groupBy(runs.flat(), ({ id }) => id);
  const ratios = [...cells].map(([id, same]) => {
    if (same.length < 2)
      throw new CalibrationFailed(`No noise floor: ${id} was not measured in two runs. Run it again.`);
    const half = Math.floor(same.length / 2);
    const sides = same.map(blocksOf);
    return Array.from({ length: DRAWS }, () => {
      const drawn = random.shuffled(sides);
      return compareRuns(drawn.slice(0, half), drawn.slice(half, 2 * half)).estimate;
    });
  });
  return noiseFloorOf(ratios, seed);
}

function blocksOf(cell: Cell): Run {
  return [...Map.groupBy(cell.trials, ({ block }) => block).values()].map((trials) => {
    const controls = trials.flatMap(({ controlNs }) => controlNs ?? []);
    return {
      values: trials.map((trial) => nsPerOp(cell, trialValue(cell, trial))),
      control: controls.length === 0 ? null : median(controls),
    };
  });
}
