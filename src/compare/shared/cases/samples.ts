/** From the cells of a side to what the statistics take: for each run, its blocks. */

import { TAIL } from '../../../lab/conclude/quantities.ts';
import { whyBelowLimit } from '../../../results/caveats/limits.ts';
import { hasOfferedLoad } from '../../../results/caveats/saturation.ts';
import { typicalP99 } from '../../../results/caveats/tail.ts';
import type { Cell, LabResult, Trial } from '../../../results/format/schema.ts';
import { acrossRuns, countingRuns } from '../../../results/values/case-value.ts';
import { compareCells } from '../../../results/values/compare-cells.ts';
import { costBounds, isPositive } from '../../../results/values/series.ts';
import { type SummaryRow, summarize } from '../../../results/values/summary.ts';
import { isPlausibleNs, scoreOf, whyNoScore } from '../../../results/values/trial-score.ts';
import { withAllTrials } from '../../../results/values/trials-at-distance.ts';
import { nsPerOp } from '../../../results/values/value.ts';
import type { Block, Run } from '../../../stats/compare-runs.ts';
import { smoothedControls } from '../../../stats/distances.ts';
import { median } from '../../../stats/median.ts';
import type { FigureWithin } from '../schema.ts';
import { exclusionIn } from './cases.ts';
import type { Occurrence } from './match-cells.ts';

/** What one side has for a row. */
export interface Sample {
  /** Those with a score; none if a check failed in one of them: wrong results have no speed. */
  readonly runs: readonly Run[];
  /** The value of each of them that has enough trials at the compared distance between the CPUs. */
  readonly values: readonly number[];
  readonly trials: number;
  /** Why a run has no score, a failed check first; `null` if all have one. */
  readonly failure: string | null;
  /** Across those runs; `null` without a score. */
  readonly figure: FigureWithin | null;
}

/** What one run contributes. */
interface Measurement {
  readonly blocks: Run;
  /** As its report has it. */
  readonly reported: FigureWithin | null;
}

/** The control of figures that are not corrected for a drift of the machine. */
const STEADY = 1;

/** Nanoseconds per operation. The control is left out, since its value on one machine says nothing about another. */
export function costsOf(occurrences: readonly Occurrence[]): Sample {
  return sampleOf(occurrences, (one) => ({ blocks: [...blocksOf(one, false).values()], reported: costOf(one) }));
}

/** As `costsOf`, with the control by which the regression test corrects for a machine's drift. */
export function costsWithControls(occurrences: readonly Occurrence[]): Sample {
  return sampleOf(occurrences, (one) => ({ blocks: [...blocksOf(one, true).values()], reported: costOf(one) }));
}

/** Nanoseconds per operation; `null` unless the case may be ranked. */
export function rankedTime(occurrences: readonly Occurrence[]): FigureWithin | null {
  return exclusionIn(occurrences) ? null : costsOf(occurrences).figure;
}

/** Returns the p99 of an open loop. It merges the same runs in the same way as the median, so that it stays above that. */
export function p99Of(occurrences: readonly Occurrence[], { estimate: medianNs }: FigureWithin): number | undefined {
  const runs = countingRuns(occurrences.filter(hasScore));
  const p99s = runs.flatMap(
    (run) => (hasOfferedLoad(run.cell) ? (tabledP99(run) ?? typicalP99(run.cell)) : null) ?? [],
  );
  if (p99s.length === 0 || p99s.length < runs.length) return undefined;
  const { estimate } = acrossRuns(p99s.map((ns) => ({ estimate: ns, low: null, high: null })));
  // Stalls in almost half of a run's trials raise its trimmed mean, but not the p99 of its median trial.
  return estimate >= medianNs ? estimate : undefined;
}

/** A case has one p99, so that of the run's own table goes first. */
function tabledP99({ cell, record }: Occurrence): number | undefined {
  const values = record.overview.tables.flatMap(({ rows }) => rows.flatMap(({ figures }) => figures));
  return values.find((value) => value?.quantity === TAIL.id && value.cells.join() === cell.id)?.estimate;
}

/**
 * How many times as fast as another cell of the same run, paired by block: what slows a whole block down cancels.
 *
 * @param bases - the other cell in each run.
 * @param factor - multiplies the result.
 */
export function speedupsOf(occurrences: readonly Occurrence[], bases: readonly Occurrence[], factor = 1): Sample {
  return sampleOf(occurrences, (one) => {
    const base = bases.find(({ record }) => record === one.record);
    if (base === undefined || !hasScore(base)) return { blocks: [], reported: null };
    const theirs = blocksOf(base, false);
    const blocks = [...blocksOf(one, false)].flatMap(([at, { values }]) => {
      const other = theirs.get(at);
      return other ? [{ values: [(factor * median(other.values)) / median(values)], control: STEADY }] : [];
    });
    return { blocks, reported: scaled(compareCells(one.cell, base.cell, one.record).ratio, factor) };
  });
}

function scaled(ratio: FigureWithin | null, factor: number): FigureWithin | null {
  return (
    ratio && {
      estimate: ratio.estimate * factor,
      low: ratio.low && ratio.low * factor,
      high: ratio.high && ratio.high * factor,
    }
  );
}

function costOf({ cell, record }: Occurrence): FigureWithin | null {
  const row = reportedRows(record).get(cell);
  if (row?.perOpNs == null) return null;
  const [low, high] = row.low === null ? [null, null] : costBounds({ ...row, perOpNs: row.perOpNs });
  return { estimate: row.perOpNs, low, high };
}

const reported = new WeakMap<LabResult, ReadonlyMap<Cell, SummaryRow>>();

/** Each cell's row in its first section. Cells without a score are left out: implausible times have no statistics. */
function reportedRows(record: LabResult): ReadonlyMap<Cell, SummaryRow> {
  const known = reported.get(record);
  if (known) return known;
  const cells = record.cells.filter((cell) => whyNoScore(cell) === null);
  const rows = summarize({ ...record, cells }).flatMap(({ rows }) => rows);
  const byCell = new Map(rows.toReversed().map((row) => [row.cell, row]));
  reported.set(record, byCell);
  return byCell;
}

/** A run below its limit has not failed, but its time would make the other side seem slower. */
function hasScore({ cell, record }: Occurrence): boolean {
  return whyNoScore(cell) === null && whyBelowLimit(cell, record) === null;
}

function sampleOf(occurrences: readonly Occurrence[], measure: (one: Occurrence) => Measurement): Sample {
  const wrong = occurrences.filter(({ cell }) => !cell.checks.invariantsHeld);
  const failures = [...wrong, ...occurrences].flatMap(({ cell }) => whyNoScore(cell) ?? []);
  const scored = wrong.length > 0 ? [] : occurrences.filter(hasScore);
  const measured = scored.map((run) => ({ ...run, ...measure(run) })).filter(({ blocks }) => blocks.length > 0);
  const values = countingRuns(measured).map(valueIn);
  const figure = values.length > 0 ? acrossRuns(values) : null;
  // The uncertainty of a simulation is the model's error.
  const isSimulated = scored.some(({ cell }) => cell.simulated);
  return {
    runs: measured.map(({ blocks }) => blocks),
    values: values.map(({ estimate }) => estimate),
    trials: scored.reduce((sum, { cell }) => sum + cell.trials.length, 0),
    failure: failures[0] ?? null,
    figure: figure && isSimulated ? { ...figure, low: null, high: null } : figure,
  };
}

/** A report has no ratio, and may have no finite time, where a trial finished no operation. */
function valueIn({ blocks, reported }: Measurement): FigureWithin {
  if (reported !== null && isPositive(reported.estimate)) return reported;
  return { estimate: median(blocks.flatMap(({ values }) => values)), low: null, high: null };
}

function blocksOf({ cell, record }: Occurrence, withControl: boolean): Map<number, Block> {
  const roundTrips =
    withControl && !cell.simulated && !cell.simulatedNetwork && canMeasureDrift(record) ? controlsOf(record) : null;
  // The test finds the common range of controls for each case, and without one it still detects a large slowdown.
  const { trials: all } = (withControl && cell.selection?.stored) || cell;
  const blocks = Map.groupBy(all, ({ block }) => block);
  return new Map(
    [...blocks].map(([at, trials]) => {
      const values = trials.map((trial) => nsPerOp(cell, scoreOf(cell, trial)));
      return [at, { values, control: roundTrips === null ? STEADY : (roundTrips.get(trials[0]) ?? null) }];
    }),
  );
}

const smoothed = new WeakMap<LabResult, ReadonlyMap<Trial, number>>();

/** Returns the round trip around each trial of a run, at any distance. */
export function controlsOf(record: LabResult): ReadonlyMap<Trial, number> {
  const known = smoothed.get(record);
  if (known) return known;
  const trials = withAllTrials(record).cells.flatMap((cell) => cell.trials);
  const controls = smoothedControls(trials.filter(({ controlNs }) => isPlausibleNs(controlNs ?? 0)));
  smoothed.set(record, controls);
  return controls;
}

/** The control needs two pinned threads, and so a known topology. Other runs are compared as they are. */
export function canMeasureDrift({ machine }: LabResult): boolean {
  return machine.topology.trust !== 'unknown';
}
