/** Single cases of a run, picked by name for a lab's overview. */

import type { Backend } from '../../contract.ts';
import { isRankable } from '../../results/caveats/ranking-rule.ts';
import type { Figure } from '../../results/format/schema.ts';
import { type Compared, outcomeClause } from '../../results/text/outcome-clause.ts';
import { type Outcome, outcomeOf } from '../../results/values/outcome.ts';
import type { SummaryRow } from '../../results/values/summary.ts';
import type { Findings, Rows } from './findings.ts';

export interface Filter extends Omit<Rows, 'take' | 'section'> {
  /** Of several, the first that the run has: a simulation has the algorithm in place of the library's object. */
  readonly subject?: string | readonly string[];
  /** Of several, the cases of all count, as for a curve whose points they share. */
  readonly section?: string | readonly string[];
  where?(row: SummaryRow, found: Findings): boolean;
}

/** What a Node.js program pays comes first. */
export const BACKENDS: readonly Backend[] = ['js', 'wasm'];

export function sectionIdsOf({ section = [] }: Filter): string[] {
  return [section].flat();
}

/** Fastest first, in the first backend that has any. */
export function pickAll(found: Findings, { subject, where, section = [], ...rows }: Filter): SummaryRow[] {
  const sections = [section].flat();
  for (const name of [subject].flat())
    for (const backend of rows.backend ? [rows.backend] : BACKENDS) {
      const picked = sections
        .flatMap((id) => found.select({ ...rows, take: 'each' }, id, backend))
        .filter((row, at, all) => all.findIndex(({ cell }) => cell.id === row.cell.id) === at)
        .filter((row) => (name ?? row.cell.subject) === row.cell.subject && (where?.(row, found) ?? true));
      if (sections.length > 1) picked.sort((a, b) => Number(a.perOpNs) - Number(b.perOpNs));
      if (picked.length > 0) return picked;
    }
  return [];
}

/** The fastest that may be ranked; else any, so that a table can say why it has no value. */
export function pick(found: Findings, filter: Filter): SummaryRow | undefined {
  const rows = pickAll(found, filter);
  return rows.find(({ cell }) => isRankable(cell, found.record)) ?? rows[0];
}

/** What using `row` instead of `than` does to the speed. Returns nothing unless the run can compare the two. */
export function versus(
  found: Findings,
  row: SummaryRow | undefined,
  than: SummaryRow | undefined,
): Outcome | undefined {
  const ratio = than && found.figure(row, than).at(0);
  return ratio && outcomeOf(found.record, ratio);
}

/** Words what using `row` instead of `than` does. Returns nothing unless the run can compare the two. */
export function versusClause(
  found: Findings,
  row: SummaryRow | undefined,
  than: SummaryRow | undefined,
  compared: Compared,
): string | undefined {
  const outcome = versus(found, row, than);
  return outcome && outcomeClause(outcome, compared);
}

/** For a sentence that is left out unless `row` gains. To word any other outcome, use `versus`. */
export function clearGain(
  found: Findings,
  row: SummaryRow | undefined,
  than: SummaryRow | undefined,
): Figure | undefined {
  const outcome = versus(found, row, than);
  return outcome?.kind === 'gain' ? outcome.figure : undefined;
}
