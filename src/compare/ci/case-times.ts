import { virtualRoundTrips } from '../../results/text/distance-text.ts';
import { exclusionIn } from '../shared/cases/cases.ts';
import { distinctCells, type Occurrence } from '../shared/cases/match-cells.ts';
import { costsOf, type Sample } from '../shared/cases/samples.ts';
import type { Side } from '../shared/runs/read-sides.ts';

/** A case, as its first run has it, and its nanoseconds per operation over all runs. */
export interface CaseTime extends Occurrence, Pick<Sample, 'figure' | 'failure'> {
  readonly runs: number;
  /** On a virtual machine: the core-to-core round trips at which its runs report. */
  readonly roundTripsNs: readonly number[];
  /** Why the time is in no mean. */
  readonly excluded: string | undefined;
}

/** The times that `compare` shows for these runs. Cases that count outcomes have none. */
export function caseTimes(side: Side): CaseTime[] {
  return distinctCells(side)
    .filter(([{ cell }]) => cell.outcomes === undefined)
    .map((occurrences) => {
      const { figure, failure, runs } = costsOf(occurrences);
      const roundTripsNs = virtualRoundTrips(occurrences.map(({ record }) => record));
      const excluded = exclusionIn(occurrences)?.word;
      return { ...occurrences[0], figure, failure, runs: runs.length, roundTripsNs, excluded };
    });
}
