/** The full runs of a lab on the gallery's real machines. */
import { hasOwnRun, referenceNames, referenceSide } from '../../src/compare/shared/runs/reference-runs.ts';
import type { LabResult } from '../../src/results/format/schema.ts';
import { atDistance, atOneDistance, roundTripsOf } from '../../src/results/values/trials-at-distance.ts';

export interface GalleryRun {
  readonly machine: string;
  /** The core-to-core round trip, if the run has measured it. */
  readonly roundTripNs: number | undefined;
  readonly record: LabResult;
}

/** Returns every run once for each distance that its CPUs had. */
export function runsByDistance(lab: string): GalleryRun[] {
  const machines = referenceNames().filter((name) => !name.endsWith('.simulated') && hasOwnRun(name, lab));
  return machines.flatMap((machine) =>
    (referenceSide(machine, new Set([lab]), new Set())?.runs ?? []).flatMap(({ record }): GalleryRun[] => {
      const roundTripsNs = roundTripsOf(record);
      if (roundTripsNs.length < 2) return [{ machine, roundTripNs: roundTripsNs[0], record: atOneDistance(record) }];
      return roundTripsNs.map((roundTripNs) => ({ machine, roundTripNs, record: atDistance(record, roundTripNs) }));
    }),
  );
}
