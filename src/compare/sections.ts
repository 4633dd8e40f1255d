/** The sections of a comparison with all their cases and results. Its tables have each cell only once. */
import { partsOf } from '../results/row-label.ts';
import { type Candidate, cellsKey, type Place, pointOf } from './plan-tables.ts';
import { costsOf } from './samples.ts';
import type { FigureWithin, Row, Table } from './schema.ts';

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

/** The algorithms that compete with this case, itself included, whichever sides measured them. */
export function rivalsOf(row: Candidate, { rows, unmatched }: Place): Candidate[] {
  const traits = (one: Candidate) =>
    [one.cell.backend, one.role, partsOf(one.label)[1], one.section.x === 'threads' || one.x, isControl(one)].join();
  const threadsOn = ({ occurrences }: Candidate, side: number) => occurrences[side].at(0)?.cell.threads;
  // An equal role is not enough: the 2 threads of a small machine also match 2 threads of a large one.
  const hasSameThreads = (one: Candidate) =>
    one.occurrences.every(
      (own, side) => own.length === 0 || (threadsOn(row, side) ?? threadsOn(one, side)) === threadsOn(one, side),
    );
  // Another placement of the same algorithm is no rival.
  const isNew = ({ cell, plan }: Candidate) =>
    !plan.comparesPlacements || rows.every((one) => one.cell.subject !== cell.subject);
  return [...rows, ...unmatched.filter(isNew)].filter(
    (one) => traits(one) === traits(row) && (row.section.x !== 'threads' || hasSameThreads(one)),
  );
}

/** `null` if the side has no result for any of them. */
export function fastestOn(side: number, rows: readonly Candidate[]): { row: Candidate; time: FigureWithin } | null {
  const timed = rows.flatMap((row) => {
    const { figure } = costsOf(row.occurrences[side], false);
    return figure ? [{ row, time: figure }] : [];
  });
  return timed.sort((a, b) => a.time.estimate - b.time.estimate)[0] ?? null;
}

/** Controls, such as a bare atomic exchange among locks, are no strategy that one could use. */
export function isControl({ record, cell }: Candidate): boolean {
  return record.subjects.some(({ name, facts }) => name === cell.subject && Object.hasOwn(facts, 'control'));
}
