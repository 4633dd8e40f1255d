import { hasBuiltInCosts, modelMargin } from '../../../results/caveats/model-error.ts';
import {
  BASIC_COST_IDS,
  BASIC_COSTS,
  type BasicCostId,
  basicCell,
  basicCostsOf,
  similarCost,
} from '../../../results/values/basic-costs.ts';
import { threadsOf } from '../../../results/values/case-roles.ts';
import { isInMovedLab, type MovedLab } from '../runs/common-distance.ts';
import type { Side } from '../runs/read-sides.ts';
import type { KeyRow, LabOverview } from '../schema.ts';
import { differInSettings, type Occurrence } from './cases.ts';
import { type LabCase, labCases, mainCases } from './lab-cases.ts';
import { type Context, withVerdict } from './leads.ts';
import { mostParallel, mostSuitable, placementLabel } from './main-case.ts';
import type { Match } from './match-cells.ts';
import { meanCases } from './means.ts';
import { differInCode } from './other-code.ts';
import { meanNs, type SampledCase, speedsOver } from './run-variation.ts';
import { rankedTime } from './samples.ts';
import type { ComparedCase } from './sections.ts';
import { sharedSweeps, sweptWorkloadOf } from './thread-sweeps.ts';
import { hasEqualThreads, workOf, worksOf } from './workloads.ts';

/** Returns a row for each basic cost that two or more sides measured, unless it would repeat an earlier row. */
export function basicRows(sides: readonly Side[], movedLabs: readonly MovedLab[]): KeyRow[] {
  return BASIC_COST_IDS.flatMap((cost) => {
    const occurrences = sides.map((side) => runsOfCost(cost, side));
    if (occurrences.filter(({ length }) => length > 0).length < 2) return [];
    if (!occurrences.flat().some(({ cell, record }) => basicCostsOf(cell, record)[0] === cost)) return [];
    const { lab, subject } = BASIC_COSTS[cost];
    return rowOf({ kind: 'basic', cost, subject }, { lab, occurrences }, movedLabs);
  });
}

function runsOfCost(cost: BasicCostId, { runs }: Side): Occurrence[] {
  const found = runs.flatMap(({ record }) => {
    const cell = basicCell(cost, record);
    return cell === undefined ? [] : { cell, record };
  });
  return rankedTime(found) === null ? [] : found;
}

/**
 * Returns a row for each of these labs, and then one for all CPUs. A row needs only two sides, and they may have run
 * different code.
 *
 * @param averaged - their mean stands in for a lab that has no sweep, such as one on a simulated network.
 */
export function labRows(
  matches: readonly Match[],
  labs: readonly LabOverview[],
  averaged: readonly ComparedCase[],
  movedLabs: readonly MovedLab[],
): KeyRow[] {
  const sweeps = sharedSweeps(matches);
  const casesByLab = labs.map(({ lab }) => labCases(lab, sweeps));
  const rows = labs.flatMap((overview, at): KeyRow[] => {
    const cases = casesByLab[at];
    // Without advice, no single case may speak for the whole comparison.
    const lacksAdvice = labs.length === 1 && !cases.some(({ adviceRank }) => Number.isFinite(adviceRank));
    const mean = cases.length === 0 || lacksAdvice ? meanRow(overview.lab, averaged) : undefined;
    if (mean !== undefined) return [mean];
    return shownCases(overview, cases, labs.length === 1).map((one) => {
      const label = placementLabel(one.occurrences.flat()[0].cell, one.lab);
      return rowOf(
        { kind: 'lab', section: one.section, subject: one.subject, ...(label && { label }) },
        one,
        movedLabs,
      );
    });
  });
  return [...rows, ...allCpusRows(casesByLab.flat(), movedLabs)];
}

/** Returns the mean of a lab's cases that all sides ran with equal thread counts, if there are any. */
function meanRow(lab: string, rows: readonly ComparedCase[]): KeyRow | undefined {
  const { cases, present } = meanCases(rows, rows.at(0)?.occurrences.length ?? 0);
  const equal = cases
    .filter(({ record }) => record.lab.name === lab)
    .map(({ occurrences }) => ({ lab, occurrences: occurrences.map((runs, side) => (present[side] ? runs : [])) }))
    .filter((sampled) => hasEqualThreads(worksOf(sampled)));
  return equal.length > 0 ? { kind: 'lab', lab, ...speedsOf(equal) } : undefined;
}

/** A single lab has room for its latency, for its uncontended cost, and for a case with the same code if these have none. */
function shownCases(overview: LabOverview, cases: readonly LabCase[], isOnlyLab: boolean): LabCase[] {
  const candidates = cases.filter(({ isBasicCost }) => !isBasicCost);
  if (!isOnlyLab) return mainCases(overview, candidates, false);
  const mains = mainCases(overview, candidates, true);
  const withSameCode = candidates.filter(({ hasOtherCode }) => !hasOtherCode);
  const substitute = mains.every(({ hasOtherCode }) => hasOtherCode) ? mostSuitable(withSameCode) : undefined;
  const isContended = mains.some(({ sweep, threads }) => threads > 1 && sweptWorkloadOf(sweep) === 'contended');
  const alone = isContended ? mostSuitable(withSameCode.filter(({ isUncontended }) => isUncontended)) : undefined;
  return [...new Set([...mains, substitute, alone])].filter((one) => one !== undefined);
}

/** Contention grows with the threads, so only independent work can compare all CPUs of machines of different sizes. */
function allCpusRows(cases: readonly LabCase[], movedLabs: readonly MovedLab[]): KeyRow[] {
  const independent = cases.filter(({ sweep, isControl }) => sweptWorkloadOf(sweep) === 'independent' && !isControl);
  const chosen = mostParallel(independent, ({ sweep }) =>
    sweep.points.reduce((sum, side) => sum + mostThreads(side), 0),
  );
  if (chosen === undefined) return [];
  const { lab, section, subject, sweep, isComputing } = chosen;
  const occurrences = sweep.points.map((side) => side.get(mostThreads(side)) ?? []);
  const described = { kind: 'all-cpus', section, subject, ...(isComputing && { cost: 'computing' as const }) } as const;
  return [rowOf(described, { lab, occurrences }, movedLabs)];
}

function mostThreads(byThreads: ReadonlyMap<number, unknown>): number {
  return Math.max(0, ...byThreads.keys());
}

/** Compares the machines in one case, if two have a time for it. @param sides - its runs on each. */
export function leadOfCase(
  sides: SampledCase['occurrences'],
  movedLabs: readonly MovedLab[],
  context: Context,
): KeyRow | undefined {
  const occurrences = sides.map((runs) => (rankedTime(runs) === null || runs[0].cell.simulatedNetwork ? [] : runs));
  if (occurrences.filter(({ length }) => length > 0).length < 2) return undefined;
  const row = rowOf({ kind: 'lab' }, { lab: occurrences.flat()[0].record.lab.name, occurrences }, movedLabs);
  return withVerdict(row, context);
}

function rowOf(
  described: Pick<KeyRow, 'kind' | 'cost' | 'section' | 'subject' | 'label'>,
  sampled: SampledCase,
  movedLabs: readonly MovedLab[],
): KeyRow {
  const runs = sampled.occurrences.flat();
  const differs = differenceIn(runs);
  return {
    ...described,
    lab: sampled.lab,
    backend: runs[0].cell.backend,
    ...(differs && { differs }),
    ...(runs.some(restsOnModelConstant) && { restsOnModelConstant: true }),
    ...(sampled.occurrences.some((side) => isInMovedLab(side, movedLabs)) && { isInOtherPhase: true }),
    ...speedsOf([sampled]),
  };
}

/** @param cases - of one lab; at least one. */
function speedsOf(cases: readonly SampledCase[]): Omit<KeyRow, 'kind'> {
  const simulated = cases.flatMap(({ occurrences }) => occurrences.flat()).filter(({ cell }) => cell.simulated);
  const threads = cases[0].occurrences.map((_, side) => {
    const counts = cases.flatMap(({ occurrences }) => occurrences[side].map(({ cell }) => threadsOf(cell)));
    return counts.length === 0 ? null : { min: Math.min(...counts), max: Math.max(...counts) };
  });
  return {
    cases: cases.length,
    threads,
    ...speedsOver(cases),
    ...(simulated.length > 0 && { modelMargin: Math.max(...simulated.map(({ cell }) => modelMargin(cell))) }),
    // A mean of different operations has a ratio, but is not the time of anything.
    ...(cases.length === 1 && { time: timeOf(cases[0]) }),
  };
}

function timeOf(sampled: SampledCase): KeyRow['time'] {
  const { occurrences } = sampled;
  return {
    ops: occurrences.flat()[0].cell.metric.ops ?? 'operations',
    ns: occurrences.map((runs, side) => (runs.length === 0 ? null : meanNs([sampled], side))),
    cells: occurrences.map((runs) => [...new Set(runs.map(({ cell }) => cell.id))]),
  };
}

/** Built-in simulated machines differ only in their CPUs' number and in the costs of cache-line transfers and memory. */
function restsOnModelConstant({ cell, record }: Occurrence): boolean {
  if (!hasBuiltInCosts(record)) return false;
  const { threads, isIndependent } = workOf({ cell, record });
  return similarCost(cell, record)?.isModelConstant ?? (threads === 1 || isIndependent);
}

export function differenceIn(runs: readonly Occurrence[]): KeyRow['differs'] {
  if (differInCode(runs)) return 'code';
  return differInSettings(runs) ? 'parameters' : undefined;
}
