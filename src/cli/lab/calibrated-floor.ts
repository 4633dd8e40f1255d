/**
 * The noise floor for a lab's verdicts: the one that `npm run calibrate` stored for this machine, if it is still valid.
 */

import { wrapWidth } from '../../io/text-width.ts';
import { type FloorUser, type Identity, usableFloor } from '../../lab/calibration/store.ts';
import type { LabResult } from '../../results/format/schema.ts';
import { REPORTS } from '../terminal/caller-folder.ts';
import type { Output } from '../terminal/output.ts';

/**
 * Searches the results folder, then reports/. If a calibration exists but is not valid, prints the reason.
 *
 * @param run - the run's `--pin` and settings.
 * @param folder - the folder for the results of all labs.
 */
export function calibratedFloor(
  output: Pick<Output, 'line' | 'columns'>,
  machine: Identity,
  run: FloorUser,
  folder: string,
): LabResult['noiseFloor'] {
  const { floor, refused } = usableFloor([folder, REPORTS], machine, run);
  if (refused !== null) for (const line of [...wrapWidth(refused, output.columns), '']) output.line(line);
  return floor;
}
