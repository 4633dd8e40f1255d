import { runsByDistance } from '../../scripts/sync/gallery-runs.ts';
import { Findings } from '../../src/lab/conclude/findings.ts';
import { subjects } from './invented-runs.ts';

/** Returns every default run of a lab on the gallery's real machines, once for each distance that its CPUs had. */
export function galleryFindings(lab: string): Findings[] {
  return runsByDistance(lab).map(({ record }) => new Findings(record, subjects));
}
