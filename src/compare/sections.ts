/** The sections of a comparison with all their cases and results. Its tables have each cell only once. */
import { partsOf } from '../results/text/row-label.ts';
import type { Occurrence } from './cases.ts';
import { type Candidate, cellsKey, type Place, pointOf } from './plan-tables.ts';
import type { Row, Table } from './schema.ts';

export interface ComparedCase extends Candidate {
  /** Its times. */
  readonly result: Row;
}

export interface ComparedSection extends Place {
  readonly rows: readonly ComparedCase[];
}

/** @param tables - those that were planned from these places. */
export function withResults(places: readonly Place[], tables: readonly Table[]): ComparedSection[] {
  const rows = tables.flatMap(({ quantity, rows }) => (quantity === 'cost' ? rows : []));
  const results = new Map<string, Row>();
  const resultOf = (row: Candidate) => {
    const result = results.get(cellsKey(row)) ?? rows[results.size];
    results.set(cellsKey(row), result);
    return result;
  };
  return places.map((place) => ({ ...place, rows: place.rows.map((row) => ({ ...row, result: resultOf(row) })) }));
}

/** What tells a case from those of the same subject and backend: `99 % reads`, `batch 16`. */
export function situationOf(row: Candidate): string[] {
  return [...partsOf(row.label)[1], pointOf(row) ?? []].flat();
}

/** Controls, such as a bare atomic exchange among locks, are no strategy that one could use. */
export function isControl({ record, cell }: Occurrence): boolean {
  return record.subjects.some(({ name, facts }) => name === cell.subject && Object.hasOwn(facts, 'control'));
}
