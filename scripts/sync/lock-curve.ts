/** The lock lab's curve on a simulated machine, for lesson 2. */
import { readLabRun } from '../../src/cli/lab/gallery.ts';
import { tableCurves } from '../../src/report/page/table-curves.ts';
import { curvePicture } from './curve-picture.ts';

const WIDTH_PX = 840;

/** Returns an SVG file. */
export async function lockCurvePicture(): Promise<string> {
  const record = await readLabRun('locks', 'simulated');
  const curves = tableCurves(record, 0);
  if (curves === null) throw new Error('The gallery’s simulated run of the lab locks does not open with a curve.');
  const title = 'Locks in a tight loop: acquisitions per second, for all threads together';
  const notes = [
    'In parentheses is the share of acquisitions in which the lock changes hands.',
    `${record.machine.cpu.model}. Both axes are logarithmic.`,
  ];
  return curvePicture({ ...curves, title, notes }, WIDTH_PX);
}
