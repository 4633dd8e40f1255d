import { hasOwnRun, referenceNames, referenceSide } from '../../src/compare/shared/runs/reference-runs.ts';
import { Findings } from '../../src/lab/conclude/findings.ts';
import { atDistance, atOneDistance, roundTripsOf } from '../../src/results/values/trials-at-distance.ts';
import { subjects } from './invented-runs.ts';

/** Returns every default run of a lab on the gallery's real machines, once for each distance that its CPUs had. */
export function galleryFindings(lab: string): Findings[] {
  const machines = referenceNames().filter((name) => !name.endsWith('.simulated') && hasOwnRun(name, lab));
  const runs = machines.flatMap((name) => referenceSide(name, new Set([lab]), new Set())?.runs ?? []);
  return runs
    .flatMap(({ record }) => {
      const roundTripsNs = roundTripsOf(record);
      return roundTripsNs.length < 2 ? atOneDistance(record) : roundTripsNs.map((ns) => atDistance(record, ns));
    })
    .map((record) => new Findings(record, subjects));
}
