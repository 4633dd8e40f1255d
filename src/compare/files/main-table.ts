import type { SpeedTable } from '../shared/tables/speed-table.ts';
import type { Answer } from '../shown-answer.ts';

/** Returns the table of the slide and the CSV file. Without a table of its own, it has all cases, the largest change first. */
export function mainTable({ opening, cases, caseTable }: Answer): SpeedTable {
  return opening.main ?? { ...caseTable('Time per operation', cases), seriesBars: 'by row' };
}
