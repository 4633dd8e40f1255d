/** Whether another strategy is the fastest on another machine, as sentences. */

import { counted, listed } from '../../io/counted.ts';
import { shortTimes } from '../../io/quantity.ts';
import type { BestStrategy, Winner, WrongChoice } from '../shared/schema.ts';
import { MAIN_KINDS } from '../shared/tables/key-table.ts';
import { machinesText } from './findings.ts';

/** More strategies that tie are counted instead. */
const MAX_NAMED_TIES = 2;

export function worstFirst(a: WrongChoice, b: WrongChoice): number {
  return Number(b.isClear) - Number(a.isClear) || Number(b.slowdown) - Number(a.slowdown);
}

export function measuredSides({ sides }: BestStrategy): (Winner & { readonly side: number })[] {
  return sides.flatMap((winner, side) => (winner ? { ...winner, side } : []));
}

/** Returns the strategy that is the fastest in all these workloads on every machine, if there is one. */
export function soleWinner(workloads: readonly BestStrategy[]): string | undefined {
  const [name, ...others] = new Set(workloads.flatMap(measuredSides).map(({ fastest }) => fastest.name));
  return others.length === 0 ? name : undefined;
}

/** Returns what to call the strategies of these workloads: `lock` and `locks`. */
export function nounsFor(workloads: readonly BestStrategy[]): { one: string; many: string } {
  const noun = MAIN_KINDS.find((own) => workloads.every(({ kind }) => kind === own));
  return noun ? { one: noun, many: `${noun}s` } : { one: 'strategy', many: 'strategies' };
}

/** Returns the shared ties that the text of a workload names: none if there are too many. */
export function namedTies({ sharedTies }: BestStrategy): readonly string[] {
  return sharedTies.length > MAX_NAMED_TIES ? [] : sharedTies;
}

/** `6 locks tie`, `all 8 locks tie` */
export function tieCountText(workload: BestStrategy): string {
  const { length } = workload.sharedTies;
  const isAll = measuredSides(workload).every(({ strategies }) => strategies === length);
  return `${isAll ? 'all ' : ''}${length} ${nounsFor([workload]).many} tie`;
}

/** `futex on laptop, but mcs on server` */
function winnersText({ sides }: BestStrategy, titles: readonly string[]): string {
  const byWinner = [...Map.groupBy(sides.keys(), (side) => sides[side]?.fastest.name)];
  const clauses = byWinner.flatMap(([name, own]) => (name ? `${name} on ${machinesText(own, titles)}` : []));
  return [clauses.slice(0, -1).join(', '), clauses.at(-1)].filter(Boolean).join(', but ');
}

/** Returns the winners where there is no room for their table. Workloads with one outcome share a sentence. */
export function winnerSentences(workloads: readonly BestStrategy[], titles: readonly string[]): string[] {
  const matched = workloads.filter(({ verdict }) => verdict !== 'unmatched');
  const nameOf = ({ workload, differs }: BestStrategy): string =>
    differs ? `${workload}, with different ${differs}` : workload;
  const outcomes = Map.groupBy(matched, (own) => outcomeText(own, titles));
  return [...outcomes].map(([text, alike]) => `${text} (${alike.map(nameOf).join('; ')}).`);
}

function outcomeText(workload: BestStrategy, titles: readonly string[]): string {
  if (workload.verdict === 'differs') return `The best strategy differs: ${winnersText(workload, titles)}`;
  if (workload.verdict === 'inconclusive') return `Fastest, but not clearly: ${winnersText(workload, titles)}`;
  const sides = measuredSides(workload).map(({ side }) => side);
  const machines = machinesText(sides, titles);
  const names = namedTies(workload);
  if (names.length === 0) return `${tieCountText(workload)} for fastest on ${machines}`;
  if (names.length > 1) return `${listed(names)} tie for fastest on ${machines}`;
  return `${names[0]} is ${soleWinner([workload]) === names[0] ? '' : 'among '}the fastest on ${machines}`;
}

/** Returns nothing unless two machines have a workload in common. It names the wrong choice that costs the most. */
export function strategyAnswer(all: readonly BestStrategy[], titles: readonly string[]): string | null {
  const { same = [], differs = [], inconclusive = [], unmatched = [] } = Object.groupBy(all, ({ verdict }) => verdict);
  if (unmatched.length === all.length) return null;
  const worst = worstChoice(differs.length > 0 ? differs : inconclusive, titles);
  if (differs.length > 0 && worst !== undefined) {
    const winners = winnersText(worst.workload, titles);
    if (all.length === 1) return `The best strategy differs in ${worst.where}: it is ${winners}. ${worst.price}.`;
    const count = `The best strategy differs in ${differs.length} of ${all.length} workloads.`;
    const most = differs.length > 1 ? ', where the choice matters most' : '';
    return `${count} In ${worst.where}${most}, it is ${winners}. ${worst.price}.`;
  }

  const loss = (worst?.isClear ? ` ${worst.price} in ${worst.where}.` : '') + lackText(inconclusive, titles);
  if (same.length === 0) return `These runs do not show whether the best strategy differs.${loss}`;
  const sentences = [
    `${agreementText(same, all.length, titles)}.`,
    inconclusive.length > 0 && `For ${counted(inconclusive.length, 'other workload')}, the runs are inconclusive.`,
    unmatched.length > 0 && `Only one machine measured ${counted(unmatched.length, 'other workload')}.`,
  ];
  return sentences.filter(Boolean).join(' ') + loss;
}

/** Returns the workload and the strategies that the answer names as its example, if it has one. */
export function answerExample(all: readonly BestStrategy[]): { workload: BestStrategy; names: string[] } | undefined {
  const { differs, inconclusive = [] } = Object.groupBy(all, ({ verdict }) => verdict);
  const worst = costliestChoice(differs ?? inconclusive);
  if (worst === undefined) return undefined;
  const winners = measuredSides(worst.workload).map(({ fastest }) => fastest.name);
  return { workload: worst.workload, names: [worst.best, worst.name, ...winners] };
}

function lackingSides(workload: BestStrategy, strategy: string): number[] {
  const lacks = ({ wrongChoices }: Winner): boolean =>
    wrongChoices.some(({ name, slowdown }) => name === strategy && slowdown === null);
  return measuredSides(workload)
    .filter(lacks)
    .map(({ side }) => side);
}

/** Names a machine's winner that another machine has not measured. Returns an empty string if there is none. */
function lackText(workloads: readonly BestStrategy[], titles: readonly string[]): string {
  for (const workload of workloads)
    for (const { best, side } of measuredSides(workload)) {
      const lacking = lackingSides(workload, best);
      if (lacking.length === 0) continue;
      return ` ${best}, which is the fastest on ${titles[side]} in “${workload.workload}”, was not measured on ${machinesText(lacking, titles)}.`;
    }
  return '';
}

/** @param total - the number of all workloads. */
function agreementText(same: readonly BestStrategy[], total: number, titles: readonly string[]): string {
  const winners = same.flatMap(measuredSides);
  const sides = [...new Set(winners.map(({ side }) => side))];
  const isComplete = winners.length === same.length * sides.length;
  const machines = isComplete ? machinesText(sides, titles) : 'every machine that measured it';
  const whole =
    [`the workload “${same[0].workload}”`, 'both workloads'][same.length - 1] ?? `all ${same.length} workloads`;
  const scope = same.length < total ? counted(same.length, 'workload') : whole;
  const winner = soleWinner(same);
  if (winner !== undefined) return `${winner} is the fastest in ${scope} on ${machines}`;
  const each = `each of ${same.length < total ? '' : 'the '}${same.length} workloads`;
  const workloads = same.length > 1 ? each : `the workload “${same[0].workload}”`;
  return `For ${workloads}, the same ${nounsFor(same).one} wins or ties on ${machines}`;
}

interface WorstChoice {
  readonly workload: BestStrategy;
  readonly where: string;
  readonly price: string;
  readonly isClear: boolean;
}

function costliestChoice(
  workloads: readonly BestStrategy[],
): (Winner & WrongChoice & { readonly side: number; readonly workload: BestStrategy }) | undefined {
  const choices = workloads.flatMap((workload) =>
    measuredSides(workload).flatMap((own) => own.wrongChoices.map((wrong) => ({ ...own, ...wrong, workload }))),
  );
  return choices.sort(worstFirst).at(0);
}

function worstChoice(workloads: readonly BestStrategy[], titles: readonly string[]): WorstChoice | undefined {
  const worst = costliestChoice(workloads);
  if (worst === undefined) return undefined;
  const { workload, side, name, best, isClear } = worst;
  const caveat = workload.differs ? `, with different ${workload.differs} on the machines` : '';
  const counts = new Set(measuredSides(workload).map(({ threads }) => threads));
  const threads = counts.size > 1 ? ` (the machines ran it with ${listed([...counts])} threads)` : '';
  const price = `On ${titles[side]}, ${name} ${isClear ? 'takes' : 'may take'} ${shortTimes(Number(worst.slowdown))} as long as ${best}`;
  return { workload, where: `the workload “${workload.workload}”${threads}${caveat}`, price, isClear };
}
