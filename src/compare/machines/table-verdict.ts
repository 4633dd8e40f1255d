/** Which machine is faster in a lab's table, with what, and by how much. */

import { listed, listedUpTo } from '../../io/counted.ts';
import { shortTimes } from '../../io/quantity.ts';
import { speedOfFigure } from '../../results/values/table-values.ts';
import { type Context, type Lead, leadIn, pairWords, rangeText } from '../shared/cases/leads.ts';
import { betweenSides } from '../shared/cases/run-variation.ts';
import type { SpeedRow, SpeedTable } from '../shared/tables/speed-table.ts';

/** The table has the other machines. */
const MAX_SENTENCE_PAIRS = 3;
const MAX_NAMED_ROWS = 2;
const MAX_NAMED_GROUPS = 3;

interface RowLead extends Lead {
  readonly name: string;
  readonly group: string | undefined;
  readonly tableRow: SpeedRow;
}

/** Sentences, and the rows whose names or ratios they state. */
export interface SpeedAnswer {
  readonly sentences: readonly string[];
  readonly cited: readonly SpeedRow[];
}

/** The rows of a table in which two machines are compared. */
interface Counted {
  readonly leads: readonly RowLead[];
  /** The other rows with a time on some machine. */
  readonly leftOut: readonly SpeedRow[];
}

/**
 * Compares each machine with the table's reference, the fastest first. Returns no sentences if the table has no speedup.
 *
 * @param nouns - what the rows are, such as `rings`.
 */
export function speedAnswer({ rows, reference }: SpeedTable, nouns: string, context: Context): SpeedAnswer {
  // A workload may stand twice, at a shared thread count and at each machine's own, and then repeats some cases.
  const caseOf = ({ label, runs }: SpeedRow): string => JSON.stringify([label, runs.map((own) => own.at(0)?.cell.id)]);
  const distinct = [...Map.groupBy(rows, caseOf).values()].map((same) => same.find(({ lead }) => lead) ?? same[0]);
  const timed = distinct.flatMap((row) => (row.lead && !row.lead.isInOtherPhase ? { row, lead: row.lead } : []));
  const fair = timed.filter(({ lead }) => lead.differs === undefined);
  const judged = fair.length > 0 ? fair : timed;
  const withTimes = rows.filter(({ bySide }) =>
    bySide.some((value) => speedOfFigure(value?.figure) > 0 && !value?.figure?.marks.includes('unranked')),
  );
  const pairs = context.sides.flatMap((_, side) => {
    const leads = judged.flatMap(({ row, lead }) => {
      const pair = betweenSides(lead, side, reference);
      return pair ? { ...leadIn(pair, context), name: row.label, group: row.group, tableRow: row } : [];
    });
    const leftOut = withTimes.filter((row) => !leads.some(({ tableRow }) => tableRow === row));
    const logGain = leads.reduce((sum, { fast, estimate }) => sum + Math.log(estimate) * (fast === side ? 1 : -1), 0);
    return leads.length > 0 ? { side, leads, leftOut, meanGain: logGain / leads.length } : [];
  });
  if (pairs.length === 0) return { sentences: [], cited: [] };
  const decided = pairs.filter(({ leads }) => leads.some(({ isClear }) => isClear));
  const named = decided.sort((a, b) => b.meanGain - a.meanGain).slice(0, MAX_SENTENCE_PAIRS);
  const answers = named.map((pair) => pairAnswer([pair.side, reference], pair, nouns, context));
  const sentences = answers.map((answer) => answer.sentences.join(' '));
  const cited = answers.flatMap((answer) => answer.cited);
  const open = pairs.filter((pair) => !decided.includes(pair)).map(({ side }) => context.sides[side].title);
  if (open.length > 0) sentences.push(openSentence(open, context.sides[reference].title, context));
  if (fair.length > 0) return { sentences, cited };
  const difference = timed[0].lead.differs === 'code' ? 'The code differs' : 'The parameters differ';
  return { sentences: sentences.with(0, `${difference} as well as the machines. ${sentences[0]}`), cited };
}

function openSentence(machines: readonly string[], reference: string, { sides }: Context): string {
  if (sides.some(({ isOwn, title }) => isOwn && title === reference))
    return `${reference} is not clearly faster or slower than ${listedUpTo(machines, MAX_SENTENCE_PAIRS)}.`;
  if (sides.length === 2) return 'These runs do not show which machine is faster.';
  const verb = machines.length > 1 ? 'are' : 'is';
  return `${listedUpTo(machines, MAX_SENTENCE_PAIRS)} ${verb} not clearly faster or slower than ${reference}.`;
}

function pairAnswer(pair: readonly number[], counted: Counted, nouns: string, context: Context): SpeedAnswer {
  const { leads } = counted;
  const [winner, loser] = pair
    .map((side) => ({
      side,
      title: context.sides[side].title,
      wins: leads.filter(({ isClear, fast }) => isClear && fast === side),
    }))
    .sort((a, b) => b.wins.length - a.wins.length);
  const { wins, scope } = scopeOf(winner.wins, counted, pair, nouns);
  const claim = `${pairWords({ fast: winner.side, slow: loser.side }, context).clause(rangeText(wins))} ${scope}.`;
  const ranked = largestFirst(wins);
  const ends = [ranked[0], ranked[ranked.length - 1]].map(({ tableRow }) => tableRow);
  if (loser.wins.length === 0) return { sentences: [claim], cited: ends };
  const [largest] = largestFirst(loser.wins);
  const [factor, where] = [shortTimes(largest.estimate), rowsText([largest], leads)];
  const exception =
    loser.wins.length === 1
      ? `With ${where}, ${loser.title} is ${factor} as fast.`
      : `${loser.title} is faster in ${loser.wins.length} cases, and ${factor} as fast with ${where}.`;
  return { sentences: [claim, exception], cited: [largest.tableRow, ...ends] };
}

function largestFirst(leads: readonly RowLead[]): RowLead[] {
  return leads.toSorted((a, b) => b.estimate - a.estimate);
}

/** Says where a machine wins. Of several workloads, it names those in which it mostly does, and keeps only their wins. */
function scopeOf(
  wins: readonly RowLead[],
  { leads: all, leftOut }: Counted,
  pair: readonly number[],
  nouns: string,
): { wins: readonly RowLead[]; scope: string } {
  if (wins.length <= MAX_NAMED_ROWS) return { wins, scope: `with ${rowsText(wins, all)}` };
  if (wins.every(({ name }) => name === wins[0].name))
    return { wins, scope: `with ${quoted(wins[0].name)} ${groupsText(wins.map(({ tableRow }) => tableRow))}` };
  const share = wins.length === all.length ? `all ${all.length}` : `${wins.length} of the ${all.length}`;
  const which = countedText(leftOut, pair);
  const groups = [...Map.groupBy(all, ({ group }) => group)];
  if (groups.length === 1) {
    // Other groups may have no speedups, as at a thread count that only one machine has.
    const [[group]] = groups;
    const inGroup = countedText(
      leftOut.filter((row) => row.group === group),
      pair,
    );
    const where = leftOut.some((row) => row.group !== group) ? ` ${groupsText([all[0].tableRow])}` : '';
    return { wins, scope: `${nouns === 'cases' ? 'in' : 'with'} ${share} ${nouns}${inGroup}${where}` };
  }
  const isCurve = all.every(({ tableRow }) => tableRow.threads !== undefined);
  const isMost = (own: readonly RowLead[], total: number): boolean =>
    own.filter((lead) => wins.includes(lead)).length > Math.max(1, total / 2);
  const won = groups.filter(([, own]) => isMost(own, own.length));
  // A curve's sentence always gives its thread counts, since the machines share only some.
  if (won.length === 0 || (!isCurve && (won.length === groups.length || won.length > MAX_NAMED_GROUPS)))
    return { wins, scope: `in ${share} cases${which}` };
  const names = won.map(([name]) => name);
  const isMostOfAll = won.every(([name, own]) =>
    isMost(own, own.length + leftOut.filter(({ group }) => group === name).length),
  );
  const inWorkloads = isMostOfAll
    ? ''
    : countedText(
        leftOut.filter(({ group }) => names.includes(group)),
        pair,
      );
  return {
    wins: wins.filter(({ group }) => names.includes(group)),
    scope: `${nouns === 'cases' ? 'in' : 'with'} most ${nouns}${inWorkloads} ${groupsText(won.map(([, [first]]) => first.tableRow))}`,
  };
}

/** `in the workload “one thread”`, or on a curve `at 4 and 8 threads`. @param rows - one of each group. */
function groupsText(rows: readonly SpeedRow[]): string {
  const counts = rows.flatMap(({ threads }) => threads ?? []);
  if (counts.length === rows.length)
    return `at ${listed(counts.map(String))} ${counts.at(-1) === 1 ? 'thread' : 'threads'}`;
  return `in the workload${rows.length > 1 ? 's' : ''} ${listed(rows.map(({ group }) => `“${group}”`))}`;
}

/** Says which rows are counted, if the table has others: ` that both ran with the same code`. */
function countedText(leftOut: readonly SpeedRow[], pair: readonly number[]): string {
  if (leftOut.length === 0) return '';
  const ofBoth = leftOut.filter(({ runs }) => pair.every((side) => runs[side].length > 0));
  const conditions = new Set(ofBoth.map((row) => unmetCondition(row, pair)));
  if (conditions.has(undefined)) return ' that can be compared';
  if (conditions.size === 0) return ' that both ran';
  const equal = listed([...conditions].map(String));
  // A row is marked and left out if any machine has other code or parameters, even one outside this pair.
  const mayBeThird = ofBoth.some(({ differs, runs }) => differs !== undefined && runs.length > 2);
  if (!mayBeThird) return ` that both ran with the same ${equal}`;
  return ofBoth.length === leftOut.length ? ` that have the same ${equal} on all machines` : ' that can be compared';
}

function unmetCondition({ differs, runs }: SpeedRow, pair: readonly number[]): string | undefined {
  const [own, other] = pair.map((side) => runs[side][0].cell.threads);
  return own === other ? differs : 'number of threads';
}

function rowsText(rows: readonly RowLead[], all: readonly RowLead[]): string {
  const texts = [...Map.groupBy(rows, ({ group }) => group)].map(([group, own]) => {
    const names = listed(own.map(({ name }) => quoted(name)));
    if (own[0].tableRow.threads !== undefined && group !== undefined)
      return `${names} ${groupsText([own[0].tableRow])}`;
    return all.some((other) => other.group !== group) ? `${names} in “${group}”` : names;
  });
  return listed(texts);
}

function quoted(name: string): string {
  return name.includes(' ') ? `“${name}”` : name;
}
