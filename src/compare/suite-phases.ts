/** Finds the labs of a suite during which its control, the core-to-core round trip, was unlike that of its other labs. */

import { listed } from '../io/counted.ts';
import { shortDuration } from '../io/quantity.ts';
import type { LabResult } from '../results/format/schema.ts';
import { similarCost } from '../results/values/basic-costs.ts';
import { distinctRoundTrips, reportedRoundTripNs } from '../results/values/distances.ts';
import { isSameDistance } from '../stats/distances.ts';
import type { Occurrence } from './cases.ts';
import type { Side } from './read-sides.ts';
import type { ComparedSide } from './schema.ts';
import { workOf } from './workloads.ts';

export interface PhaseShift {
  readonly record: LabResult;
  readonly roundTripNs: number;
  /** The round trip of most labs of the suite. */
  readonly usualNs: number;
}

export function phaseShifts(sides: readonly Side[]): PhaseShift[] {
  // The runs of a suite share a file.
  const suites = sides.flatMap(({ runs }) => [...Map.groupBy(runs, ({ path }) => path).values()]);
  return suites.flatMap((runs) => shiftsInSuite(runs.map(({ record }) => record)));
}

function shiftsInSuite(records: readonly LabResult[]): PhaseShift[] {
  const threaded = records.filter(({ cells }) => cells.some(({ threads }) => threads > 1));
  const [usualNs] = distinctRoundTrips(threaded, reportedRoundTripNs);
  return threaded.flatMap((record) => {
    const roundTripNs = reportedRoundTripNs(record);
    return roundTripNs === undefined || isSameDistance(roundTripNs, usualNs) ? [] : { record, roundTripNs, usualNs };
  });
}

/** Whether a shift affects at least half of a side's runs of a case. Fewer widen its confidence interval instead. */
export function isInOtherPhase(runs: readonly Occurrence[], shifts: readonly PhaseShift[]): boolean {
  const shifted = runs.filter((run) => shifts.some(({ record }) => record === run.record));
  return 2 * shifted.length >= runs.length && shifted.some(dependsOnTransfers);
}

function dependsOnTransfers(run: Occurrence): boolean {
  const { threads, isIndependent } = workOf(run);
  return similarCost(run.cell, run.record)?.dependsOnTransfers ?? (threads > 1 && !isIndependent);
}

/** Returns a warning for each suite with a shift. @param sides - the compared runs of each. */
export function phaseWarnings(
  sides: readonly (readonly LabResult[])[],
  described: readonly ComparedSide[],
  shifts: readonly PhaseShift[],
): string[] {
  return sides.flatMap((runs, side) => {
    const remedy = described[side].isReference ? '' : ', so record the suite again';
    const own = shifts.filter(({ record }) => runs.includes(record));
    return [...Map.groupBy(own, ({ usualNs }) => usualNs)].map(([usualNs, labs]) => {
      const readings = labs.map(
        ({ record, roundTripNs }) => `${shortDuration(roundTripNs)} during the ${record.lab.name} lab`,
      );
      return `${described[side].title}: the core-to-core round trip took ${listed(readings)}, but about ${shortDuration(usualNs)} otherwise. Times that depend on it may not repeat${remedy}.`;
    });
  });
}
