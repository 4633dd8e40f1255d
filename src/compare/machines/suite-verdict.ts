/** The answer to a comparison of suites: at most three sentences about the ring, the lock, the counter and the barrier. */

import { counted, listed } from '../../io/counted.ts';
import { shortTimes } from '../../io/quantity.ts';
import { differenceIn } from '../shared/cases/key-rows.ts';
import { type Context, isModelConstant, type Lead, leadIn, pairWords, rangeText } from '../shared/cases/leads.ts';
import { betweenSides } from '../shared/cases/run-variation.ts';
import type { KeyRow } from '../shared/schema.ts';
import { MAIN_KINDS } from '../shared/tables/key-table.ts';
import type { SpeedRow, SpeedTable } from '../shared/tables/speed-table.ts';
import type { SpeedAnswer } from './table-verdict.ts';

const MAX_SENTENCES = 3;

/** How one machine and the reference compare in one row. */
interface Contest {
  readonly row: SpeedRow;
  /** Absent if the row says nothing about the two machines. */
  readonly lead: Lead | undefined;
  readonly differs: KeyRow['differs'];
}

type Judged = Contest & { readonly lead: Lead };

interface Pair {
  readonly side: number;
  /** The rows that decide. Those with different code or parameters count only if there are no others. */
  readonly judged: readonly Judged[];
  readonly leftOut: readonly Contest[];
}

const DIFFERENCES = { code: 'ran different code', parameters: 'had different parameters' } as const;

/** Returns nothing unless the table has several of these rows, and they compare some machine with the reference. */
export function suiteVerdict({ rows, reference }: SpeedTable, context: Context): SpeedAnswer | undefined {
  const mainRows = rows.filter(({ mainKind }) => mainKind !== undefined);
  const pairs = context.sides
    .map((_, side) => pairOf(mainRows, side, reference, context))
    .filter(({ judged }) => judged.length > 0);
  if (mainRows.length < 2 || pairs.length === 0) return undefined;
  const sentences =
    pairs.length <= MAX_SENTENCES
      ? pairs.map((pair) => pairSentence(pair, reference, context))
      : summarySentences(pairs, reference, context);
  return { sentences, cited: mainRows };
}

function pairOf(rows: readonly SpeedRow[], side: number, reference: number, context: Context): Pair {
  const contests = rows.map((row): Contest => {
    const pair = row.lead && betweenSides(row.lead, side, reference);
    const counts = pair && !pair.isInOtherPhase && !isModelConstant(pair, [side, reference], context);
    const differs = counts ? differenceIn([...row.runs[side], ...row.runs[reference]]) : undefined;
    return { row, lead: counts ? leadIn(pair, context) : undefined, differs };
  });
  const timed = contests.filter((contest): contest is Judged => contest.lead !== undefined);
  const fair = timed.filter(({ differs }) => differs === undefined);
  const judged = fair.length > 0 ? fair : timed;
  return { side, judged, leftOut: contests.filter((contest) => !judged.some((own) => own === contest)) };
}

/** `a is 2.1x to 3.1x as fast as b with the ring and the counter, and 2 of the 4 benchmarks tie.` */
function pairSentence({ side, judged, leftOut }: Pair, reference: number, context: Context): string {
  const [own, other] = [reference, side].map((at) => context.sides[at].title);
  const wins = [reference, side].map((at) => winsOf(at, judged)).filter(({ length }) => length > 0);
  const claims = wins.sort((a, b) => b.length - a.length).map((contests) => claimOf(contests, context));
  const ties = tieText(judged.filter(({ lead }) => !lead.isClear).length, judged.length, leftOut.length > 0);
  const verdict =
    claims.length > 0
      ? `${claims.join(', but ')}, and ${ties}`
      : `Neither ${own} nor ${other} is clearly faster with ${kindsIn(judged)}, so ${ties}`;
  const doubts = [...judged.filter(({ differs }) => differs), ...leftOut];
  const byReason = Map.groupBy(doubts, ({ differs }) => (differs ? DIFFERENCES[differs] : 'cannot be compared'));
  const reasons = [...byReason].map(([reason, contests]) => `${kindsIn(contests)} ${reason}`);
  return `${verdict}${reasons.length > 0 ? ` (${reasons.join(', and ')})` : ''}.`;
}

/** Counts the wins of the reference over many machines, and names its largest win and its largest loss. */
function summarySentences(pairs: readonly Pair[], reference: number, context: Context): string[] {
  const all = pairs.flatMap(({ judged }) => judged);
  const fair = all.filter(({ differs }) => differs === undefined);
  const judged = fair.length > 0 ? fair : all;
  const wins = winsOf(reference, judged);
  const losses = judged.filter(({ lead }) => lead.isClear && lead.fast !== reference);
  const ties = judged.length - wins.length - losses.length;
  const scope = `${counted(judged.length, 'comparison')} of ${kindsIn(judged)} with other machines`;
  const isPartial = pairs.some(({ leftOut }) => leftOut.some(({ differs }) => differs)) || judged.length < all.length;
  const condition = isPartial ? ' that ran the same code' : '';
  const caveat = fair.length > 0 ? condition : ', all with different code or parameters';
  const counts = `is faster in ${wins.length || 'none'} and slower in ${losses.length || 'none'}`;
  const largest = Object.entries({ lead: wins, deficit: losses }).flatMap(([name, contests]) => {
    const top = contests.toSorted((a, b) => b.lead.estimate - a.lead.estimate).at(0);
    if (top === undefined) return [];
    const { title } = context.sides[top.lead.fast === reference ? top.lead.slow : top.lead.fast];
    return `Its largest ${name} is ${shortTimes(top.lead.estimate)}, against ${title} with ${kindsIn([top])}.`;
  });
  const tied = `${ties || 'none'} ${ties > 1 ? 'tie' : 'ties'}`;
  return [`Of ${scope}${caveat}, ${tied}, and ${context.sides[reference].title} ${counts}.`, ...largest];
}

function winsOf(side: number, judged: readonly Judged[]): Judged[] {
  return judged.filter(({ lead }) => lead.isClear && lead.fast === side);
}

/** @param wins - of one machine over one other. */
function claimOf(wins: readonly Judged[], context: Context): string {
  const factors = rangeText(wins.map(({ lead }) => lead));
  return `${pairWords(wins[0].lead, context).clause(factors)} with ${kindsIn(wins)}`;
}

/** @param isPartial - whether the table has rows that are not among the `total`. */
function tieText(ties: number, total: number, isPartial: boolean): string {
  if (total === 1) return `the only comparable benchmark ${ties === 1 ? 'ties' : 'does not tie'}`;
  const benchmarks = isPartial ? 'comparable benchmarks' : 'benchmarks';
  if (ties === total) return `${total === 2 ? 'both' : `all ${total}`} ${benchmarks} tie`;
  return `${ties || 'none'} of the ${total} ${benchmarks} ${ties > 1 ? 'tie' : 'ties'}`;
}

/** `the ring and the lock` */
function kindsIn(contests: readonly Contest[]): string {
  const kinds = MAIN_KINDS.filter((kind) => contests.some(({ row }) => row.mainKind === kind));
  return listed(kinds.map((kind) => `the ${kind}`));
}
