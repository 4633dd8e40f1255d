/**
 * Raw trials to the figures of a section: what the terminal's table, the page and the charts all show.
 */

import type { IntervalOptions } from '../../stats/paired-blocks.ts';
import type { Verdict } from '../../stats/verdict.ts';
import { type Doubt, findDoubts } from '../caveats/doubts.ts';
import { BELOW_LIMIT, whyBelowLimit } from '../caveats/limits.ts';
import { type NoiseFloor, noiseFloor } from '../caveats/noise-floor.ts';
import { labelMarks } from '../caveats/placement-doubts.ts';
import { CPUS_MOVED } from '../caveats/ranking-rule.ts';
import type { Cell, LabResult, Section } from '../format/schema.ts';
import { isSeries } from '../format/series-trial.ts';
import { rowLabels, sweepValue, withDetails } from '../text/row-label.ts';
import { rowStyles } from '../text/row-styles.ts';
import { caseValue } from './case-value.ts';
import { compareCells, type Ratio } from './compare-cells.ts';
import { resamplingOf } from './resampling.ts';
import { cellValues, failureOf, nsPerOp } from './value.ts';

export { noiseFloor } from '../caveats/noise-floor.ts';
export { type Ratio, ratioTo } from './compare-cells.ts';

/** `broken`: an invariant failed, so there is no score. `no result`: crashed, hung, was refused, or made no progress. */
export type VerdictWord =
  | Verdict
  | 'baseline'
  | 'broken'
  | 'no result'
  | 'not modelled'
  | typeof BELOW_LIMIT
  | typeof CPUS_MOVED;

export interface SummaryRow {
  readonly cell: Cell;
  readonly label: string;
  /** Its colour, shape and dashes in charts (../text/row-styles.ts). */
  readonly style: number;
  /** Value of the section's swept parameter. */
  readonly x: number | null;
  /** Trials. */
  readonly n: number;
  /** The typical value, a trimmed mean of the blocks' medians (stats/paired-blocks.ts), in the metric's unit; `null` without a score. */
  readonly median: number | null;
  /** Its 95 % confidence interval within this process; `null` with fewer than 6 blocks, or one without progress. */
  readonly low: number | null;
  readonly high: number | null;
  /** How many times better than the baseline; above 1 is better whatever the metric. `null` for the baseline itself. */
  readonly ratio: Ratio | null;
  /** `null` where the section has no baseline with a score. */
  readonly verdict: VerdictWord | null;
  /** About how many more trials would decide an inconclusive ratio; `null` where that cannot be said. */
  readonly moreTrials: number | null;
  readonly doubts: readonly Doubt[];
  /** Trials in measured order, in the metric's unit; empty without a score. */
  readonly values: readonly number[];
  readonly perOpNs: number | null;
  /** Why there is no score, in a sentence. */
  readonly failure: string | null;
}

export interface SectionSummary {
  readonly section: Section;
  readonly rows: readonly SummaryRow[];
  /** The baseline's row; `null` where there is none, or none with a score. */
  readonly baseline: SummaryRow | null;
  /** Ratios closer to 1 than this count as the same. */
  readonly floor: NoiseFloor;
}

/** Finished records are not changed, so each is summarized once. */
const known = new WeakMap<LabResult, SectionSummary[]>();

/** The sections of a record in its order, each with a row per cell in the section's order. Deterministic. */
export function summarize(record: LabResult): SectionSummary[] {
  const summaries = known.get(record) ?? summarizeSections(record);
  known.set(record, summaries);
  return summaries;
}

function summarizeSections(record: LabResult): SectionSummary[] {
  const cells = new Map(record.cells.map((cell) => [cell.id, cell]));
  const labelled = record.sections.map((section) => labelledCells(section, cells, record));
  const [, ...styles] = rowStyles([firstCurveRows(record, labelled.flat()), ...labelled]);
  return record.sections.map((section, at) => {
    const baseline = scoredBaseline(section, cells, record);
    const rows = labelled[at].map(({ cell, label }) => ({
      ...summarizeCell(cell, label, section, baseline, record),
      style: styles[at].get(label) ?? 0,
    }));
    const row = rows.find(({ cell }) => cell === baseline) ?? null;
    return { section, rows, baseline: row, floor: noiseFloor(record) };
  });
}

/** The lines of a report's first curve get the most distinct colours. A run that is being concluded has no tables yet. */
function firstCurveRows<Row extends Pick<SummaryRow, 'cell'>>({ overview }: LabResult, rows: readonly Row[]): Row[] {
  const lines = overview?.tables.find(({ curve }) => curve)?.rows ?? [];
  return lines.flatMap(({ cells }) => rows.find(({ cell }) => cells.includes(cell.id)) ?? []);
}

function labelledCells(
  section: Section,
  cells: ReadonlyMap<string, Cell>,
  record: LabResult,
): Pick<SummaryRow, 'cell' | 'label'>[] {
  const chosen = section.cells.map((id) => cells.get(id)).filter((cell) => cell !== undefined);
  const labels = rowLabels(chosen, section);
  return chosen.map((cell) => {
    const marks = failureOf(cell) === null ? labelMarks(cell, chosen, record) : [];
    return { cell, label: withDetails(labels.get(cell.id) ?? cell.subject, marks) };
  });
}

function scoredBaseline({ baseline }: Section, cells: ReadonlyMap<string, Cell>, record: LabResult): Cell | null {
  const cell = baseline === null ? undefined : cells.get(baseline);
  return cell === undefined || whyNoValue(cell, record) !== null ? null : cell;
}

function whyNoValue(cell: Cell, record: LabResult): string | null {
  if (cell.selection?.blocks === 'none') return 'No trial had the reported distance between the CPUs.';
  return failureOf(cell) ?? whyBelowLimit(cell, record);
}

function summarizeCell(
  cell: Cell,
  label: string,
  section: Section,
  baseline: Cell | null,
  record: LabResult,
): Omit<SummaryRow, 'style'> {
  const row = { cell, label, x: sweepValue(cell, section.x), n: cell.trials.length };
  const failure = whyNoValue(cell, record);
  if (failure !== null) {
    const none = { median: null, low: null, high: null, ratio: null, moreTrials: null, perOpNs: null };
    return { ...row, ...none, verdict: verdictWithoutValue(cell), doubts: [], values: [], failure };
  }
  const comparison = against(cell, baseline, record);
  const estimate = estimateBeside(cell, baseline, comparison.ratio, resamplingOf(record));
  return {
    ...row,
    ...estimate,
    ...comparison,
    doubts: findDoubts(cell, record),
    values: cellValues(cell),
    perOpNs: nsPerOp(cell, estimate.median),
    failure,
  };
}

function verdictWithoutValue(cell: Cell): VerdictWord {
  if (failureOf(cell) === null) return cell.selection?.blocks === 'none' ? CPUS_MOVED : BELOW_LIMIT;
  return cell.error === undefined && !cell.checks.invariantsHeld ? 'broken' : 'no result';
}

function against(
  cell: Cell,
  baseline: Cell | null,
  record: LabResult,
): Pick<SummaryRow, 'ratio' | 'verdict' | 'moreTrials'> {
  if (baseline === null) return { ratio: null, verdict: null, moreTrials: null };
  if (cell === baseline) return { ratio: null, verdict: 'baseline', moreTrials: null };
  return compareCells(cell, baseline, record);
}

type Estimate = Pick<SummaryRow, 'low' | 'high'> & { readonly median: number };

/** The value of a cell with a score. @param ratio - to `baseline`; `null`: they are not compared. */
export function estimateBeside(
  cell: Cell,
  baseline: Cell | null,
  ratio: Ratio | null,
  options: IntervalOptions,
): Estimate {
  const own = estimateOf(cell, options);
  return baseline && ratio && !isSeries(cell) ? anchored(own, cell, estimateOf(baseline, options), ratio) : own;
}

function estimateOf(cell: Cell, options: IntervalOptions): Estimate {
  const { estimate, low, high } = caseValue(cell, options);
  return { median: estimate, low, high };
}

/**
 * The estimate that the baseline and the ratio imply. It differs from the cell's own only where the two were measured in
 * different blocks, as in an interrupted run: a change of the machine between those blocks must not count for either.
 */
function anchored(own: Estimate, cell: Cell, baseline: Estimate, { estimate }: Ratio): Estimate {
  const value = baseline.median * (cell.metric.better === 'higher' ? estimate : 1 / estimate);
  const scale = value / own.median;
  if (Math.abs(scale - 1) < ROUNDING) return own;
  return { median: value, low: own.low && own.low * scale, high: own.high && own.high * scale };
}

const ROUNDING = 1e-9;
