/** How the times of a machine's runs develop. */
import { shortDuration } from '../../io/quantity.ts';
import type { AnyRun, LabResult } from '../../results/format/schema.ts';
import { differInDistance, reportedRoundTrips } from '../../results/values/trials-at-distance.ts';
import { rankedFigure } from '../case-text.ts';
import { keyOf } from '../cases.ts';
import { sidesAtCommonDistance } from '../common-distance.ts';
import { changedConditions } from '../machine-facts.ts';
import { sideTitles } from '../names.ts';
import { differInScenario } from '../other-code.ts';
import type { LoadedRun, Side } from '../read-sides.ts';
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
export function trendOf(machines: readonly Side<AnyRun>[]): Trend {
  const names = sideTitles(machines, false);
  const steps = machines
    .flatMap(({ runs }, machine) =>
      sidesAtCommonDistance(stepsOf(runs).map((own) => ({ from: '', runs: own }))).map((step) => ({
        ...step,
        machine,
      })),
    )
    .sort((a, b) => a.runs[0].record.startedAt.localeCompare(b.runs[0].record.startedAt));
  const points = steps.flatMap(({ machine, runs }, step) =>
    [...Map.groupBy(runs, ({ record }) => record.lab.name)].map(([lab, own]) => ({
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
    changes: steps.map((_, step) => changesAt(step, labs)),
    labs,
  };
}

function changesAt(step: number, labs: readonly LabTrend[]): string[] {
  const changes = labs.flatMap(({ points }) => {
    const at = points.findIndex((point) => point.step === step);
    return at > 0 ? changesBetween(points[at - 1], points[at]) : [];
  });
  return [...new Set(changes)];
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
 * Returns how many times as long a case takes at the last point as at the first, without the steps at which its benchmark loop
 * changed. Returns `null` if no step remains, or if its time at either end may not be averaged.
 */
function caseChange(key: string, points: readonly TrendPoint[]): number | null {
  const all = points.map(({ times }) => {
    const time = times.get(key) ?? null;
    const figure = rankedFigure(time);
    return time && figure && { ...time, figure };
  });
  if (!all.at(0) || !all.at(-1)) return null;
  const timed = all.filter((time) => time !== null);
  const ratios = timed
    .slice(1)
    .flatMap((time, at) =>
      differInScenario([timed[at], time]) ? [] : time.figure.estimate / timed[at].figure.estimate,
    );
  return timed.length > 1 && ratios.length === 0 ? null : ratios.reduce((product, ratio) => product * ratio, 1);
}

/** Returns the keys of the cases whose benchmark loop is not the same at all points. */
export function changedScenarios(points: readonly TrendPoint[]): string[] {
  const keys = new Set(points.flatMap(({ times }) => [...times.keys()]));
  return [...keys].filter((key) => differInScenario(points.flatMap(({ times }) => times.get(key) ?? [])));
}

/** Returns the change from the first point to the last, or `null` if no case has one. */
export function changeOf(points: readonly TrendPoint[]): Change | null {
  const ratios = [...points[0].times.keys()].flatMap((key) => caseChange(key, points) ?? []);
  const logSum = ratios.reduce((sum, ratio) => sum + Math.log(ratio), 0);
  return ratios.length === 0 ? null : { ratio: Math.exp(logSum / ratios.length), cases: ratios.length };
}
