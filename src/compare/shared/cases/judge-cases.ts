/** The values of each case on each side, and the regression test of each side against the first. */

import { distortionOf } from '../../../results/caveats/disturbance.ts';
import { quotientOf } from '../../../results/values/case-value.ts';
import { compareRuns } from '../../../stats/compare-runs.ts';
import { type CaseCompared, type Judged, judgeRuns } from '../../../stats/judge-runs.ts';
import { median } from '../../../stats/median.ts';
import { welch } from '../../../stats/welch.ts';
import { sideName } from '../runs/side-names.ts';
import type { Against, KeyRow, LabComparison, Measured } from '../schema.ts';
import { differInSettings, exclusionIn, type Occurrence, setupOf } from './cases.ts';
import { differInCode, differInScenario } from './other-code.ts';
import { type Place, type PlannedRow, type PlannedTable, planCosts, planRatios } from './plan-tables.ts';
import { p99Of, type Sample } from './samples.ts';

/** How the question that is asked affects the verdicts. */
export interface VerdictRules {
  readonly sample: (runs: readonly Occurrence[]) => Sample;
  /** Whether a case that may not be ranked, such as a saturated queue, gets a verdict. */
  readonly judgesExcluded: boolean;
  /** Whether the runs have the controls that show a drift of their machine. */
  readonly hasControls: boolean;
  /** The verdicts that become inconclusive if the benchmark loop differs. */
  readonly doubtedWithOtherLoop: readonly Against['verdict'][];
  readonly leadOf?: (row: PlannedRow) => KeyRow | undefined;
}

/** @param reference - with a subject, tables of the speedups over it precede those of the times. */
export function judgeCases(
  places: readonly Place[],
  reference: string | null,
  floor: number,
  rules: VerdictRules,
): LabComparison['tables'] {
  const ratios = reference === null ? [] : planRatios(places, reference);
  return [ratios, planCosts(places, rules.sample)].flatMap((planned) => judgeTables(planned, floor, rules));
}

/** Verdicts are controlled over all tables together. */
function judgeTables(planned: readonly PlannedTable[], floor: number, rules: VerdictRules): LabComparison['tables'] {
  const pairs = planned.flatMap((table) => table.rows.flatMap((row) => pairsOf(table, row, rules)));
  const judged = judgeRuns(
    pairs.map(({ compared }) => compared),
    floor,
  );
  const byRow = Map.groupBy(
    pairs.map((pair, at) => ({ ...pair, ...judged[at] })),
    ({ row }) => row,
  );
  return planned.map((table) => ({
    ...table,
    rows: table.rows.map((row) => ({
      cell: row.cell.id,
      subject: row.cell.subject,
      label: row.label,
      role: row.role,
      backend: row.cell.backend,
      threads: row.cell.threads,
      params: row.cell.params,
      sides: row.samples.map((sample, at) => measuredOf(sample, row.occurrences[at], table.quantity === 'cost')),
      against: (byRow.get(row) ?? []).map((pair) => againstFirst(pair, table.quantity === 'cost', rules)),
      ...(table.quantity === 'cost' && rules.leadOf && { lead: rules.leadOf(row) }),
    })),
  }));
}

interface Pair {
  readonly row: PlannedRow;
  readonly at: number;
  readonly compared: CaseCompared;
}

/** Each side that has a score against the first one, if that has one. */
function pairsOf({ quantity }: PlannedTable, row: PlannedRow, { judgesExcluded }: VerdictRules): Pair[] {
  const [first, ...others] = row.samples;
  if (first.runs.length === 0) return [];
  return others.flatMap(({ runs }, nth) => {
    if (runs.length === 0) return [];
    if (!judgesExcluded && [row.occurrences[0], row.occurrences[nth + 1]].some(exclusionIn)) return [];
    const compared = quantity === 'cost' ? compareRuns(first.runs, runs) : compareRuns(runs, first.runs);
    const distortion = Math.max(medianDistortion(row.occurrences[0]), medianDistortion(row.occurrences[nth + 1]));
    return [{ row, at: nth + 1, compared: { ...compared, distortion } }];
  });
}

function medianDistortion(runs: readonly Occurrence[]): number {
  return median(runs.map(({ cell }) => distortionOf(cell)));
}

function measuredOf(sample: Sample, occurrences: readonly Occurrence[], isCost: boolean): Measured | null {
  if (occurrences.length === 0) return null;
  const { runs, trials, failure, figure } = sample;
  const setup = setupOf(occurrences[0].cell, occurrences[0].record);
  const excluded = (figure !== null || failure === null) && exclusionIn(occurrences)?.word;
  const p99Ns = isCost && figure && !excluded && p99Of(occurrences, figure);
  return {
    runs: runs.length,
    trials,
    figure,
    setup,
    ...(failure !== null && { failure }),
    ...(excluded && { excluded }),
    ...(p99Ns && { p99Ns }),
  };
}

function againstFirst(
  { row, at, compared, ...judged }: Pair & Judged,
  isCost: boolean,
  { hasControls, doubtedWithOtherLoop }: VerdictRules,
): Against {
  const { test, drift } = judged.evidence;
  const [over, under] = isCost ? [row.samples[0], row.samples[at]] : [row.samples[at], row.samples[0]];
  // With a single run on a side nothing is tested.
  const interval =
    test && Math.min(over.values.length, under.values.length) > 1 ? welch(over.values, under.values).ratio : null;
  const runs = [...row.occurrences[0], ...row.occurrences[at]];
  const hasOtherScenario = differInScenario(runs);
  const isInDoubt = hasOtherScenario && doubtedWithOtherLoop.includes(judged.verdict);
  return {
    side: sideName(at),
    ratio: quotientOf(over.figure?.estimate ?? 1, under.figure?.estimate ?? 1, interval),
    tested: test?.ratio ?? null,
    verdict: isInDoubt ? 'inconclusive' : judged.verdict,
    obstacle: isInDoubt ? 'scenario' : judged.obstacle,
    moreRuns: judged.moreRuns,
    drift: isCost && hasControls ? (drift?.ratio.estimate ?? null) : null,
    excludesSlowdown: judged.excludesSlowdown,
    phase: isCost && hasControls && judged.evidence === compared ? compared.phase : null,
    isSameCode: isSameCode(row.occurrences[0], row.occurrences[at]),
    ...(hasOtherScenario && { hasOtherScenario }),
    ...(differInSettings(runs) && { hasOtherParameters: true }),
  };
}

/** Files before the code was hashed without its comments tell only that nothing at all has changed. */
function isSameCode(ours: readonly Occurrence[], theirs: readonly Occurrence[]): boolean | null {
  const cells = [...ours, ...theirs].map(({ cell }) => cell);
  if (cells.every((cell) => cell.subjectCodeHash && cell.scenarioCodeHash)) return !differInCode([...ours, ...theirs]);
  return new Set(cells.map(({ subjectHash }) => subjectHash)).size === 1 ? true : null;
}
