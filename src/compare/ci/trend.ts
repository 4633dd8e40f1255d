/** How the times of a machine's runs develop. */

import { shortDuration } from '../../io/quantity.ts';
import type { LabResult } from '../../results/format/schema.ts';
import { differInDistance, reportedRoundTrips } from '../../results/values/trials-at-distance.ts';
import { keyOf } from '../shared/cases/cases.ts';
import { differInScenario } from '../shared/cases/other-code.ts';
import { rankedFigure } from '../shared/cases/sections.ts';
import { byStart } from '../shared/runs/by-start.ts';
import { sidesAtCommonDistance } from '../shared/runs/common-distance.ts';
import { labLabel } from '../shared/runs/lab-label.ts';
import { changedConditions } from '../shared/runs/machine-facts.ts';
import type { LoadedRun, Side } from '../shared/runs/read-sides.ts';
import { machineTitles } from '../shared/runs/side-names.ts';
import { type CaseTime, caseTimes } from './case-times.ts';

/** A lab at one step. */
export interface TrendPoint {
  /** The index in `Trend.steps`. */
  readonly step: number;
  readonly records: readonly LabResult[];
  /** By `keyOf`: only cases with identical parameters are on one line. */
  readonly times: ReadonlyMap<string, CaseTime>;
}

export interface LabTrend {
  /** The lab, and the machine if there are several. */
  readonly name: string;
  /** Oldest first. */
  readonly points: readonly TrendPoint[];
}

export interface Trend {
  /** The first run of each step, oldest first. A step is a run, a series (`--runs`) or a suite. */
  readonly steps: readonly LabResult[];
  /** For each step, the conditions that changed since the previous measurement of its labs. */
  readonly changes: readonly (readonly string[])[];
  readonly labs: readonly LabTrend[];
}

/** @param machines - a side for each. */
export function trendOf(machines: readonly Side[]): Trend {
  const names = machineTitles(machines);
  const steps = machines
    .flatMap(({ runs }, machine) =>
      sidesAtCommonDistance(stepsOf(runs).map((own) => ({ from: '', runs: own }))).map((step) => ({
        ...step,
        machine,
      })),
    )
    .sort((a, b) => byStart(a.runs[0].record, b.runs[0].record));
  const points = steps.flatMap(({ machine, runs }, step) =>
    [...Map.groupBy(runs, ({ record }) => labLabel(record))].map(([lab, own]) => ({
      name: machines.length > 1 ? `${lab} on ${names[machine]}` : lab,
      step,
      records: own.map(({ record }) => record),
      times: new Map(caseTimes({ from: '', runs: own }).map((time) => [keyOf(time.cell), time])),
    })),
  );
  const timed = points.filter(({ times }) => times.size > 0);
  const labs = [...Map.groupBy(timed, ({ name }) => name)].map(([name, own]) => ({ name, points: own }));
  return {
    steps: steps.map(({ runs }) => runs[0].record),
    changes: changesByStep(steps.length, labs),
    labs,
  };
}

function changesByStep(steps: number, labs: readonly LabTrend[]): string[][] {
  const changes = Array.from({ length: steps }, (): string[] => []);
  for (const { points } of labs)
    for (const [at, after] of points.slice(1).entries()) changes[after.step].push(...changesBetween(points[at], after));
  return changes.map((own) => [...new Set(own)]);
}

/** Of the version, the system, the hardware and the benchmark loop. */
export function changesBetween(before: TrendPoint, after: TrendPoint): string[] {
  const conditions = new Set(after.records.flatMap((record) => changedConditions(before.records[0], record)));
  if (differInDistance([...before.records, ...after.records])) {
    const [old, now] = [before, after].map(({ records }) => shortDuration(reportedRoundTrips(records)[0]));
    conditions.add(`Distance between the CPUs in ${after.records[0].lab.name} (round trip ${old} → ${now})`);
  }
  return changedScenarios([before, after]).length > 0 ? [...conditions, 'another benchmark loop'] : [...conditions];
}

/** The runs of a suite share a file, and those of a series its id. */
function stepsOf(runs: readonly LoadedRun[]): LoadedRun[][] {
  const files = [...Map.groupBy(runs, ({ path }) => path).values()];
  const steps = Map.groupBy(files, ([{ path, record }, ...others]) =>
    others.every((other) => other.record.seriesId === record.seriesId) ? record.seriesId : path,
  );
  return [...steps.values()].map((own) => own.flat());
}

export interface Change {
  /** How many times as long the cases take: their geometric mean. */
  readonly ratio: number;
  readonly cases: number;
}

/**
 * Returns how many times as long a case takes at each point as at the first, without the steps at which its benchmark loop
 * changed. A ratio is `null` if no step remains, or if the time at either end may not be averaged.
 */
function caseChanges(key: string, points: readonly TrendPoint[]): (number | null)[] {
  const all = points.map(({ times }) => {
    const time = times.get(key) ?? null;
    const figure = rankedFigure(time);
    return time && figure && { ...time, figure };
  });
  const [first, ...later] = all;
  if (first === null) return all.map(() => null);
  const changes: (number | null)[] = [1];
  let previous = first;
  let ratio: number | null = null;
  for (const time of later) {
    if (time !== null && !differInScenario([previous, time]))
      ratio = (ratio ?? 1) * (time.figure.estimate / previous.figure.estimate);
    changes.push(time === null ? null : ratio);
    previous = time ?? previous;
  }
  return changes;
}

/** Returns the keys of the cases whose benchmark loop is not the same at all points. */
export function changedScenarios(points: readonly TrendPoint[]): string[] {
  const keys = new Set(points.flatMap(({ times }) => [...times.keys()]));
  return [...keys].filter((key) => differInScenario(points.flatMap(({ times }) => times.get(key) ?? [])));
}

/** Returns the change from the first point to each point, or `null` where no case has one. */
export function changesSinceFirst(points: readonly TrendPoint[]): (Change | null)[] {
  const byCase = [...points[0].times.keys()].map((key) => caseChanges(key, points));
  return points.map((_, at) => {
    const ratios = byCase.flatMap((changes) => changes[at] ?? []);
    const logSum = ratios.reduce((sum, ratio) => sum + Math.log(ratio), 0);
    return ratios.length === 0 ? null : { ratio: Math.exp(logSum / ratios.length), cases: ratios.length };
  });
}

/** Returns the change from the first point to the last, or `null` if no case has one. */
export function changeOf(points: readonly TrendPoint[]): Change | null {
  return changesSinceFirst(points).at(-1) ?? null;
}
