/** Chooses the distance between the CPUs at which runs are compared or merged, and says if they have none in common. */

import { counted, listed } from '../../../io/counted.ts';
import { shortDuration } from '../../../io/quantity.ts';
import type { LabResult } from '../../../results/format/schema.ts';
import { isVirtual, suiteDistanceNotice } from '../../../results/text/distance-text.ts';
import { similarCost } from '../../../results/values/basic-costs.ts';
import {
  atCommonDistance,
  atDistance,
  differInDistance,
  distinctDistances,
  distinctRoundTrips,
  interruptedRoundTripNs,
  isAffectedByDistance,
  labsAtOneDistance,
  reportedRoundTripNs,
  reportedRoundTrips,
} from '../../../results/values/trials-at-distance.ts';
import { isSameDistance } from '../../../stats/distances.ts';
import type { Occurrence } from '../cases/cases.ts';
import { workOf } from '../cases/workloads.ts';
import type { ComparedSide } from '../schema.ts';
import { labKeyAmong } from './lab-label.ts';
import type { Side } from './read-sides.ts';

type Runs = readonly LabResult[];

/** A comparison at a common distance is worth losing up to half of a side's cases. */
const MIN_COMMON_SHARE = 0.5;

/** Merges the runs of each lab at one distance. A series has the distances of its own screen, and a single run keeps its own. */
export function sideAtOneDistance(side: Side): Side {
  const series = [...Map.groupBy(recordsOf(side), ({ seriesId }) => seriesId).values()];
  const selected = series.flatMap(labsAtOneDistance);
  const merged = byLab([selected]).flatMap(([runs]) => atCommonDistance([runs])[0]);
  return withRecords(side, merged);
}

/** Keeps the runs of each machine and lab at one distance, such that the machines' round trips are the closest. */
export function sidesAtClosestDistance(sides: readonly Side[]): Side[] {
  const labs = byLab(sides.map(recordsOf)).map((groups) => {
    const chosen = closestRoundTrips(groups.map(reportedRoundTrips));
    return groups.map((runs, side) => runsAt(runs, chosen[side]));
  });
  return sides.map((side, at) => {
    const kept = labs.flatMap((groups) => groups[at]);
    const { runs = [], runsAtOtherDistance = [] } = Object.groupBy(side.runs, ({ record }) =>
      kept.some((run) => isSameRun(run, record)) ? 'runs' : 'runsAtOtherDistance',
    );
    return withRecords({ ...side, runs, runsAtOtherDistance }, kept);
  });
}

/** Returns one of each machine's round trips, with the smallest spread. Among equals, the earlier ones are taken. */
function closestRoundTrips(machines: readonly (readonly number[])[]): (number | undefined)[] {
  const gap = (a: number, b: number): number => Math.abs(Math.log(a / b));
  const choices = machines
    .flat()
    .map((anchorNs) => machines.map((times) => times.toSorted((a, b) => gap(a, anchorNs) - gap(b, anchorNs)).at(0)));
  const spreadOf = (choice: readonly (number | undefined)[]): number => {
    const times = choice.filter((ns) => ns !== undefined);
    return Math.max(...times) / Math.min(...times);
  };
  return choices.sort((a, b) => spreadOf(a) - spreadOf(b)).at(0) ?? [];
}

/** Returns the runs of one lab that report at this distance. The rest of their series joins them, as on its own screen. */
export function runsAt(runs: Runs, roundTripNs: number | undefined): LabResult[] {
  const isElsewhere = (run: LabResult): boolean => {
    const ownNs = isAffectedByDistance(run) ? reportedRoundTripNs(run) : undefined;
    return ownNs !== undefined && roundTripNs !== undefined && !isSameDistance(ownNs, roundTripNs);
  };
  const series = new Set(runs.filter((run) => !isElsewhere(run)).map(({ seriesId }) => seriesId));
  return runs
    .filter(({ seriesId }) => series.has(seriesId))
    .map((run) => (isElsewhere(run) ? atDistance(run, Number(roundTripNs)) : run));
}

/** Names the machines' round trips if a comparison has chosen them, or if a virtual machine's is unlike another's. */
export function roundTripSentence(sides: readonly Side[], titles: readonly string[]): string[] {
  const runs = sides.map((side) => recordsOf(side).filter(isAffectedByDistance));
  const clauses = runs.flatMap((own, side) => {
    const times = reportedRoundTrips(own).map((ns) => shortDuration(ns));
    return times.length > 0 ? `${times.join(' or ')} on ${titles[side]}` : [];
  });
  if (clauses.length < 2) return [];
  if (sides.some(({ runsAtOtherDistance = [] }) => runsAtOtherDistance.length > 0))
    return [`These are the runs with the closest core-to-core round trips, ${listed(clauses)}.`];
  const differ = runs.flat().some(isVirtual) && byLab(runs).some((groups) => differInDistance(groups.flat()));
  return differ ? [`The core-to-core round trip took ${listed(clauses)}.`] : [];
}

/** Returns a sentence if some runs of a machine are left out for their distance. */
export function leftOutRunsNote(roundTripsNs: readonly number[], title: string): string[] {
  if (roundTripsNs.length === 0) return [];
  const times = listed(distinctDistances(roundTripsNs).map((ns) => shortDuration(ns)));
  const verb = roundTripsNs.length > 1 ? 'are' : 'is';
  return [
    `${title}: ${counted(roundTripsNs.length, 'run')} with a core-to-core round trip of ${times} ${verb} left out, because runs at different distances are not averaged.`,
  ];
}

/** Puts each lab of these sides of one machine at a distance that they share, if there is one. */
export function sidesAtCommonDistance(stored: readonly Side[]): Side[] {
  const sides = stored.map(sideAtOneDistance);
  const labs = byLab(sides.map(recordsOf)).map((groups) => atCommonDistance(groups, MIN_COMMON_SHARE));
  return sides.map((side, at) =>
    withRecords(
      side,
      labs.flatMap((groups) => groups[at]),
    ),
  );
}

/** Returns a sentence if the sides of one machine have labs without a common distance. */
export function distanceDifference(sides: readonly Runs[], titles: readonly string[]): string[] {
  const labs = byLab(sides).filter((groups) => differInDistance(groups.flat()));
  if (labs.length === 0) return [];
  const clauses = labs.map((groups) => {
    const times = groups.flatMap((runs, at) =>
      reportedRoundTrips(runs).map((ns) => `${shortDuration(ns)} in ${titles[at]}`),
    );
    return listed(times) + (byLab(sides).length > 1 ? ` (${groups.flat()[0].lab.name})` : '');
  });
  return [
    `The core-to-core round trip took ${clauses.join(', and ')}. That alone changes the times, even of identical code.`,
  ];
}

/** Returns a sentence if some runs of a machine never had the distance at which their lab is merged. */
export function otherDistanceNotes(runs: Runs, title: string): string[] {
  const others = runs.filter(lacksItsDistance);
  if (others.length === 0) return [];
  const times = listed(distinctRoundTrips(others).map((ns) => shortDuration(ns)));
  const labs = listed([...new Set(others.map(({ lab }) => lab.name))]);
  return [
    `${title}: the distance between the CPUs differed in ${counted(others.length, 'run')} of ${labs}, whose core-to-core round trip took ${times}. The times that depend on it are from the lab’s other runs.`,
  ];
}

function lacksItsDistance({ distance }: LabResult): boolean {
  return distance?.shares.every(({ ns }) => ns !== distance.roundTripNs) ?? false;
}

/** Returns a sentence that names the labs at each distance, if a machine's labs report at several. */
export function labDistanceNotes(runs: Runs, title: string): string[] {
  const notice = differInDistance(runs) ? suiteDistanceNotice(runs) : null;
  return notice === null ? [] : [`${title}: ${notice}`];
}

/** Returns each lab's runs on each side. */
function byLab(sides: readonly Runs[]): Runs[][] {
  const keyOf = labKeyAmong(sides);
  const labs = new Set(sides.flat().map(keyOf));
  return [...labs].map((lab) => sides.map((runs) => runs.filter((run) => keyOf(run) === lab)));
}

export function recordsOf({ runs }: Pick<Side, 'runs'>): LabResult[] {
  return runs.map(({ record }) => record);
}

function withRecords(side: Side, records: Runs): Side {
  const byId = Map.groupBy(records, ({ runId }) => runId);
  const selected = (record: LabResult): LabResult =>
    byId.get(record.runId)?.find((run) => isSameRun(run, record)) ?? record;
  return { ...side, runs: side.runs.map((run) => ({ ...run, record: selected(run.record) })) };
}

function isSameRun(a: LabResult, b: LabResult): boolean {
  return a.runId === b.runId && a.lab.name === b.lab.name;
}

/** A lab whose trials do not allow the distance of its suite, or whose controls were mostly interrupted. */
export interface MovedLab {
  readonly record: LabResult;
  readonly roundTripNs: number;
  /** The round trip of most labs of the suite. */
  readonly usualNs: number;
}

export function findMovedLabs(sides: readonly Side[]): MovedLab[] {
  // The runs of a suite share a file.
  const suites = sides.flatMap(({ runs }) => [...Map.groupBy(runs, ({ path }) => path).values()]);
  return suites.flatMap((runs) => movedLabsInSuite(runs.map(({ record }) => record)));
}

function movedLabsInSuite(records: readonly LabResult[]): MovedLab[] {
  const threaded = records.filter((run) => !lacksItsDistance(run) && run.cells.some(({ threads }) => threads > 1));
  const [usualNs] = distinctRoundTrips(threaded, reportedRoundTripNs);
  return threaded.flatMap((record) => {
    const roundTripNs = interruptedRoundTripNs(record) ?? reportedRoundTripNs(record);
    if (roundTripNs === undefined || usualNs === undefined) return [];
    return isSameDistance(roundTripNs, usualNs) ? [] : { record, roundTripNs, usualNs };
  });
}

/** Whether a move affects at least half of a side's runs of a case. Fewer widen its confidence interval instead. */
export function isInMovedLab(runs: readonly Occurrence[], movedLabs: readonly MovedLab[]): boolean {
  const shifted = runs.filter((run) => movedLabs.some(({ record }) => record === run.record));
  return 2 * shifted.length >= runs.length && shifted.some(dependsOnTransfers);
}

function dependsOnTransfers(run: Occurrence): boolean {
  const { threads, isIndependent } = workOf(run);
  return similarCost(run.cell, run.record)?.dependsOnTransfers ?? (threads > 1 && !isIndependent);
}

/** Returns a warning for each suite with a moved lab. @param sides - the compared runs of each. */
export function movedLabWarnings(
  sides: readonly (readonly LabResult[])[],
  described: readonly ComparedSide[],
  movedLabs: readonly MovedLab[],
): string[] {
  return sides.flatMap((runs, side) => {
    const remedy = described[side].isReference ? '' : ', so record the suite again';
    const own = movedLabs.filter(({ record }) => runs.includes(record));
    return [...Map.groupBy(own, ({ usualNs }) => usualNs)].map(([usualNs, labs]) => {
      const readings = labs.map(
        ({ record, roundTripNs }) => `${shortDuration(roundTripNs)} during the ${record.lab.name} lab`,
      );
      return `${described[side].title}: the core-to-core round trip took ${listed(readings)}, but about ${shortDuration(usualNs)} otherwise. Times that depend on it may not repeat${remedy}.`;
    });
  });
}
