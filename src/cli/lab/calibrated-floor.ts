/**
 * The noise floor for a lab's verdicts: the one that `npm run calibrate` stored for this machine, if it is still valid.
 */
import { resolve } from 'node:path';
import { wrapWidth } from '../../io/text-width.ts';
import { type FloorUser, type Identity, usableFloor } from '../../lab/calibration/store.ts';
import type { LabResult } from '../../results/format/schema.ts';
import type { Output } from '../terminal/output.ts';

/** The default folder for results: of the project, to which npm changes, or where an installed package was called. */
export const REPORTS = resolve('reports');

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
