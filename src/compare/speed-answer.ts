/** Which machine is faster in a lab's table, with what, and by how much. */

import { listed, listedUpTo } from '../io/counted.ts';
import { shortTimes } from '../io/quantity.ts';
import { type Context, type Lead, leadIn } from './mean-words.ts';
import { betweenSides } from './run-variation.ts';
import type { SpeedTable } from './speed-table.ts';

/** The table has the other machines. */
const MAX_SENTENCE_PAIRS = 3;
const MAX_NAMED_ROWS = 2;
const MAX_NAMED_GROUPS = 3;

interface RowLead extends Lead {
  readonly name: string;
  readonly group: string | undefined;
}

/**
 * Compares each machine with the table's reference, the fastest first. Returns an empty list if the table has no speedup.
 *
 * @param nouns - what the rows are, such as `rings`.
 */
export function speedSentences({ rows, reference }: SpeedTable, nouns: string, context: Context): string[] {
  const timed = rows.flatMap(({ label, group, lead }) => (lead && !lead.isInOtherPhase ? { label, group, lead } : []));
  const fair = timed.filter(({ lead }) => lead.differs === undefined);
  const judged = fair.length > 0 ? fair : timed;
  const pairs = context.sides.flatMap((_, side) => {
    const leads = judged.flatMap(({ label, group, lead }) => {
      const pair = betweenSides(lead, side, reference);
      return pair ? { ...leadIn(pair, context), name: label, group } : [];
    });
    const logGain = leads.reduce((sum, { fast, estimate }) => sum + Math.log(estimate) * (fast === side ? 1 : -1), 0);
    return leads.length > 0 ? { side, leads, meanGain: logGain / leads.length } : [];
  });
  if (pairs.length === 0) return [];
  const decided = pairs.filter(({ leads }) => leads.some(({ isClear }) => isClear));
  const named = decided.sort((a, b) => b.meanGain - a.meanGain).slice(0, MAX_SENTENCE_PAIRS);
  const sentences = named.map(({ side, leads }) => pairSentences([side, reference], leads, nouns, context).join(' '));
  const open = pairs.filter((pair) => !decided.includes(pair)).map(({ side }) => context.sides[side].title);
  if (open.length > 0) sentences.push(openSentence(open, context.sides[reference].title, context));
  if (fair.length > 0) return sentences;
  const difference = timed[0].lead.differs === 'code' ? 'The code differs' : 'The parameters differ';
  return sentences.with(0, `${difference} as well as the machines. ${sentences[0]}`);
}

function openSentence(machines: readonly string[], reference: string, { sides }: Context): string {
  if (sides.length === 2) return 'These runs do not show which machine is faster.';
  const verb = machines.length > 1 ? 'are' : 'is';
  return `${listedUpTo(machines, MAX_SENTENCE_PAIRS)} ${verb} not clearly faster or slower than ${reference}.`;
}

function pairSentences(pair: readonly number[], leads: readonly RowLead[], nouns: string, context: Context): string[] {
  const [winner, loser] = pair
    .map((side) => ({
      title: context.sides[side].title,
      wins: leads.filter(({ isClear, fast }) => isClear && fast === side),
    }))
    .sort((a, b) => b.wins.length - a.wins.length);
  const { wins, scope } = scopeOf(winner.wins, leads, nouns);
  const claim = `${winner.title} is ${rangeText(wins)} as fast as ${loser.title} ${scope}.`;
  if (loser.wins.length === 0) return [claim];
  const [largest] = loser.wins.toSorted((a, b) => b.estimate - a.estimate);
  const factor = shortTimes(largest.estimate);
  if (loser.wins.length === 1)
    return [claim, `With ${rowsText([largest], leads)}, ${loser.title} is ${factor} as fast.`];
  const exceptions = `${loser.title} is faster in ${loser.wins.length} cases`;
  return [claim, `${exceptions}, and ${factor} as fast with ${rowsText([largest], leads)}.`];
}

/** Says where a machine wins. Of several workloads, it names those in which it mostly does, and keeps only their wins. */
function scopeOf(
  wins: readonly RowLead[],
  all: readonly RowLead[],
  nouns: string,
): { wins: readonly RowLead[]; scope: string } {
  if (wins.length <= MAX_NAMED_ROWS) return { wins, scope: `with ${rowsText(wins, all)}` };
  const share = wins.length === all.length ? `all ${all.length}` : `${wins.length} of the ${all.length}`;
  const groups = [...Map.groupBy(all, ({ group }) => group)];
  if (groups.length === 1) return { wins, scope: `${nouns === 'cases' ? 'in' : 'with'} ${share} ${nouns}` };
  const won = groups.filter(([, own]) => 2 * own.filter((lead) => wins.includes(lead)).length > own.length);
  if (won.length === 0 || won.length === groups.length || won.length > MAX_NAMED_GROUPS)
    return { wins, scope: `in ${share} cases` };
  const names = won.map(([name]) => name);
  const workloads = `the workload${names.length > 1 ? 's' : ''} ${listed(names.map((name) => `“${name}”`))}`;
  return {
    wins: wins.filter(({ group }) => names.includes(group)),
    scope: nouns === 'cases' ? `in most cases of ${workloads}` : `with most ${nouns} in ${workloads}`,
  };
}

function rowsText(rows: readonly RowLead[], all: readonly RowLead[]): string {
  const texts = [...Map.groupBy(rows, ({ group }) => group)].map(([group, own]) => {
    const names = listed(own.map(({ name }) => (name.includes(' ') ? `“${name}”` : name)));
    return all.some((other) => other.group !== group) ? `${names} in “${group}”` : names;
  });
  return listed(texts);
}

/** `3.3x to 7.1x` */
function rangeText(leads: readonly Lead[]): string {
  const factors = leads.map(({ estimate }) => estimate);
  return [...new Set([Math.min(...factors), Math.max(...factors)].map(shortTimes))].join(' to ');
}
