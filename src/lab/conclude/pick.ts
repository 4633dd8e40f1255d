/** Single cases of a run, picked by name for a lab's overview. */
import type { Backend } from '../../contract.ts';
import { isRankable } from '../../results/caveats/ranking-rule.ts';
import type { Figure } from '../../results/format/schema.ts';
import { minGain } from '../../results/values/contest.ts';
import type { SummaryRow } from '../../results/values/summary.ts';
import type { Findings, Rows } from './findings.ts';

export interface Filter extends Omit<Rows, 'take'> {
  /** Of several, the first that the run has: a simulation has the algorithm in place of the library's object. */
  readonly subject?: string | readonly string[];
  where?(row: SummaryRow, found: Findings): boolean;
}

/** What a Node.js program pays comes first. */
export const BACKENDS: readonly Backend[] = ['js', 'wasm'];

/** Fastest first, in the first backend that has any. */
export function pickAll(found: Findings, { subject, where, ...rows }: Filter): SummaryRow[] {
  for (const name of [subject].flat())
    for (const backend of rows.backend ? [rows.backend] : BACKENDS) {
      const picked = found
        .select({ ...rows, take: 'each' }, '', backend)
        .filter((row) => (name ?? row.cell.subject) === row.cell.subject && (where?.(row, found) ?? true));
      if (picked.length > 0) return picked;
    }
  return [];
}

/** The fastest that may be ranked; else any, so that a table can say why it has no value. */
export function pick(found: Findings, filter: Filter): SummaryRow | undefined {
  const rows = pickAll(found, filter);
  return rows.find(({ cell }) => isRankable(cell, found.record)) ?? rows[0];
}

/** How many times as fast `row` is, if that is beyond the noise, or the error of a simulation. */
export function clearGain(
  found: Findings,
  row: SummaryRow | undefined,
  than: SummaryRow | undefined,
): Figure | undefined {
  if (!row || !than) return undefined;
  return found.figure(row, than).find(({ low }) => (low ?? 0) > minGain(found.record, row.cell));
}
