/** The usual answers to a section's question. Each changes one thing at a time, within one backend. */
import type { AnySubject, Backend, Params } from '../../contract.ts';
import { singular } from '../../io/quantity.ts';
import type { Figure } from '../../results/format/schema.ts';
import { floorCaveat, listed, outcomeOf, rivalRole } from '../../results/text/advice-text.ts';
import { figureValue, intervalText } from '../../results/text/figure-text.ts';
import { sweepValue } from '../../results/text/row-label.ts';
import { backendName } from '../../results/text/series-style.ts';
import { cellsOf } from '../../results/text/words.ts';
import type { Contest } from '../../results/values/contest.ts';
import type { SummaryRow } from '../../results/values/summary.ts';
import { type Candidates, contestIn } from './advise.ts';
import type { TakeawaySpec } from './claims.ts';
import type { Findings } from './findings.ts';

export interface FastestSpec<S extends AnySubject = AnySubject> extends Candidates<S> {
  readonly section: string;
  /** Absent: JavaScript if it was measured. */
  readonly backend?: Backend;
  /** Begins the sentence: `With 2 threads`. */
  readonly lead?: string;
}

/** "Which is fastest?": the winner and its factor over a fixed baseline. The rows must differ in their subject only. */
export function fastestOf<S extends AnySubject>(spec: FastestSpec<S>): TakeawaySpec<S> {
  const { section, backend, lead: _, ...rows } = spec;
  const contest = (found: Findings): Contest | null => contestIn(found, section, rows, backend);
  return {
    figures(found) {
      const known = contest(found);
      return known ? [known.gain, ...found.figure(known.winner ?? known.challenger)] : [];
    },
    sentence: ([, cost], found) => fastestSentence(contest(found) as Contest, cost, found, spec),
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
    return found.rows(section, cell.backend, isVariant).length > 1 ? label : cell.subject;
  };
}

function fastestSentence(
  contest: Contest,
  cost: Figure,
  found: Findings,
  { section, lead, params }: FastestSpec,
): string {
  const { baseline, challenger, gain, winner, ties, inconclusive } = contest;
  const name = nameIn(found, section, lead === undefined ? {} : params);
  const start = lead === undefined ? `In ${backendName(baseline.cell)}` : `${lead}, in ${backendName(baseline.cell)}`;
  const time = `${figureValue(cost)} per ${singular(baseline.cell.metric.ops)}`;
  const interval = intervalText(gain, cellsOf(found.record));
  const factor = `${figureValue(gain)} as fast`;
  const range = interval && ` (${interval})`;
  if (winner === baseline) {
    const standing =
      outcomeOf(gain) === 'slower'
        ? `${name(baseline)} is fastest`
        : `none is significantly faster than ${name(baseline)}`;
    return `${start}, ${standing}, at ${time}. The ${rivalRole(gain)}, ${name(challenger)}, is ${factor}${range}`;
  }
  const caveat = floorCaveat(gain);
  if (winner === null)
    return `${start}, there is no clear winner: the best alternative, ${name(challenger)}, takes ${time}, and is ${factor} as ${name(baseline)}${range}${caveat && `. The gain ${caveat}`}`;
  const others = [
    ...(ties.length > 0 ? [`It ties with ${listed(ties.map(name))}`] : []),
    ...(inconclusive.length > 0 ? [`The run was too noisy to rule out ${listed(inconclusive.map(name))}`] : []),
  ];
  const verb = others.length === 0 ? 'is fastest: it takes' : 'takes';
  return [`${start}, ${name(winner)} ${verb} ${time}, and is ${factor} as ${name(baseline)}${range}`, ...others].join(
    '. ',
  );
}
