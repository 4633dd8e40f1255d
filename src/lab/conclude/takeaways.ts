/** The usual answers to a section's question. Each changes one thing at a time, within one backend. */

import type { AnySubject, Backend, Params } from '../../contract.ts';
import { counted } from '../../io/counted.ts';
import type { Cell } from '../../results/format/schema.ts';
import { statedClause } from '../../results/text/figure-text.ts';
import { oversubscriptionText } from '../../results/text/oversubscription.ts';
import { sweepValue } from '../../results/text/row-label.ts';
import { backendName } from '../../results/text/series-style.ts';
import { speedupClause } from '../../results/text/speedup-clause.ts';
import { subjectName } from '../../results/text/subject-name.ts';
import { cellsOf } from '../../results/text/words.ts';
import type { Contest } from '../../results/values/baseline-contest.ts';
import { threadsOf } from '../../results/values/case-roles.ts';
import { marginOf } from '../../results/values/contest.ts';
import type { SummaryRow } from '../../results/values/summary.ts';
import { cpusOf } from '../../results/values/usable-cpus.ts';
import { contestIn } from './advise.ts';
import type { Candidates, Comparison, TakeawaySpec } from './claims.ts';
import type { Findings } from './findings.ts';

/** Begins a sentence. A function gets the first of its cases. */
type Lead = string | ((cell: Cell, found: Findings) => string);

/** The lead `With 16 threads`, or `With 8 threads on 2 CPUs`. */
export function withThreads(cell: Cell, found: Findings): string {
  return `With ${threadsOnCpus(cell, found)}`;
}

/** The lead `On 2 CPUs`, for a comparison of two thread counts on the same CPUs. */
export function onCpus(cell: Cell, { record }: Findings): string {
  return `On ${counted(cpusOf(cell, record), 'CPU')}`;
}

/** Returns `16 threads`, or `8 threads on 2 CPUs` if they share CPUs. */
export function threadsOnCpus(cell: Cell, { record }: Findings): string {
  return oversubscriptionText(cell, record) ?? counted(threadsOf(cell), 'thread');
}

function leadText(lead: Lead, cell: Cell, found: Findings): string {
  return typeof lead === 'string' ? lead : lead(cell, found);
}

export interface FastestSpec<S extends AnySubject = AnySubject> extends Candidates<S> {
  readonly section: string;
  /** Absent: JavaScript if it was measured. */
  readonly backend?: Backend;
  /** Absent: the backend. */
  readonly lead?: Lead;
}

/** "Which is fastest?": the winner and its factor over a fixed baseline. The rows must differ in their subject only. */
export function fastestOf<S extends AnySubject>(spec: FastestSpec<S>): TakeawaySpec<S> {
  const { section, backend, lead: _, ...rows } = spec;
  const contest = (found: Findings): Contest | null => contestIn(found, section, rows, backend);
  return {
    figures(found) {
      const known = contest(found);
      return known ? [known.gain, ...found.figure(known.gain.estimate > 1 ? known.challenger : known.baseline)] : [];
    },
    sentence: (_, found) => fastestSentence(contest(found) as Contest, found, spec),
  };
}

/**
 * A row's algorithm; its label where the section has several variants of that algorithm.
 * @param stated - what the sentence has said already.
 */
export function nameIn(found: Findings, section: string, stated: Params = {}): (row: SummaryRow) => string {
  const y = found.record.sections.find(({ id }) => id === section)?.y ?? null;
  return ({ cell, label, x }) => {
    const isVariant = ({ name }: AnySubject, other: SummaryRow): boolean =>
      name === cell.subject &&
      other.x === x &&
      Object.entries(stated).every(([param, value]) => other.cell.params[param] === value) &&
      other.cell.threads === cell.threads &&
      sweepValue(other.cell, y) === sweepValue(cell, y);
    return found.rows(section, cell.backend, isVariant).length > 1 ? label : subjectName(cell.subject);
  };
}

function fastestSentence(contest: Contest, found: Findings, { section, lead, params }: FastestSpec): string {
  const { baseline, challenger, gain } = contest;
  const name = nameIn(found, section, lead === undefined ? {} : params);
  const start = leadText(lead ?? `In ${backendName(baseline.cell)}`, baseline.cell, found);
  return `${start}, ${speedupClause(found.record, gain, name(challenger), name(baseline))}`;
}

/** One case against another. @param lead - what they have in common: `Without contention`. */
export function compared<S extends AnySubject>(lead: Lead, comparison: Comparison<S>): TakeawaySpec<S> {
  return {
    figures: [comparison],
    sentence([ratio], found) {
      const { record, floor } = found;
      const cells = cellsOf(record);
      const start = leadText(lead, cells.get(ratio.cells[0]) as Cell, found);
      return `${start}, ${statedClause(ratio, cells, floor, marginOf(record, ratio))}`;
    },
  };
}
