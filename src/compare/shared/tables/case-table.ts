/** A table with a row for each case, and its value on each side. */

import { duration } from '../../../io/quantity.ts';
import { RATE } from '../../../lab/conclude/quantities.ts';
import { hasWideInterval, NOISY_MARK } from '../../../results/caveats/noisy-value.ts';
import type { TableValue } from '../../../results/format/schema.ts';
import { shownFigure, sourceOf } from '../../../results/values/shown-figure.ts';
import { preciseText, type ShownValue } from '../../../results/values/shown-table.ts';
import { MIN_SERIES_RUNS } from '../../../stats/series-ratio.ts';
import type { Occurrence } from '../cases/cases.ts';
import { costsOf } from '../cases/samples.ts';
import type { ComparedSection } from '../cases/sections.ts';
import type { FigureWithin, LabComparison, Measured, Row } from '../schema.ts';
import { sizeOfChange } from '../words.ts';
import { differenceLegend, markedName, type SpeedRow, type SpeedTable, withThreadCounts } from './speed-table.ts';

/** A time in nanoseconds becomes a rate in millions per second. */
const NS_PER_MICROSECOND = 1e3;

export interface NamedCase {
  readonly name: string;
  readonly row: Row;
  /** Its runs on each side. A row of ratios has none. */
  readonly runs: SpeedRow['runs'];
}

/** Writes one side's figure of a case. */
export type ValueFormat = (figure: FigureWithin, runs: readonly Occurrence[]) => ShownValue;

/** Each question builds this table with its own comparison of the sides. */
export type CaseTable = (title: string, cases: readonly NamedCase[], format?: ValueFormat) => SpeedTable;

/** Returns the cases that a side shares with the first one, beginning with the largest change. */
export function casesBySize({ tables }: LabComparison, sections: readonly ComparedSection[]): NamedCase[] {
  const runs = runsByRow(sections);
  const cases = tables.flatMap(({ quantity, title, rows }) =>
    quantity === 'cost'
      ? rows.map((row) => ({ name: `${title}: ${row.label}, ${row.backend}`, row, runs: runs.get(row) ?? [] }))
      : [],
  );
  return cases.filter(({ row }) => row.against.length > 0).sort((a, b) => sizeOfChange(b.row) - sizeOfChange(a.row));
}

export function runsByRow(sections: readonly ComparedSection[]): Map<Row, SpeedRow['runs']> {
  return new Map(sections.flatMap(({ rows }) => rows.map(({ result, occurrences }) => [result, occurrences] as const)));
}

/** Cases match by their role, so the sides may differ in their thread counts. */
export function caseRow({ name, row, runs }: NamedCase, format: ValueFormat = shownTime): SpeedRow {
  const { lead } = row;
  const label = withThreadCounts(name, lead?.threads.map((own) => own?.max) ?? []);
  const bySide = row.sides.map((side, at) => measuredValue(side, runs[at] ?? [], format));
  return {
    name: markedName(label, lead),
    label,
    differs: lead?.differs,
    bySide,
    runs: bySide.map((_, at) => runs[at] ?? []),
    lead,
  };
}

export function caseNotes(cases: readonly NamedCase[]): string[] {
  const notes = differenceLegend(cases.map(({ row }) => row.lead?.differs));
  const isSaturated = cases.some(({ row }) => row.sides.some((side) => side?.excluded === 'saturated'));
  return isSaturated ? [...notes, '“saturated” means that the queue could not keep up with the load.'] : notes;
}

/** `34.9 ns`, `2.10 µs, p99 35.0 µs`, `saturated`, `failed`; `null` without a measurement. */
function measuredValue(side: Measured | null, runs: readonly Occurrence[], format: ValueFormat): ShownValue | null {
  if (side?.excluded !== undefined) return { text: side.excluded };
  if (!side?.figure) return side?.failure === undefined ? null : { text: 'failed', tone: 'bad', remark: side.failure };
  if (side.p99Ns === undefined) return format(side.figure, runs);
  // An interval after an open loop's p99 would seem to be that of the p99.
  const value = format({ ...side.figure, low: null, high: null }, runs);
  return { ...value, text: `${value.text}, p99 ${duration(side.p99Ns)}` };
}

export function shownTime(time: FigureWithin, runs: readonly Occurrence[]): ShownValue {
  return shownValue({ ...time, cells: [], quantity: 'cost', unit: 'ns' }, isNoisyTime(time, runs), runs);
}

/** Shows a time per operation as the lab's report does: as a rate, unless the case measures a latency. */
export function shownInMetric(time: FigureWithin, runs: readonly Occurrence[]): ShownValue {
  if (runs[0].cell.metric.unit === 'ns') return shownTime(time, runs);
  const { estimate, low, high } = time;
  const rate = {
    estimate: NS_PER_MICROSECOND / estimate,
    low: high && NS_PER_MICROSECOND / high,
    high: low && NS_PER_MICROSECOND / low,
  };
  return shownValue({ ...rate, cells: [], quantity: RATE.id, unit: RATE.unit }, isNoisyTime(time, runs), runs);
}

function shownValue(value: TableValue, isNoisy: boolean, runs: readonly Occurrence[]): ShownValue {
  const figure = shownFigure(isNoisy ? { ...value, isNoisy } : value, sourceOf(runs.map(({ cell }) => cell)));
  return { text: `${isNoisy ? NOISY_MARK : ''}${preciseText(value)}`, figure };
}

/** The confidence interval of a short series is wide however well its runs agree, so their own spread decides. */
function isNoisyTime(time: FigureWithin, runs: readonly Occurrence[]): boolean {
  if (time.low === null || runs.length === 1 || runs.length >= MIN_SERIES_RUNS) return hasWideInterval(time);
  const { values } = costsOf(runs);
  return hasWideInterval(values.length > 1 ? { low: Math.min(...values), high: Math.max(...values) } : time);
}
