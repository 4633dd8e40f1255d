import type { FigureWithin, Measured, Row, SectionResults } from '../schema.ts';
import { type Candidate, cellsKey, type Place } from './plan-tables.ts';

export interface ComparedCase extends Candidate {
  /** Its times. */
  readonly result: Row;
}

export interface ComparedSection extends Place {
  readonly rows: readonly ComparedCase[];
}

/** @param tables - those that were planned from these places. */
export function withResults(places: readonly Place[], tables: readonly SectionResults[]): ComparedSection[] {
  const rows = tables.flatMap(({ quantity, rows }) => (quantity === 'cost' ? rows : []));
  const results = new Map<string, Row>();
  const resultOf = (row: Candidate) => {
    const result = results.get(cellsKey(row)) ?? rows[results.size];
    results.set(cellsKey(row), result);
    return result;
  };
  return places.map((place) => ({ ...place, rows: place.rows.map((row) => ({ ...row, result: resultOf(row) })) }));
}

/** The gate also judges a case that another lab stands in for. A mean must not count that as a whole lab. */
export function ofSharedLabs(sections: readonly ComparedSection[]): readonly ComparedSection[] {
  const shared = sections.filter(({ record, rows }) =>
    rows.some(({ occurrences }) => occurrences.filter(([one]) => one?.record.lab.name === record.lab.name).length > 1),
  );
  return shared.length > 0 ? shared : sections;
}

/** `null` for a value that no chart or ranking may show. */
export function rankedFigure(side: Pick<Measured, 'figure' | 'excluded'> | null): FigureWithin | null {
  return side?.excluded === undefined ? (side?.figure ?? null) : null;
}
