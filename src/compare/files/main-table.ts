import type { Answer } from '../answer.ts';
import { sectionsOf } from '../shared/compare-cases.ts';
import type { SpeedTable } from '../shared/tables/speed-table.ts';
import { caseTable } from '../shared/tables/time-tables.ts';
import { largestChanges } from '../shared/words.ts';

/** Returns the table of the slide and the CSV file. For versions on one machine, it has all cases, the largest change first. */
export function mainTable({ sides, comparison, opening }: Answer): SpeedTable {
  if (opening.main !== undefined) return opening.main;
  const compared = sectionsOf(sides, comparison).flatMap(({ rows }) => rows);
  const runs = new Map(compared.map(({ result, occurrences }) => [result, occurrences]));
  const cases = largestChanges(comparison).map(({ name, row }) => ({ name, row, runs: runs.get(row) ?? [] }));
  return { ...caseTable('Time per operation', cases, comparison), seriesBars: 'by row' };
}
