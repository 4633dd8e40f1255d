/** Turns a calibration's runs into the noise floor, its file, the terminal output and the exit code. */
import { CalibrationFailed, comparablePairs, type MeasuredPair, noiseOf } from '../../lab/calibration/calibration.ts';
import type { CalibrationPlan } from '../../lab/calibration/plan.ts';
import { floorBetweenRuns, mergeBlocks } from '../../lab/calibration/runs.ts';
import { type Calibration, storeCalibration } from '../../lab/calibration/store.ts';
import type { MachineWarning } from '../../machine/types.ts';
import type { Cell } from '../../results/format/schema.ts';
import { MOST_FLOOR } from '../../stats/noise-floor.ts';
import { toCaller } from '../terminal/caller-folder.ts';
import { EXIT } from '../terminal/failure.ts';
import type { Output } from '../terminal/output.ts';
import { printNoise } from './print.ts';

/** The data of a calibration before its pairs are compared. */
export interface Calibrated extends Pick<Calibration, 'at' | 'command' | 'machine' | 'pin'> {
  /** Of each run. */
  readonly cells: readonly (readonly Cell[])[];
  readonly seed: number;
  readonly warnings: readonly MachineWarning[];
}

/**
 * A floor that is too high is not stored. One that cannot be stored is printed all the same.
 *
 * @throws CalibrationFailed if the pairs cannot be compared; WriteFailed.
 */
export function finishCalibration(
  output: Pick<Output, 'line' | 'columns' | 'colour' | 'event'>,
  calibration: CalibrationPlan,
  { cells, seed, warnings, ...about }: Calibrated,
  folder: string,
): number {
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
  const isUsable = noise.ratio <= MOST_FLOOR;
  let path: string | null = null;
  try {
    if (isUsable) path = storeCalibration(folder, content);
  } finally {
    output.event('result', { path, calibration: content });
    printNoise(output, noise, calibration, { betweenRuns, leftOut, warnings, path: path && toCaller(path) });
  }
  return isUsable ? EXIT.done : EXIT.inconclusive;
}

function measuredPairs({ pairs }: CalibrationPlan, measured: readonly Cell[]): MeasuredPair[] {
  const cells = new Map(measured.map((cell) => [cell.id, cell]));
  return pairs.map(([cell, again]): MeasuredPair => {
    const [one, other] = [cells.get(cell.id), cells.get(again.id)];
    if (!one || !other) throw new CalibrationFailed(`No noise floor: ${cell.id} was not measured. Run it again.`);
    return [one, other];
  });
}
