/** The sum of each student's marks. */
import { csvLine } from '../../results/format/csv.ts';
import type { MarkedRow } from './carry-marks.ts';
import { markValue } from './marking-table.ts';

export interface MarkTotal {
  readonly student: string;
  readonly name: string;
  readonly total: number;
  /** This many rows still need a mark, so the total is final only at 0. A blank answer needs none. */
  readonly unmarked: number;
}

export function markTotals(rows: readonly MarkedRow[]): MarkTotal[] {
  return Array.from(
    Map.groupBy(rows, ({ student }) => student),
    ([student, own]) => {
      const sum = own.reduce((total, { mark }) => total + (markValue(mark) ?? 0), 0);
      // Rounding removes binary errors, as in 0.1 + 0.2.
      return { student, name: own[0].name, total: Number(sum.toFixed(9)), unmarked: own.filter(needsMark).length };
    },
  );
}

export function hasInvalidMark({ mark }: MarkedRow): boolean {
  return mark !== '' && markValue(mark) === null;
}

export function needsMark(row: MarkedRow): boolean {
  if (row.mark !== '') return hasInvalidMark(row);
  return ['answered', 'unreadable', 'see file'].includes(row.status) || row.review !== '';
}

export function totalsCsv(totals: readonly MarkTotal[]): string {
  const rows = totals.map(({ student, name, total, unmarked }) => [student, name, total, unmarked]);
  return `\ufeff${[['student', 'name', 'total', 'unmarked'], ...rows].map(csvLine).join('')}`;
}
