/** Says which distance between the CPUs the values of runs are for. */

import { counted, listed } from '../../io/counted.ts';
import { shortDuration, shortTimes } from '../../io/quantity.ts';
import { isSameDistance } from '../../stats/distances.ts';
import { sum } from '../../stats/sum.ts';
import type { LabResult } from '../format/schema.ts';
import { isSeries } from '../format/series-trial.ts';
import { mixesDistances } from '../format/upgrade.ts';
import {
  controlCpus,
  distinctRoundTrips,
  isAffectedByDistance,
  reportedRoundTripNs,
  reportedRoundTrips,
} from '../values/distances.ts';
import { cpusOf } from '../values/usable-cpus.ts';

/** A guest's topology does not say where the host runs its CPUs. */
export function isVirtual({ machine, distance }: LabResult): boolean {
  return machine.topology.trust === 'virtual' || distance !== undefined;
}

/** Returns `round trip 450 ns`, or `null` on a physical machine and without a control. */
export function roundTripLabel(record: LabResult): string | null {
  const ns = isVirtual(record) ? reportedRoundTripNs(record) : undefined;
  return ns === undefined ? null : `round trip ${shortDuration(ns)}`;
}

/** `core-to-core round trip 450 ns`. It stands beside a machine's name. */
export function roundTripPhrase(timesNs: readonly number[]): string {
  return `core-to-core round trip ${timesText(timesNs)}`;
}

/** Returns the round trips at which these runs report, as far as they are of a virtual machine. */
export function virtualRoundTrips(runs: readonly LabResult[]): number[] {
  return reportedRoundTrips(runs.filter(isVirtual));
}

/** Returns `450 ns (also 60 ns)`: the round trip at which these runs report, and any other that they had. */
export function roundTripsText(runs: readonly LabResult[]): string | null {
  const reported = reportedRoundTrips(runs);
  const others = distinctRoundTrips(runs).filter((ns) => !reported.some((own) => isSameDistance(ns, own)));
  if (reported.length === 0) return null;
  return others.length === 0 ? timesText(reported) : `${timesText(reported)} (also ${timesText(others)})`;
}

/** Returns the one notice of a run with several distances, or `null`. */
export function distanceNotice(record: LabResult): string | null {
  const { distance, cells, overview } = record;
  if (distance === undefined) return null;
  const { roundTripNs, shares } = distance;
  const allNs = distinctRoundTrips([record]);
  const moved = `The host moved the CPUs during this ${cells.some(isSeries) ? 'series' : 'run'}.`;
  const roundTrip = `a round trip of ${shortDuration(roundTripNs)}`;
  if (record.hasStoredText && mixesDistances(record))
    return `${moved} The stored conclusions mix round trips of ${timesText(allNs)}. The measurements of each section are for ${roundTrip}.`;

  const pct = Math.round(
    100 * sum(shares.filter(({ ns }) => isSameDistance(ns, roundTripNs)).map(({ share }) => share)),
  );
  const hasMoreCpus = cells.some((cell) => cpusOf(cell, record) > 2);
  const values = hasMoreCpus ? `Values on CPUs ${listed(controlCpus(record) ?? [])}` : 'These values';
  const { roundTripNs: otherNs, headlineRatio } = overview?.otherDistance ?? {};
  const other =
    otherNs && headlineRatio && overview?.findings.length
      ? `At ${shortDuration(otherNs)}, the headline’s ratio is about ${ratioText(headlineRatio, overview.findings[0].figure.estimate)}.`
      : `The rest had ${timesText(allNs.filter((ns) => !isSameDistance(ns, roundTripNs)))}.`;
  const lacking = cells.filter(({ selection }) => selection && selection.blocks !== 'enough').length;
  const omitted = lacking > 0 ? ` Findings leave out ${counted(lacking, 'case')} with too few trials.` : '';
  return `${moved} ${values} are for ${pct} % of it, with ${roundTrip}. ${other}${omitted}`;
}

/** Returns the notice for the labs of a suite, or `null` on a physical machine. */
export function suiteDistanceNotice(labs: readonly LabResult[]): string | null {
  const runs = labs.filter((run) => isVirtual(run) && isAffectedByDistance(run));
  const reported = reportedRoundTrips(runs);
  if (reported.length === 0) return null;
  const [usualNs, ...otherNs] = reported;
  if (otherNs.length > 0) {
    const exceptions = otherNs.map((ns) => {
      const names = new Set(
        runs.filter((run) => isSameDistance(reportedRoundTripNs(run), ns)).map(({ lab }) => lab.name),
      );
      return `The ${listed([...names])} ${names.size > 1 ? 'labs' : 'lab'} ran with a core-to-core round trip of ${shortDuration(ns)}.`;
    });
    return `The hypervisor moved the CPUs. ${exceptions.join(' ')} In the other labs, the round trip took ${shortDuration(usualNs)}.`;
  }

  const usual = `The labs ran with a core-to-core round trip of ${shortDuration(usualNs)}.`;
  const omitted = distinctRoundTrips(runs).filter((ns) => !isSameDistance(ns, usualNs));
  if (omitted.length === 0) return usual;
  let placement = 'at other distances';
  if (omitted.every((ns) => ns > usualNs)) placement = 'further apart';
  if (omitted.every((ns) => ns < usualNs)) placement = 'closer together';
  return `${usual} For part of the time, the hypervisor placed the CPUs ${placement} (${timesText(omitted)}). Those trials are left out here.`;
}

function timesText(timesNs: readonly number[]): string {
  return listed(timesNs.map((ns) => shortDuration(ns)));
}

/** Few trials cannot tell closer ratios apart. */
const MIN_CHANGE = 1.1;

function ratioText(other: number, reported: number): string {
  const isAlike = Math.max(other / reported, reported / other) < MIN_CHANGE;
  return isAlike ? 'the same' : `${shortTimes(other)} instead of ${shortTimes(reported)}`;
}
