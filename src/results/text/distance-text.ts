/** Says which distance between the CPUs the values of runs are for. */

import { counted, listed } from '../../io/counted.ts';
import { shortDuration, shortTimes } from '../../io/quantity.ts';
import { isSameDistance } from '../../stats/distances.ts';
import { sum } from '../../stats/sum.ts';
import type { DistanceEffect, LabResult } from '../format/schema.ts';
import { isSeries } from '../format/series-trial.ts';
import { isWithinTie } from '../values/contest.ts';
import { factorOf } from '../values/outcome.ts';
import {
  controlCpus,
  distinctRoundTrips,
  isAffectedByDistance,
  reportedRoundTripNs,
  reportedRoundTrips,
} from '../values/trials-at-distance.ts';
import { cpusOf } from '../values/usable-cpus.ts';
import { screenFindings } from './finding-text.ts';
import { isLargeRatio } from './large-ratio.ts';

/** Few trials cannot tell closer ratios apart. */
const MIN_CHANGE = 1.1;

/** A guest's topology does not say where the host runs its CPUs. */
export function isVirtual({ machine, distance }: LabResult): boolean {
  return machine.topology.trust === 'virtual' || distance !== undefined;
}

/** Returns `core-to-core round trip 450 ns`, or `null` on a physical machine and without a control. */
export function roundTripLabel(record: LabResult): string | null {
  const ns = isVirtual(record) ? reportedRoundTripNs(record) : undefined;
  return ns === undefined ? null : roundTripPhrase([ns]);
}

/** Returns `, with a core-to-core round trip of 450 ns`, or an empty string where a run has no such label. */
export function roundTripClause(record: LabResult): string {
  const ns = isVirtual(record) ? reportedRoundTripNs(record) : undefined;
  return ns === undefined ? '' : `, with a core-to-core round trip of ${shortDuration(ns)}`;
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
  const { distance, cells } = record;
  if (distance === undefined) return null;
  const { roundTripNs, shares } = distance;
  const allNs = distinctRoundTrips([record]);
  const run = cells.some(isSeries) ? 'series' : 'run';
  if (record.hasStoredText && record.mixesDistances)
    return `The hypervisor moved the CPUs during this ${run}. The stored conclusions mix core-to-core round trips of ${timesText(allNs)}. The measurements of each section are for ${shortDuration(roundTripNs)}.`;

  const reportedShare = sum(shares.filter(({ ns }) => isSameDistance(ns, roundTripNs)).map(({ share }) => share));
  const pct = Math.max(1, Math.round(100 * (1 - reportedShare)));
  const otherNs = allNs.filter((ns) => !isSameDistance(ns, roundTripNs));
  const hasMoreCpus = cells.some((cell) => cpusOf(cell, record) > 2);
  const cpus = hasMoreCpus ? `CPUs ${listed(controlCpus(record) ?? [])}` : 'the CPUs';
  const lacking = cells.filter(({ selection }) => selection && selection.blocks !== 'enough').length;
  const sentences = [
    `For ${pct} % of the ${run}, the hypervisor placed ${cpus} ${directionText(otherNs, roundTripNs)} (${roundTripPhrase(otherNs)}).`,
    hasMoreCpus ? 'Those trials are left out of the results for these CPUs.' : 'Those trials are left out here.',
    lacking > 0 && `The conclusions ignore ${counted(lacking, 'benchmark case')} with too few remaining trials.`,
  ];
  return sentences.filter(Boolean).join(' ');
}

/** Says what the first finding's ratio was at the other distance. Returns `null` if the run cannot tell. */
export function otherDistanceRatio({ distance, overview }: LabResult): string | null {
  const { roundTripNs: otherNs, headlineRatio, effects } = overview.otherDistance ?? {};
  const first = screenFindings(overview).at(0);
  if (!distance || !otherNs || !headlineRatio || !first || isLargeRatio(first.figure)) return null;
  const moved = `While the CPUs were ${directionText([otherNs], distance.roundTripNs)}`;
  const lead = `${moved}, the ratio was about`;
  const { estimate } = first.figure;
  if (factorOf(headlineRatio / estimate) >= MIN_CHANGE)
    return `${lead} ${shortTimes(headlineRatio)} instead of ${shortTimes(estimate)}.`;

  // The ratio is the same, but the values of its table may have changed.
  const values = effects?.values ?? [];
  const changeOf = ({ slowdown = Infinity }: DistanceEffect): number => factorOf(slowdown);
  const [largest] = values.filter(({ isClear }) => isClear).sort((a, b) => changeOf(b) - changeOf(a));
  if (largest !== undefined) return `${moved}, ${changeText(largest, otherNs > distance.roundTripNs)}.`;
  return values.length > 0 && values.every((own) => isWithinTie(changeOf(own))) ? `${lead} the same.` : null;
}

function changeText({ name, workload, slowdown = 1 }: DistanceEffect, isFar: boolean): string {
  const factor = shortTimes(factorOf(slowdown));
  const change = slowdown > 1 === isFar ? `took ${factor} as long` : `was ${factor} as fast`;
  // The name of a row may be a list, such as `round trip, 2 threads`.
  const subject = name.includes(' ') ? `“${name}”` : name;
  return workload === undefined ? `${subject} ${change}` : `${subject} (${workload}) ${change}`;
}

function directionText(otherNs: readonly number[], reportedNs: number): string {
  if (otherNs.every((ns) => ns > reportedNs)) return 'further apart';
  return otherNs.every((ns) => ns < reportedNs) ? 'closer together' : 'at other distances';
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
  return `${usual} For part of the time, the hypervisor placed the CPUs ${directionText(omitted, usualNs)} (${timesText(omitted)}). Those trials are left out here.`;
}

function timesText(timesNs: readonly number[]): string {
  return listed(timesNs.map((ns) => shortDuration(ns)));
}
