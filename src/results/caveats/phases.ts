import { median } from '../../stats/median.ts';
import type { LabResult, Trial } from '../format/schema.ts';
import { isPlausibleNs } from '../values/trial-score.ts';

/** Trials on each side that count: a single round trip may have been interrupted, and a phase lasts for seconds. */
const NEIGHBOURS = 4;

/** Round trips within this factor of each other belong to one phase. */
export const ONE_PHASE = 1.5;

/** How long a round trip between two CPUs took around each trial of a run, in nanoseconds. Older files do not have it. */
export function roundTripsOf(record: LabResult): ReadonlyMap<Trial, number> {
  const known = remembered.get(record);
  if (known) return known;
  const trials = record.cells
    .flatMap((cell) => cell.trials.filter(({ controlNs }) => isPlausibleNs(controlNs ?? 0)))
    .sort((a, b) => Number(a.startNs) - Number(b.startNs));
  const around = (at: number) => trials.slice(Math.max(0, at - NEIGHBOURS), at + NEIGHBOURS + 1);
  const roundTrips = new Map(
    trials.map((trial, at) => [trial, median(around(at).flatMap(({ controlNs }) => controlNs ?? []))]),
  );
  remembered.set(record, roundTrips);
  return roundTrips;
}

/** Returns whether the run recorded its round trips, and they stayed in one phase. */
export function hasSteadyControl(record: LabResult): boolean {
  const ascending = [...roundTripsOf(record).values()].sort((a, b) => a - b);
  return ascending.length > 0 && ascending[ascending.length - 1] <= ONE_PHASE * ascending[0];
}

/** Finished records do not change. */
const remembered = new WeakMap<LabResult, ReadonlyMap<Trial, number>>();
