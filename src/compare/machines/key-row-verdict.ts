/** Which machine is faster and at what, by the basic costs and the labs' main cases. */

import { listed } from '../../io/counted.ts';
import { shortTimes, twoDigits, withInterval } from '../../io/quantity.ts';
import { BASIC_COSTS } from '../../results/values/basic-costs.ts';
import {
  differInThreads,
  intervalLabel,
  isModelConstant,
  type Lead,
  leadIn,
  pairWords,
  speedClause,
  threadsText,
} from '../shared/cases/leads.ts';
import { outcomesText } from '../shared/cases/outcomes.ts';
import { betweenSides } from '../shared/cases/run-variation.ts';
import type { KeyRow, LabComparison } from '../shared/schema.ts';
import { fillsMachines } from '../shared/tables/key-table.ts';

const MAX_NAMED_COSTS = 2;
/** The table has the other machines. */
const MAX_NAMED_MACHINES = 3;

const ONLY_CONSTANTS =
  'These runs do not show which machine is faster, since the comparable times rest on constants of the simulation.';

const ONLY_MOVED_LABS =
  'These runs do not show which machine is faster, since the core-to-core round trip changed during a suite.';

const NO_EQUAL_WORK = 'These runs do not show which machine is faster, since they share no thread count.';
const NOTHING_IN_COMMON = 'No benchmark can be compared across all machines.';

/** Sentences, and the leads that they state. */
interface Verdict {
  readonly sentences: string[];
  readonly cited: readonly Lead[];
}

/** Returns the sentences that say which machine is faster, or why that is unknown. */
export function speedVerdict(comparison: LabComparison): string[] {
  if (comparison.labs.length === 0) return [outcomesText(comparison)];
  const [first, ...others] = verdictSentences(comparison);
  if (first === undefined) return [comparison.means.cases === 0 ? NOTHING_IN_COMMON : NO_EQUAL_WORK];
  return [differenceText(comparison) + first, ...others];
}

/** Empty unless the answer has to rest on rows in which more than the machines differ. */
function differenceText({ keyRows, means }: LabComparison): string {
  const isUnfair = keyRows.length > 0 && keyRows.every(({ differs }) => differs !== undefined);
  if (means.otherCode?.isLeftOut === false || (isUnfair && keyRows[0].differs === 'code'))
    return 'The code differs as well as the machines. ';
  return isUnfair ? 'The parameters differ as well as the machines. ' : '';
}

/** Rows with different code or parameters count only if there are no others. Empty without a row that counts. */
export function verdictSentences(comparison: LabComparison): string[] {
  return verdictOf(comparison).sentences;
}

/** Returns the key rows whose ratios the sentences state. */
export function citedKeyRows(comparison: LabComparison): KeyRow[] {
  // A lead may have a copy of its row with fewer machines, which keeps the row's cell ids.
  const cited = verdictOf(comparison).cited.flatMap(({ row }) => row.time ?? []);
  return cited.flatMap(({ cells }) => comparison.keyRows.filter((row) => row.time?.cells === cells));
}

/** Among several machines, the user's own gets a sentence about each other one. */
function verdictOf(comparison: LabComparison): Verdict {
  const { keyRows, sides } = comparison;
  const own = sides.findIndex(({ isOwn }) => isOwn);
  if (own < 0 || sides.length === 2) return verdictAmong(comparison);
  const verdicts = [...sides.keys()]
    .map((side) =>
      verdictAmong({ ...comparison, keyRows: keyRows.flatMap((row) => betweenSides(row, side, own) ?? []) }),
    )
    .filter(({ cited }) => cited.length > 0)
    .slice(0, MAX_NAMED_MACHINES);
  if (verdicts.length === 0) return verdictAmong(comparison);
  return { sentences: verdicts.map(({ sentences }) => sentences[0]), cited: verdicts.flatMap(({ cited }) => cited) };
}

function verdictAmong(comparison: LabComparison): Verdict {
  const { keyRows, sides } = comparison;
  const all = keyRows.filter((row) => !row.isInOtherPhase).map((row) => leadIn(row, comparison));
  if (all.length === 0 && keyRows.length > 0) return { sentences: [ONLY_MOVED_LABS], cited: [] };
  const fair = all.filter(({ row }) => row.differs === undefined);
  const leads = (fair.length > 0 ? fair : all).flatMap((lead) => {
    if (!isModelConstant(lead.row, [lead.fast, lead.slow], comparison)) return lead;
    // The real machines can still be compared if they include the slowest, to which all speeds refer.
    const speed = lead.row.speed.map((own, side) => (sides[side].machine.hasBuiltInCosts ? null : own));
    return speed[lead.slow] && speed.filter(Boolean).length > 1 ? leadIn({ ...lead.row, speed }, comparison) : [];
  });
  if (leads.length === 0 && all.length > 0) return { sentences: [ONLY_CONSTANTS], cited: [] };
  const costs = leads.filter(({ row }) => row.kind === 'basic');
  const labs = leads.filter(({ row }) => row.kind === 'lab');
  const allCpus = leads.filter(({ row }) => row.kind === 'all-cpus');
  if (costs.length > 0) return basicVerdict(largestFirst(costs), allCpus, labs, comparison);
  const named = comparison.labs.length === 1 ? firstAndException(labs) : decisive(labs);
  const cited = [...named, ...allCpus.filter(({ row }) => differInThreads(row))];
  return { sentences: cited.map((lead) => sentenceOf(lead, comparison)), cited };
}

function largestFirst(leads: readonly Lead[]): Lead[] {
  return leads.toSorted((a, b) => b.estimate - a.estimate);
}

/** Returns the largest clear lead and the largest one of another machine, or else the largest lead. */
function decisive(leads: readonly Lead[]): Lead[] {
  const ranked = largestFirst(leads);
  const [first, ...others] = ranked.filter(({ isClear }) => isClear);
  if (first === undefined) return ranked.slice(0, 1);
  return [first, ...others.filter(({ fast }) => fast !== first.fast).slice(0, 1)];
}

/** Returns the first lead, and a clear one that it would hide. */
function firstAndException(leads: readonly Lead[]): Lead[] {
  const [first, ...others] = leads;
  const hidden = others.filter(({ isClear, fast }) => isClear && (!first.isClear || fast !== first.fast));
  return [...leads.slice(0, 1), ...largestFirst(hidden).slice(0, 1)];
}

/** Wake-ups describe the host more than its processor, so they come last. */
function basicVerdict(
  costs: readonly Lead[],
  allCpus: readonly Lead[],
  labs: readonly Lead[],
  comparison: LabComparison,
): Verdict {
  const wakeUps = costs.find(({ row, isClear }) => isClear && row.cost === 'wake-up');
  const others = costs.filter(({ row }) => row.cost !== 'wake-up');
  if (others.length === 0) return costVerdict(costs, allCpus, labs, comparison);
  const { sentences, cited } = costVerdict(others, allCpus, labs, comparison, wakeUps && ' except for wake-ups');
  if (wakeUps === undefined) return { sentences, cited };
  return { sentences: [...sentences, `${clauseOf([wakeUps], comparison)}.`], cited: [...cited, wakeUps] };
}

/**
 * @param costs - the largest lead first.
 * @param except - names a clear difference that these costs leave out.
 */
function costVerdict(
  costs: readonly Lead[],
  allCpus: readonly Lead[],
  labs: readonly Lead[],
  comparison: LabComparison,
  except: string = '',
): Verdict {
  const [top] = costs;
  // A cost within the confidence interval of the largest one may differ just as much.
  const largest = costs.filter((lead) => lead === top || (lead.isClear && lead.estimate >= (top.low ?? top.estimate)));
  // Computing on one CPU stands in for all CPUs where those show no clear difference.
  const computing = allCpus.some(({ isClear }) => isClear)
    ? allCpus
    : costs.filter(({ row }) => row.cost === 'computing');
  const candidates = new Set([...largest.slice(0, MAX_NAMED_COSTS), ...decisive(costs), ...computing]);
  const named = largestFirst([...candidates].filter(({ isClear }) => isClear));
  const ofOthers = largestFirst(labs)
    .filter(({ isClear, fast }) => isClear && !named.some((lead) => lead.fast === fast))
    .slice(0, 1);
  const exceptions = ofOthers.map((lead) => sentenceOf(lead, comparison));
  const nobody = comparison.sides.length > 2 ? 'No machine' : 'Neither machine';
  const unclear = allCpus.filter(({ isClear }) => !isClear).map((lead) => activityOf(lead, comparison));
  if (named.length === 0) {
    return {
      sentences: [...exceptions, unclearSentence(top, costs.length > 1, except, comparison)],
      cited: [...ofOthers, top],
    };
  }

  const byPair = Map.groupBy(named, ({ fast, slow }) => `${fast} ${slow}`);
  const clauses = [...byPair.values()].map((leads) => clauseOf(leads, comparison));
  const doubts = unclear.map((activity) => `${nobody} is clearly faster at ${activity}.`);
  const verdicts = comparison.sides.length > 2 && !hasOwnSide(comparison) ? clauses : [clauses.join(', but ')];
  const sentences = [
    ...verdicts.map((clause) => `${clause}.`),
    ...doubts,
    ...(areLargestCosts(named, comparison) ? ['The other basic costs differ less.'] : []),
    ...exceptions,
  ];
  return { sentences, cited: [...named, ...ofOthers] };
}

function hasOwnSide({ sides }: LabComparison): boolean {
  return sides.some(({ isOwn }) => isOwn);
}

/** @param top - the largest lead in a basic cost, although it is not clear. */
function unclearSentence(top: Lead, hasOtherCosts: boolean, except: string, comparison: LabComparison): string {
  const activity = activityOf(top, comparison);
  if (hasOwnSide(comparison)) {
    const clause = speedClause(top.row, comparison, ` at ${activity}`);
    return hasOtherCosts ? `${clause}, and no basic cost clearly differs${except}.` : `${clause}.`;
  }
  const closest = `${activity}, ${speedClause(top.row, comparison)}.`;
  return hasOtherCosts ? `No basic cost clearly differs${except}: at ${closest}` : `At ${closest}`;
}

/** Whether these include basic costs, and the table's other ones have smaller ratios than all of these. */
function areLargestCosts(named: readonly Lead[], comparison: LabComparison): boolean {
  const costs = named.filter(({ row }) => row.kind === 'basic');
  const others = comparison.keyRows.filter((row) => row.kind === 'basic' && !costs.some((lead) => lead.row === row));
  const limit = Math.min(...named.map(({ estimate }) => estimate)) / (1 + comparison.noiseFloor.ratio);
  const differsLess = (row: KeyRow): boolean => !row.isInOtherPhase && leadIn(row, comparison).estimate < limit;
  return costs.length > 0 && others.length > 0 && others.every(differsLess);
}

/** `a is 3.0x as fast as b at atomic operations (95 % CI 1.7–5.4) and 2.5x as fast at wake-ups (1.4–4.5)` */
function clauseOf([first, ...others]: readonly Lead[], comparison: LabComparison): string {
  const { clause, measure } = pairWords(first, comparison);
  const opening = `${clause(shortTimes(first.estimate))} at ${activityOf(first, comparison)}`;
  const label = intervalLabel(first.row, first.fast);
  const further = others.map((lead) => {
    const ownLabel = intervalLabel(lead.row, lead.fast);
    const notation = { format: twoDigits, ...(ownLabel !== label && { label: ownLabel }) };
    return withInterval(`${shortTimes(lead.estimate)} ${measure} at ${activityOf(lead, comparison)}`, lead, notation);
  });
  return listed([withInterval(opening, first, { format: twoDigits, label }), ...further]);
}

function activityOf(lead: Lead, comparison: LabComparison): string {
  const { row } = lead;
  if (row.kind === 'basic' && row.cost !== undefined) return BASIC_COSTS[row.cost].activity;
  const work = row.cost === undefined ? `independent ${row.time?.ops ?? 'work'}` : 'computing';
  return fillsMachines(row, comparison) ? `${work} on all CPUs` : `${work} with ${threadsOfPair(lead, comparison)}`;
}

/** In the order in which a sentence names the sides. */
function threadsOfPair(lead: Lead, comparison: LabComparison): string {
  return threadsText({ threads: pairWords(lead, comparison).order.map((side) => lead.row.threads[side]) });
}

/** `With mutex() and 2 threads, a is 2.0x as fast as b.` */
function sentenceOf(lead: Lead, comparison: LabComparison): string {
  const { row } = lead;
  const threads = threadsOfPair(lead, comparison);
  const setting = row.subject === undefined ? `${threads} on each machine` : `${row.subject} and ${threads}`;
  if (hasOwnSide(comparison)) {
    const lab = comparison.labs.length > 1 ? ` in ${row.lab}` : '';
    return `${speedClause(row, comparison, `${lab} with ${row.label ?? setting}`)}.`;
  }
  const opening = comparison.labs.length > 1 ? `In ${row.lab}, with` : 'With';
  return `${opening} ${row.label ?? setting}, ${speedClause(row, comparison)}.`;
}
