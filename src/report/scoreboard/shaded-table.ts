/** A table of workloads by strategies, shaded by slowdown. Weight, marks and lightness carry its meaning, so it needs no colour. */

import { listed } from '../../io/counted.ts';
import { shortDuration, shortTimes } from '../../io/quantity.ts';
import { isSimulated } from '../../results/caveats/model-error.ts';
import { noisyNote } from '../../results/caveats/noisy-value.ts';
import type { LabResult } from '../../results/format/schema.ts';
import { timeText } from '../../results/text/caption.ts';
import { subjectName } from '../../results/text/subject-name.ts';
import { type ShownFigure, withMark } from '../../results/values/shown-figure.ts';
import {
  type RowName,
  type ShownRow,
  type ShownTable,
  type ShownValue,
  tableFromColumns,
} from '../../results/values/shown-table.ts';
import { type WorkloadCase, whyUnranked } from '../../results/values/workloads.ts';
import { type Score, UNDECIDED_MARK } from './scores.ts';

export interface ScoredRow extends RowName {
  readonly scores: readonly Score[];
}

export interface WorkloadRow extends ScoredRow {
  readonly fastest: WorkloadCase;
}

export interface ShadedTable extends ShownTable {
  readonly rows: readonly (ShownRow & WorkloadRow)[];
}

export interface ShadedContent<Row extends ScoredRow> {
  readonly title: string;
  readonly rows: readonly Row[];
  /** The first columns. The other strategies of the rows follow. */
  readonly strategies: readonly RowName[];
  readonly notes: readonly string[];
  /** The values that get a frame, and the note that says why. */
  readonly frames: { readonly scores: readonly Score[]; readonly note: string };
}

export function shadedTable<Row extends ScoredRow>(
  record: LabResult,
  { title, rows, strategies, notes, frames }: ShadedContent<Row>,
): ReturnType<typeof tableFromColumns<Row>> {
  const scores = rows.flatMap((row) => row.scores);
  const inGroups = [...Map.groupBy(strategies, ({ group }) => group).values()].flat();
  const names = new Set([...inGroups.map(({ name }) => name), ...scores.map(({ strategy }) => strategy)]);
  const columns = [...names].map((head) => ({
    head,
    group: strategies.find(({ name }) => name === head)?.group,
    description: record.subjects.find(({ name }) => subjectName(name) === head)?.title ?? head,
    values: rows.map((row) => {
      const score = row.scores.find(({ strategy }) => strategy === head);
      return score ? { ...shadedValue(score), isFramed: frames.scores.includes(score) } : null;
    }),
  }));
  const frameNotes = frames.scores.length > 0 ? [frames.note] : [];
  return tableFromColumns(title, rows, columns, { notes: [...frameNotes, ...notes, ...markNotes(record, scores)] });
}

function shadedValue(score: Score): ShownValue {
  const { row, text, shade, standing } = score;
  const tone = standing === 'unranked' || standing === 'invalid' ? 'quiet' : undefined;
  return {
    text,
    figure: markedFigure(score),
    tone,
    shade: shade ?? undefined,
    tooltip: tooltipOf(score),
    section: row.section.id,
  };
}

function markedFigure({ value, standing, isUndecided }: Score): ShownFigure | undefined {
  if (!value) return undefined;
  if (isUndecided) return withMark(value, 'undecided');
  return standing === 'unranked' ? withMark(value, 'unranked') : value;
}

function tooltipOf({ row, standing, ratio, isMinRatio, text, isOtherQuantity }: Score): string {
  if (standing === 'invalid') return row.failure ?? text;
  if (standing === 'unordered') return text;
  if (isOtherQuantity)
    return `${text}, ${isMinRatio ? 'at least ' : ''}${shortTimes(ratio)} the best value of this row`;
  return `The ${timeText([row.cell])} is ${shortDuration(Number(row.perOpNs))}, or ${shortTimes(ratio)} that of the fastest.`;
}

function markNotes(record: LabResult, scores: readonly Score[]): string[] {
  const unranked = scores
    .filter(({ standing }) => standing === 'unranked')
    .map(({ strategy, row }) => `${strategy} ${whyUnranked(row.cell, record)}`);
  const doubt = isSimulated(record)
    ? 'is within the simulation’s error of the fastest'
    : 'is not clearly slower than the fastest';
  const notes = [
    scores.some(({ value }) => value?.marks.includes('noisy')) && noisyNote(record),
    scores.some(({ isUndecided }) => isUndecided) && `${UNDECIDED_MARK}\u00a0marks a value that ${doubt}.`,
    unranked.length > 0 && `A value in parentheses is not ranked, because ${listed([...new Set(unranked)])}.`,
  ];
  return notes.filter((note) => note !== false);
}
