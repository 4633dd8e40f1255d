/** Turns a calibration's runs into the noise floor and the content of its file. */
import type { Cell } from '../../results/format/schema.ts';
import { MOST_FLOOR } from '../../stats/noise-floor.ts';
import { CalibrationFailed, comparablePairs, type MeasuredPair, noiseOf } from './calibration.ts';
import type { CalibrationPlan } from './plan.ts';
import { floorBetweenRuns, mergeBlocks } from './runs.ts';
import type { Calibration } from './store.ts';

/** The data of a calibration before its pairs are compared. */
export interface Calibrated extends Pick<Calibration, 'at' | 'command' | 'machine' | 'pin'> {
  /** Of each run. */
  readonly cells: readonly (readonly Cell[])[];
  readonly seed: number;
}

/** @throws CalibrationFailed if the pairs cannot be compared. */
export function calibrationResult(calibration: CalibrationPlan, { cells, seed, ...about }: Calibrated) {
  const { blocks, trialsPerVisit, trialMs } = calibration.settings;
  const { pairs, leftOut } = comparablePairs(measuredPairs(calibration, mergeBlocks(cells)));
  const noise = noiseOf(pairs, seed);
  const ids = new Set(pairs.flat().map(({ id }) => id));
  const runs = cells.map((run) => run.filter(({ id }) => ids.has(id)));
  const betweenRuns = runs.length > 1 ? floorBetweenRuns(runs, seed) : null;
  const content = {
    ...about,
    blocks,
    trialsPerVisit,
    trialMs,
    ratio: noise.ratio,
    ...(betweenRuns !== null && betweenRuns <= MOST_FLOOR && { runs: cells.length, betweenRuns }),
    classes: [...noise.classes],
    falsePositives: noise.falsePositives,
    pairs: noise.pairs.map(({ cell, ratio }) => ({ cell: cell.id, ratio })),
  };
  return { content, noise, betweenRuns, leftOut, isUsable: noise.ratio <= MOST_FLOOR };
}

function measuredPairs({ pairs }: CalibrationPlan, measured: readonly Cell[]): MeasuredPair[] {
  const cells = new Map(measured.map((cell) => [cell.id, cell]));
  return pairs.map(([cell, again]): MeasuredPair => {
    const [one, other] = [cells.get(cell.id), cells.get(again.id)];
    if (!one || !other) throw new CalibrationFailed(`No noise floor: ${cell.id} was not measured. Run it again.`);
    return [one, other];
  });
}
