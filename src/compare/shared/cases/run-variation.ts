/** The speed of each machine on the same cases, with a confidence interval that allows for the variation between runs. */

import { disturbanceNotice } from '../../../results/caveats/disturbance-notice.ts';
import type { LabResult } from '../../../results/format/schema.ts';
import { similarCost } from '../../../results/values/basic-costs.ts';
import { isOneBand } from '../../../stats/bands.ts';
import { studentQuantile } from '../../../stats/student-t.ts';
import { type LogMean, meanOfLogs, ratioOfMeans } from '../../../stats/welch.ts';
import { POWER_LIMITS } from '../runs/power-limits.ts';
import type { FigureWithin, KeyRow } from '../schema.ts';
import type { Occurrence } from './cases.ts';
import { controlsOf, costsOf, type Sample } from './samples.ts';
import { meanOfLabs } from './workloads.ts';

/** A case with its runs on each side; none on a side that takes no part. */
export interface SampledCase {
  readonly lab: string;
  readonly occurrences: readonly (readonly Occurrence[])[];
}

/**
 * What a single run is assumed to vary by, unless its kind of work is known. These are standard deviations of the
 * logarithm of a time: a part that all its cases share, and a part of each case. Their source is in
 * docs/reference/comparisons.md, "Assumed confidence intervals".
 */
export const BETWEEN_RUNS = { shared: 0.13, own: 0.15, degreesOfFreedom: 9 } as const;

/** What a handoff is assumed to vary by where no hypervisor moves the CPUs. The same section gives its source. */
const PHYSICAL_HANDOFF_VARIATION = 0.15;

/** Two runs alone have one degree of freedom, so their interval would often be far wider than that of a single run. */
export const MIN_RUNS_FOR_VARIANCE = 3;

/** A 95 % confidence interval is about so many standard errors wide. */
const STANDARD_ERRORS_PER_INTERVAL = 2 * studentQuantile(0.05, BETWEEN_RUNS.degreesOfFreedom);

type Uncertainty = Omit<LogMean, 'mean'>;

/** The mean time of some cases on one side. */
interface MeanTime extends LogMean {
  /** The fewest that one of the cases has. */
  readonly runs: number;
  readonly isSimulated: boolean;
}

/** Returns each side's speed over the slowest side's. Every case must have a score on each side that takes part. */
export function speedsOver(cases: readonly SampledCase[]): Pick<KeyRow, 'speed' | 'runs' | 'uncertainty'> {
  const times = cases[0].occurrences.map((runs, side) => (runs.length === 0 ? null : meanTime(cases, side)));
  const slowest = times.filter((time) => time !== null).reduce((a, b) => (b.mean >= a.mean ? b : a));
  return {
    speed: times.map((time) => time && speedOver(slowest, time)),
    runs: times.map((time) => time?.runs ?? 0),
    uncertainty: times.map((time) =>
      time && !time.isSimulated ? { variance: time.variance, degreesOfFreedom: time.degreesOfFreedom } : null,
    ),
  };
}

/** Returns the row as if only these two sides had a time, or nothing unless they are different and both have one. */
export function betweenSides(row: KeyRow, one: number, other: number): KeyRow | undefined {
  const [slow, fast] = [one, other]
    .flatMap((side) => (row.speed[side] ? { side, mean: -Math.log(row.speed[side].estimate) } : []))
    .sort((a, b) => b.mean - a.mean || b.side - a.side);
  if (one === other || fast === undefined) return undefined;
  const [over, under] = [row.uncertainty[slow.side], row.uncertainty[fast.side]];
  const lead: FigureWithin =
    over && under
      ? ratioOfMeans({ ...over, mean: slow.mean }, { ...under, mean: fast.mean }).ratio
      : { estimate: Math.exp(slow.mean - fast.mean), low: null, high: null };
  const none = row.speed.map((): FigureWithin | null => null);
  const speed = none.with(slow.side, { estimate: 1, low: null, high: null }).with(fast.side, lead);
  const time = row.time && { ...row.time, ns: row.time.ns.map((ns, side) => (speed[side] ? ns : null)) };
  return { ...row, speed, time };
}

/** Returns the geometric mean of the cases' times on one side, in nanoseconds. */
export function meanNs(cases: readonly SampledCase[], side: number): number {
  return Math.exp(meanTime(cases, side).mean);
}

function speedOver(slowest: MeanTime, time: MeanTime): FigureWithin {
  const { ratio } = ratioOfMeans(slowest, time);
  // The uncertainty of a simulation is the model's error.
  const hasInterval = time !== slowest && !time.isSimulated && !slowest.isSimulated;
  return hasInterval ? ratio : { estimate: ratio.estimate, low: null, high: null };
}

function meanTime(cases: readonly SampledCase[], side: number): MeanTime {
  const samples = cases.map(({ lab, occurrences }) => ({ lab, ...costsOf(occurrences[side]) }));
  const mean = Math.log(meanOfLabs(samples.map(({ lab, figure }) => ({ lab, value: figure?.estimate ?? Number.NaN }))));
  const runs = Math.min(...samples.map(({ values }) => values.length));
  const isSimulated = cases.some(({ occurrences }) => occurrences[side].some(({ cell }) => cell.simulated));
  const variance = cases.length === 1 ? caseVariance(samples[0], cases[0].occurrences[side]) : generalVariance(samples);
  // The cases of a run vary together, so each run counts as one value.
  const runMeans = Array.from({ length: runs }, (_, run) =>
    meanOfLabs(samples.map(({ lab, values }) => ({ lab, value: values[run] }))),
  );
  return { ...uncertaintyOf(runMeans, variance), mean, runs, isSimulated };
}

/** A ratio of two cases on one machine. */
export interface SampledFactor {
  readonly estimate: number;
  readonly runs: readonly FigureWithin[];
  /** The runs of each of the two cases. */
  readonly cases: readonly (readonly Occurrence[])[];
}

/** The two cases are taken to vary independently, because a slow phase may affect only one of them. */
export function meanFactor({ estimate, runs, cases }: SampledFactor): LogMean {
  const values = runs.map((run) => run.estimate);
  const ofCases = cases.reduce((sum, own) => sum + caseVariance(costsOf(own), own), 0);
  const variance = Math.max(ofCases, standardErrorOf({ values, figure: runs[0] }) ** 2);
  return { ...uncertaintyOf(values, variance), mean: Math.log(estimate) };
}

/** @param variance - what is assumed for a single run. */
function uncertaintyOf(runs: readonly number[], variance: number): Uncertainty {
  const assumed = { variance: variance / runs.length, degreesOfFreedom: BETWEEN_RUNS.degreesOfFreedom };
  if (runs.length === 1) return assumed;
  return runs.length < MIN_RUNS_FOR_VARIANCE ? pooled(assumed, meanOfLogs(runs)) : meanOfLogs(runs);
}

function pooled(a: Uncertainty, b: Uncertainty): Uncertainty {
  const degreesOfFreedom = a.degreesOfFreedom + b.degreesOfFreedom;
  const variance = (a.variance * a.degreesOfFreedom + b.variance * b.degreesOfFreedom) / degreesOfFreedom;
  return { variance, degreesOfFreedom };
}

/** Returns the variance that is assumed for one run of a case: that of its kind of work, if that is known. */
function caseVariance(sample: Sample, runs: readonly Occurrence[]): number {
  const general = generalVariance([sample]);
  const cost = similarCost(runs[0].cell, runs[0].record);
  if (cost === undefined) return general;
  const isPhysical = cost.dependsOnTransfers && runs.every(isOnPhysicalCores);
  const specific = Math.max(isPhysical ? PHYSICAL_HANDOFF_VARIATION : cost.runVariation, standardErrorOf(sample)) ** 2;
  return runs.every(({ record }) => isUndisturbed(record)) ? specific : Math.max(specific, general);
}

/** Only Linux on x86 reads the CPU flag of a hypervisor. One that hides the flag can still show in the control. */
function isOnPhysicalCores({ cell: { placement }, record }: Occurrence): boolean {
  const { os, profile, topology } = record.machine;
  const isPhysical =
    os.platform === 'linux' && os.virt === null && topology.trust === 'bare' && profile.startsWith('x64|');
  const controls = [...controlsOf(record).values()];
  const isSteady = controls.length > 0 && isOneBand(controls);
  return isPhysical && placement.pinned && placement.verified && isSteady && isUndisturbed(record);
}

/** A run that did not record the load of other programs may have been disturbed. */
function isUndisturbed(record: LabResult): boolean {
  const wasIdle = typeof record.environment.otherLoadPct === 'number' && disturbanceNotice(record) === null;
  return wasIdle && record.complete && !POWER_LIMITS.some(({ appliesTo }) => appliesTo(record));
}

/** A case that scatters more than is assumed counts with its own standard error. */
function generalVariance(samples: readonly Sample[]): number {
  const ownVariances = samples.map((sample) => Math.max(BETWEEN_RUNS.own, standardErrorOf(sample)) ** 2);
  return BETWEEN_RUNS.shared ** 2 + ownVariances.reduce((sum, variance) => sum + variance) / samples.length ** 2;
}

/** Returns the standard error of the logarithm of a case's time: between its runs, or within its only one. */
function standardErrorOf({ values, figure }: Pick<Sample, 'values' | 'figure'>): number {
  if (values.length > 1) return Math.sqrt(meanOfLogs(values).variance);
  const width = figure?.low && figure.high ? Math.log(figure.high / figure.low) : 0;
  return Number.isFinite(width) ? width / STANDARD_ERRORS_PER_INTERVAL : 0;
}
