/**
 * Selects the trials that runs report: those at one distance between the CPUs (stats/distances.ts). A selection exists
 * only in memory, and can be changed or undone.
 */

import {
  distancesOf,
  hasEnoughBlocks,
  isCovered,
  isSameDistance,
  MAX_ROUND_TRIP_NS,
  mainDistance,
} from '../../stats/distances.ts';
import { median } from '../../stats/median.ts';
import { sum } from '../../stats/sum.ts';
import type { AnyRun, Cell, LabResult, RunFields, Selection, StoredRun, Trial } from '../format/schema.ts';
import { isSeries } from '../format/series-trial.ts';
import { usableCpus } from './usable-cpus.ts';
import { failureOf } from './value.ts';

type Runs = readonly AnyRun[];

/** Returns the run at the distance that covers most of its cases, unless one is selected already or it has only one. */
export function atOneDistance(run: AnyRun): LabResult {
  const record: RunFields = run;
  if (record.distance || roundTripsOf(record).length < 2) return record;
  return atDistance(
    record,
    mainDistance(roundTripsOf(record), (ns) => coverageOf([record], ns)),
  );
}

/** Returns the run at the distance that has about this round trip. Cases without a trial there get no value. */
export function atDistance(run: AnyRun, wantedNs: number): LabResult {
  const record: RunFields = run;
  const allNs = roundTripsOf(record);
  const roundTripNs = allNs.find((ns) => isSameDistance(ns, wantedNs)) ?? wantedNs;
  if (record.distance?.roundTripNs === roundTripNs) return record;
  if (allNs.every((ns) => ns === roundTripNs)) return unselected(record);
  const cells = record.cells.map((cell) => selectTrials(cell, cell.selection ?? locate(cell, record), roundTripNs));
  if (cells.every(({ selection }) => selection?.roundTripsNs === undefined)) return record;
  return { ...record, cells, distance: { roundTripNs, shares: sharesOf(record) } };
}

/** Returns the run as a file holds it. */
export function withAllTrials(record: AnyRun): StoredRun {
  return unselected(record);
}

function unselected(record: RunFields): RunFields {
  const { distance, cells, ...rest } = record;
  if (distance === undefined) return record;
  return { ...rest, cells: cells.map(({ selection, ...cell }) => ({ ...cell, ...selection?.stored })) };
}

/**
 * Puts the runs of each group at one distance, and as many groups as possible at the same.
 *
 * @param minShare - a group keeps its own distance unless the common one has this share of its cases. By default, it loses none.
 */
export function atCommonDistance(groups: readonly Runs[], minShare: number = 1): LabResult[][] {
  const selected = groups.map((runs) => runs.map(atOneDistance));
  if (!differInDistance(selected.flat())) return selected;
  const candidates = distinctRoundTrips(selected.flat());
  const ownNs = selected.map((runs) => mainDistance(candidates, (ns) => coverageOf(runs, ns)));
  const canUse = (at: number, ns: number): boolean =>
    coverageOf(selected[at], ns)[0] >= Math.max(1, minShare * coverageOf(selected[at], ownNs[at])[0]);
  const commonNs = mainDistance(candidates, (ns) => [
    selected.filter((_, at) => canUse(at, ns)).length,
    ...coverageOf(selected.flat(), ns),
  ]);
  return selected.map((runs, at) => runs.map((run) => atDistance(run, canUse(at, commonNs) ? commonNs : ownNs[at])));
}

/** Returns the runs of one machine, such as a suite's, with each lab at one distance, and at the same where its trials allow it. */
export function labsAtOneDistance(runs: Runs): LabResult[] {
  const labs = [...Map.groupBy(runs, ({ lab }) => lab.name).values()];
  const [stored, selected] = [labs.flat(), atCommonDistance(labs).flat()];
  return runs.map((run) => selected[stored.indexOf(run)]);
}

/** Returns the round trip at which a run reports its values, or nothing if its control never ran undisturbed. */
export function reportedRoundTripNs(record: AnyRun): number | undefined {
  return atOneDistance(record).distance?.roundTripNs ?? roundTripsOf(record).at(0);
}

/** Returns a run's median control if that is too long for a distance. */
export function interruptedRoundTripNs({ cells }: LabResult): number | undefined {
  const controls = cells.flatMap(({ trials }) => trials.flatMap(({ controlNs }) => controlNs ?? []));
  return controls.length > 0 && median(controls) > MAX_ROUND_TRIP_NS ? median(controls) : undefined;
}

/** Returns the distances at which these runs report. A run whose cases do not depend on it counts only if no other does. */
export function reportedRoundTrips(runs: Runs): number[] {
  const affected = runs.filter(isAffectedByDistance);
  return distinctRoundTrips(affected.length > 0 ? affected : runs, reportedRoundTripNs);
}

export function differInDistance(runs: Runs): boolean {
  return runs.some(isAffectedByDistance) && reportedRoundTrips(runs).length > 1;
}

export function isAffectedByDistance(record: AnyRun): boolean {
  return record.cells.some((cell) => dependsOnDistance(cell, record));
}

/** Returns a round trip for each distance that occurs in these runs, beginning with the one that most of them have. */
export function distinctRoundTrips(
  runs: Runs,
  timesIn: (run: AnyRun) => number | readonly number[] | undefined = roundTripsOf,
): number[] {
  return distinctDistances(runs.flatMap((run) => timesIn(run) ?? []));
}

/** Returns the median of these round trips at each distance, beginning with the most frequent one. */
export function distinctDistances(times: readonly number[]): number[] {
  const groups = [...Map.groupBy(times, (ns) => times.find((other) => isSameDistance(ns, other))).values()];
  return groups.sort((a, b) => b.length - a.length).map((alike) => median(alike));
}

/** Returns the round trip at each distance of a run, beginning with the one that has most trials. */
export function roundTripsOf(record: AnyRun): readonly number[] {
  const times = sharesOf(record).map(({ ns }) => ns);
  // The runs of a series were selected before they were merged.
  return !record.distance && record.cells.some(isSeries) ? times.slice(0, 1) : times;
}

/** Returns the share of a run's trials at each distance, the largest first. */
export function sharesOf(record: AnyRun): NonNullable<LabResult['distance']>['shares'] {
  if (record.distance) return record.distance.shares;
  const { likely } = distancesIn(record);
  const groups = [...Map.groupBy(likely.values(), (ns) => ns)];
  return groups.map(([ns, { length }]) => ({ ns, share: length / likely.size })).sort((a, b) => b.share - a.share);
}

export function controlCpus({ controls }: LabResult): readonly number[] | undefined {
  return controls.find(({ cpus }) => cpus?.length === 2)?.cpus;
}

/** Finished cases do not change. */
const known = new WeakMap<LabResult['cells'], Record<'likely' | 'certain', ReadonlyMap<Trial, number>>>();

function distancesIn(record: AnyRun): Record<'likely' | 'certain', ReadonlyMap<Trial, number>> {
  let distances = known.get(record.cells);
  if (distances === undefined) {
    const trials = record.cells.flatMap((cell) => cell.trials);
    distances = { likely: distancesOf(trials), certain: distancesOf(trials, record.mixesDistances) };
    known.set(record.cells, distances);
  }
  return distances;
}

/** A failure counts at any distance. */
function dependsOnDistance(cell: Cell, record: RunFields): boolean {
  const isTimed = !cell.simulated && !cell.simulatedNetwork && failureOf(cell) === null;
  return isTimed && isCovered(cell, cell.startsWorkers ?? false, controlCpus(record), usableCpus(record));
}

type Located = Pick<Selection, 'stored' | 'roundTripsNs'>;

function locate(cell: Cell, record: LabResult): Located {
  const { trials, pairs, latency } = cell;
  const stored = { trials, ...(pairs && { pairs }), ...(latency && { latency }) };
  if (!dependsOnDistance(cell, record)) return { stored };
  const { likely, certain } = distancesIn(record);
  const suffices = (distances: typeof likely, ns: number | undefined): boolean =>
    hasEnoughBlocks(
      trials.filter((trial) => distances.get(trial) === ns),
      trials,
    );
  // An old file's trial next to a move counts only if its case would otherwise lack blocks.
  const ifNeeded = (ns: number | undefined): number | undefined =>
    suffices(likely, ns) && !suffices(certain, ns) ? ns : undefined;
  return { stored, roundTripsNs: trials.map((trial) => certain.get(trial) ?? ifNeeded(likely.get(trial))) };
}

function selectTrials(cell: Cell, located: Located, roundTripNs: number): Cell {
  const { stored, roundTripsNs } = located;
  const isThere = (_: unknown, at: number): boolean => !roundTripsNs || roundTripsNs[at] === roundTripNs;
  const trials = stored.trials.filter(isThere);
  if (roundTripsNs && trials.length === 0) return { ...cell, ...stored, selection: { ...located, blocks: 'none' } };
  const hdr = stored.latency?.byDistance?.find((own) => isSameDistance(own.roundTripNs, roundTripNs))?.hdr;
  return {
    ...cell,
    ...stored,
    trials,
    ...(stored.pairs && { pairs: stored.pairs.map((pair) => ({ ...pair, ns: pair.ns.filter(isThere) })) }),
    ...(stored.latency && roundTripsNs && hdr && { latency: { ...stored.latency, hdr } }),
    selection: { ...located, blocks: hasEnoughBlocks(trials, stored.trials) ? 'enough' : 'few' },
  };
}

/** Returns how many of the cases that depend on the distance have enough blocks at this one, and their trials there. */
function coverageOf(runs: Runs, ns: number): [cases: number, trials: number] {
  const cells = runs.flatMap((run) => atDistance(run, ns).cells.filter((cell) => dependsOnDistance(cell, run)));
  const { enough = [], few = [] } = Object.groupBy(cells, ({ selection }) => selection?.blocks ?? 'enough');
  return [enough.length, sum([...enough, ...few].map(({ trials }) => trials.length))];
}
