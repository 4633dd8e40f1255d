/** Stores and prints the result of a calibration. */
import type { CalibrationPlan } from '../../lab/calibration/plan.ts';
import { type Calibrated, calibrationResult } from '../../lab/calibration/result.ts';
import { storeCalibration } from '../../lab/calibration/store.ts';
import type { MachineWarning } from '../../machine/types.ts';
import { toCaller } from '../terminal/caller-folder.ts';
import { EXIT } from '../terminal/failure.ts';
import type { Output } from '../terminal/output.ts';
import { printNoise } from './print.ts';

/**
 * A floor that is too high is not stored. One that cannot be stored is printed all the same.
 *
 * @throws CalibrationFailed if the pairs cannot be compared; WriteFailed.
 */
export function finishCalibration(
  output: Pick<Output, 'line' | 'columns' | 'colour' | 'event'>,
  calibration: CalibrationPlan,
  { warnings, ...calibrated }: Calibrated & { readonly warnings: readonly MachineWarning[] },
  folder: string,
): number {
  const { content, noise, betweenRuns, leftOut, isUsable } = calibrationResult(calibration, calibrated);
  let path: string | null = null;
  try {
    if (isUsable) path = storeCalibration(folder, content);
  } finally {
    output.event('result', { path, calibration: content });
    printNoise(output, noise, calibration, { betweenRuns, leftOut, warnings, path: path && toCaller(path) });
  }
  return isUsable ? EXIT.done : EXIT.inconclusive;
}
