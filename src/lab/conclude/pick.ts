/** Single cases of a run, picked by name for a lab's overview. */

import type { Backend } from '../../contract.ts';
import { isRankable } from '../../results/caveats/ranking-rule.ts';
import type { Figure } from '../../results/format/schema.ts';
import { statedValue } from '../../results/text/figure-text.ts';
import { type Undecided, undecidedOf, undecidedPredicate } from '../../results/text/undecided.ts';
import { cellsOf } from '../../results/text/words.ts';
import { type Direction, directionOf, MAX_TIE_RATIO } from '../../results/values/contest.ts';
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

/** `unclear`: the difference is within the noise, or the error of a simulation. A `figure` is that of the faster case over the slower. */
export type Outcome =
  | { readonly kind: Direction; readonly figure: Figure; readonly undecided?: Undecided }
  | { readonly kind: 'not measured'; readonly figure?: undefined; readonly undecided?: undefined };

/** What using `row` instead of `than` does. */
export function versus(found: Findings, row: SummaryRow | undefined, than: SummaryRow | undefined): Outcome {
  if (!row || !than) return { kind: 'not measured' };
  const [[gain], [loss]] = [found.figure(row, than), found.figure(than, row)];
  if (!gain || !loss) return { kind: 'not measured' };
  const kind = directionOf(found.record, gain);
  if (kind !== 'unclear') return { kind, figure: kind === 'gain' ? gain : loss };
  const undecided = undecidedOf(gain, cellsOf(found.record));
  return { kind, figure: gain.estimate >= 1 ? gain : loss, ...(undecided && { undecided }) };
}

/** The predicate of a sentence: `takes 3.0x as long as postMessage`. */
export function outcomeText({ kind, figure, undecided }: Outcome, than: string): string {
  if (kind === 'not measured') return `was not compared with ${than}`;
  if (kind === 'gain') return `is ${statedValue(figure)} as fast as ${than}`;
  if (kind === 'loss') return `takes ${statedValue(figure)} as long as ${than}`;
  if (undecided) return undecidedPredicate(undecided, than);
  const isClose = (figure.high ?? Infinity) <= MAX_TIE_RATIO;
  return isClose ? `is about as fast as ${than}` : `is not clearly faster or slower than ${than}`;
}

/** A clause, such as `it ${outcomeText(outcome, than)}`, with the outcome that it states. */
export type Clause = readonly [text: string, outcome: Outcome];

/** Joins two clauses with "and" or "but". An undecided outcome ends in a caveat with a "but" of its own, so it gets its own sentence. */
export function joinClauses([first, firstOutcome]: Clause, [second, secondOutcome]: Clause): string {
  if (firstOutcome.undecided || secondOutcome.undecided)
    return `${first}. ${second[0].toUpperCase()}${second.slice(1)}`;
  return `${first}, ${firstOutcome.kind === secondOutcome.kind ? 'and' : 'but'} ${second}`;
}

/** For a sentence that is left out unless `row` gains. To word any other outcome, use `versus`. */
export function clearGain(
  found: Findings,
  row: SummaryRow | undefined,
  than: SummaryRow | undefined,
): Figure | undefined {
  const { kind, figure } = versus(found, row, than);
  return kind === 'gain' ? figure : undefined;
}
