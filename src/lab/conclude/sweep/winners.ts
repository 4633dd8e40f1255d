/** Who wins where in a sweep. `--param`, `--section` and the labs' own curves and maps all ask here. */

import { listedUpTo } from '../../../io/counted.ts';
import type { Figure } from '../../../results/format/schema.ts';
import { statedValue } from '../../../results/text/figure-text.ts';
import { outcomeClause } from '../../../results/text/outcome-clause.ts';
import { isClearGain } from '../../../results/values/contest.ts';
import { isOpenDifference, outcomeOf } from '../../../results/values/outcome.ts';
import { tiesWith } from '../best-row.ts';
import { speedup } from '../experiment/rankings.ts';
import type { Findings } from '../findings.ts';
import { type Entrant, type Point, placeText, rangesOf, type SweepStatement } from './points.ts';

/** One row's speedup over another at one point. */
interface Lead {
  readonly point: Point;
  readonly name: string;
  readonly rival: string;
  readonly figure: Figure;
}

interface UndecidedLead extends Lead {
  readonly clause: string;
}

/**
 * The first statement names the two rows that win most often, or the only winner and the ties. Further winners follow,
 * and then large leads without a verdict.
 *
 * @param points - in ascending order.
 */
export function whoWinsWhere(found: Findings, points: readonly Point[]): SweepStatement[] {
  const wins = points.flatMap((point) => winsAt(found, point));
  const [first, second, ...further] = byWinner(wins);
  const withoutWinner = points.filter((point) => !wins.some((win) => win.point === point));
  const undecided = withoutWinner.flatMap((point) => undecidedLead(found, point) ?? []);
  const tied = withoutWinner.filter((point) => !undecided.some((lead) => lead.point === point));
  const where = (chosen: readonly Point[]): string => placeText(chosen, points, found.record);
  const clause = (own: readonly Lead[]): string => `${where(own.map(({ point }) => point))}, ${winText(own, wins)}`;
  const measured = largestOfEachRow(undecided).map((lead) =>
    statement(`${where([lead.point])}, ${lead.clause}`, [lead]),
  );

  if (first === undefined) {
    const rebased = withLoserAsBaseline(found, points);
    if (rebased !== undefined) return whoWinsWhere(found, rebased);
    const leads = tied.flatMap((point) => unclearLead(found, point) ?? []);
    return leads.length > 0 ? [...measured, statement(`${where(tied)}, ${tieText(found, tied)}`, leads)] : measured;
  }
  if (second !== undefined) {
    const both = [first, second].sort((a, b) => points.indexOf(a[0].point) - points.indexOf(b[0].point));
    return [
      statement(both.map(clause).join('; with '), both.flat()),
      ...further.map((own) => statement(clause(own), own)),
      ...measured,
    ];
  }
  if (withoutWinner.length === 0)
    return [statement(`${clause(first)}${points.length > 1 ? ' at every point' : ''}`, first)];
  if (tied.length === 0) return [statement(clause(first), first), ...measured];
  const rest = undecided.length === 0 && rangesOf(tied, points).length > 1 ? 'elsewhere' : `with ${where(tied)}`;
  return [withLabel(statement(`${clause(first)}; ${rest}, ${tieText(found, tied)}`, first)), ...measured];
}

/** Without a label, the confidence interval would seem to belong to the tie at the end of the sentence. */
function withLabel({ text, figure }: SweepStatement): SweepStatement {
  return { text, figure: { ...figure, label: figure.label ?? `the ratio of ${statedValue(figure)}` } };
}

/** Only one confidence interval follows a sentence, so a label says which of several ratios it belongs to. */
function statement(clauses: string, leads: readonly Lead[]): SweepStatement {
  const [{ figure }] = leads.toSorted((a, b) => b.figure.estimate - a.figure.estimate);
  return { text: `With ${clauses}`, figure: leads.length > 1 ? { ...figure, label: 'the largest ratio' } : figure };
}

/** The fastest row that clearly beats the baseline wins, and so do its ties. Otherwise a row must clearly beat all others. */
function winsAt(found: Findings, point: Point): Lead[] {
  const { ranking, baseline } = point;
  const better = baseline ? ranking.filter((entrant) => beats(found, entrant, baseline)) : [];
  if (baseline && better.length > 0) {
    const winners = better.filter(({ row }) => tiesWith(found, row, better[0].row));
    return winners.flatMap((winner) => leadOf(found, point, winner, baseline));
  }
  const [fastest, ...others] = ranking;
  return others.every((other) => beats(found, fastest, other)) ? leadOf(found, point, fastest, others[0]) : [];
}

/** Rows that tie for first place everywhere may still beat another row. */
function withLoserAsBaseline(found: Findings, points: readonly Point[]): Point[] | undefined {
  if (points.some(({ baseline }) => baseline)) return undefined;
  const loser = points.flatMap(({ ranking }) => ranking.filter((entrant) => beats(found, ranking[0], entrant))).at(-1);
  return (
    loser && points.map((point) => ({ ...point, baseline: point.ranking.find(({ name }) => name === loser.name) }))
  );
}

/** Gives each point to one winner, beginning with the most frequent, so that noise among tied rows divides no range. */
function byWinner(wins: readonly Lead[]): Lead[][] {
  const [most] = [...Map.groupBy(wins, ({ name }) => name).values()].sort((a, b) => b.length - a.length);
  if (most === undefined) return [];
  return [most, ...byWinner(wins.filter(({ point }) => !most.some((win) => win.point === point)))];
}

function winText(own: readonly Lead[], wins: readonly Lead[]): string {
  const [{ name, rival }] = own;
  const figures = own.map(({ figure }) => figure).sort((a, b) => a.estimate - b.estimate);
  const ends = new Set([figures[0], figures[figures.length - 1]].map(statedValue));
  const winners = own.map(({ point }) => wins.filter((win) => win.point === point));
  const equals = commonNames(winners).filter((other) => other !== name);
  const tie = equals.length > 0 ? ` (tied with ${listedUpTo(equals, 2)})` : '';
  const than = own.every((win) => win.rival === rival) ? rival : 'the runner-up';
  return `${name}${tie} is ${[...ends].join(' to ')} as fast as ${than}`;
}

function tieText(found: Findings, tied: readonly Point[]): string {
  const names = [...new Set(tied.flatMap(({ ranking }) => ranking.map(({ name }) => name)))];
  if (names.length === 2) return `neither ${names[0]} nor ${names[1]} is clearly faster`;
  const unbeaten = ({ ranking, baseline }: Point): Entrant[] =>
    baseline ? [baseline] : ranking.filter((entrant) => !ranking.some((other) => beats(found, other, entrant)));
  const leaders = commonNames(tied.map(unbeaten));
  if (leaders.length === 0 || leaders.length === names.length) return 'none of them is clearly the fastest';
  return `nothing is clearly faster than ${leaders.join(' or ')}`;
}

function commonNames(groups: readonly (readonly { readonly name: string }[])[]): string[] {
  const [first, ...others] = groups.map((group) => group.map(({ name }) => name));
  return first.filter((name) => others.every((names) => names.includes(name)));
}

function unclearLead(found: Findings, point: Point): Lead | undefined {
  const [fastest, ...others] = point.ranking;
  const close = others.filter((other) => !beats(found, fastest, other));
  return close.flatMap((other) => leadOf(found, point, fastest, other)).at(0);
}

/** Returns the fastest row's lead over the baseline, or else over the runner-up, if its factor is worth stating. */
function undecidedLead(found: Findings, point: Point): UndecidedLead | undefined {
  const { ranking, baseline } = point;
  const [fastest, runnerUp] = ranking;
  const lead = leadOf(found, point, fastest, baseline && baseline !== fastest ? baseline : runnerUp).at(0);
  if (lead === undefined) return undefined;
  const outcome = outcomeOf(found.record, lead.figure);
  if (!isOpenDifference(outcome)) return undefined;
  return { ...lead, clause: outcomeClause(outcome, { subject: lead.name, than: lead.rival }) };
}

function largestOfEachRow(leads: readonly UndecidedLead[]): UndecidedLead[] {
  const largestFirst = leads.toSorted((a, b) => b.figure.estimate - a.figure.estimate);
  return [...Map.groupBy(largestFirst, ({ name }) => name).values()].map(([largest]) => largest);
}

function leadOf(found: Findings, point: Point, entrant: Entrant, rival: Entrant): Lead[] {
  const figure = speedup(found, entrant, rival);
  return figure ? [{ point, name: entrant.name, rival: rival.name, figure }] : [];
}

export function beats(found: Findings, entrant: Entrant, rival: Entrant): boolean {
  return entrant !== rival && isClearGain(found.record, speedup(found, entrant, rival));
}
