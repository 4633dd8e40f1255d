/** Cases that differ only in their thread count, across the sections of a lab and across machines. */

import { listed } from '../../../io/counted.ts';
import { sweepValue } from '../../../results/text/row-label.ts';
import { fixedParams, threadsOf } from '../../../results/values/case-roles.ts';
import { siteOf } from '../../../results/values/case-site.ts';
import { type Case, isOversubscribed, type Occurrence } from './cases.ts';
import type { Match } from './match-cells.ts';
import type { SampledCase } from './run-variation.ts';
import { rankedTime } from './samples.ts';
import { type Work, withoutCalibrated, workOf } from './workloads.ts';

/** The runs of one side at one thread count. */
type Point = readonly Occurrence[];

/** A case at several thread counts. */
export interface ThreadSweep {
  readonly lab: string;
  /** For each side, by thread count. None is oversubscribed. */
  readonly points: readonly ReadonlyMap<number, Point>[];
  readonly works: readonly Work[];
  readonly matches: readonly Match[];
}

/** Returns the sweeps that two or more sides have, whatever their code. Calibrated work remains only in a lab without other work. */
export function sharedSweeps(matches: readonly Match[]): ThreadSweep[] {
  const sweeps = timedGroups(matches)
    .map(threadSweep)
    .filter(({ points }) => points.filter(({ size }) => size > 0).length > 1);
  const byLab = Map.groupBy(sweeps, ({ lab }) => lab);
  return [...byLab.values()].flatMap((own) => withoutCalibrated(own, ({ works }) => works));
}

/** Returns a sentence if machines ran a lab's work in parallel, but never with the same number of threads. */
export function unsharedThreadsWarning(matches: readonly Match[]): string[] {
  const countsOf = ({ points }: ThreadSweep): number[] =>
    points.flatMap((own) => [...own.keys()].filter((threads) => threads > 1));
  const labs = [...Map.groupBy(sharedSweeps(matches), ({ lab }) => lab)].flatMap(([lab, sweeps]) => {
    const counts = sweeps.map(countsOf).filter(({ length }) => length > 1);
    return counts.length > 0 && counts.every((own) => new Set(own).size === own.length) ? lab : [];
  });
  if (labs.length === 0) return [];
  return [`The runs of ${listed(labs)} share no count of two or more threads. Record them with the same --threads.`];
}

function timedGroups(matches: readonly Match[]): Match[][] {
  const timed = matches.filter(({ cell }) => cell.outcomes === undefined && !cell.simulatedNetwork);
  return [...Map.groupBy(timed, sweepKey).values()];
}

/** Equal for the cases of one sweep, on any machine. */
export function sweepKey({ record, cell, home, plan }: Case & Occurrence): string {
  const site = plan.comparesPlacements ? siteOf(cell, record) : '';
  const isSweptSize = home.x !== 'threads' && plan.sizedToMachine.includes(home.x ?? '');
  const size = isSweptSize ? sweepValue(cell, home.x) : null;
  const params = fixedParams(cell.params, plan.sizedToMachine);
  return JSON.stringify([record.lab.name, cell.scenario, cell.subject, cell.backend, site, size, params]);
}

function threadSweep(matches: readonly Match[]): ThreadSweep {
  const points = matches[0].occurrences.map((_, side) => {
    const usable = matches.map(({ occurrences }) => occurrences[side]).filter(isUsable);
    return new Map(usable.map((runs) => [threadsOf(runs[0].cell), runs]));
  });
  const works = points.flatMap((own) => [...own.values()].map(([first]) => workOf(first)));
  return { lab: matches[0].record.lab.name, points, works, matches };
}

function isUsable(runs: readonly Occurrence[]): boolean {
  return runs.length > 0 && !isOversubscribed(runs[0].cell, runs[0].record) && rankedTime(runs) !== null;
}

export function caseAt({ lab, points }: ThreadSweep, threads: number): SampledCase {
  return { lab, occurrences: points.map((own) => own.get(threads) ?? []) };
}

export function sweptWorkloadOf({ points, works }: ThreadSweep): 'independent' | 'contended' | null {
  const isParallel = points.every((own) => own.size === 0 || own.keys().some((threads) => threads > 1));
  if (!isParallel || works.every(({ isPair }) => isPair)) return null;
  return works.some(({ isIndependent }) => isIndependent) ? 'independent' : 'contended';
}
