/** Whether another strategy is the best on another machine, as sentences and as a table. */

import { counted, listed } from '../io/counted.ts';
import { shortTimes } from '../io/quantity.ts';
import { NOISY_MARK } from '../results/caveats/noisy-value.ts';
import { MAX_TIE_RATIO } from '../results/values/contest.ts';
import { machinesText } from './findings.ts';
import { type MachineTable, type MachineValue, sideColumns, withThreadHeadings } from './machine-table.ts';
import type { BestStrategy, LabComparison, WrongChoice } from './schema.ts';
import { differenceLegend, markedName } from './summary.ts';

const MARKS = { differs: '≠ ', inconclusive: '? ', same: '', unmatched: '' };
const LEGENDS = { differs: '≠: the best strategy differs.', inconclusive: '?: inconclusive.', same: '', unmatched: '' };
const OPENINGS = { same: 'Best', differs: 'The best strategy differs', inconclusive: 'Fastest, but not clearly' };

export function worstFirst(a: WrongChoice, b: WrongChoice): number {
  return Number(b.isClear) - Number(a.isClear) || Number(b.slowdown) - Number(a.slowdown);
}

function measuredSides({ sides }: BestStrategy) {
  return sides.flatMap((winner, side) => (winner ? { ...winner, side } : []));
}

/** `futex on laptop; mcs on server` */
function winnersText({ sides }: BestStrategy, titles: readonly string[]): string {
  const byWinner = [...Map.groupBy(sides.keys(), (side) => sides[side]?.best)];
  return byWinner.flatMap(([best, own]) => (best ? `${best} on ${machinesText(own, titles)}` : [])).join('; ');
}

function tieText(floor: number): string {
  return `or within ${Number(Math.max(MAX_TIE_RATIO, 1 + floor).toFixed(2))}x`;
}

/** Returns the winners where there is no room for their table. Workloads with one outcome share a sentence. */
export function winnerSentences(workloads: readonly BestStrategy[], titles: readonly string[]): string[] {
  const outcomes = Map.groupBy(workloads, (own) =>
    own.verdict === 'unmatched' ? '' : `${OPENINGS[own.verdict]}: ${winnersText(own, titles)}`,
  );
  const nameOf = ({ workload, differs }: BestStrategy): string =>
    differs ? `${workload}, with different ${differs}` : workload;
  return [...outcomes].flatMap(([text, alike]) => (text ? `${text} (${alike.map(nameOf).join('; ')}).` : []));
}

/** Returns nothing unless two machines have a workload in common. It names the wrong choice that costs the most. */
export function strategyAnswer(all: readonly BestStrategy[], titles: readonly string[], floor: number): string | null {
  const { same = [], differs = [], inconclusive = [], unmatched = [] } = Object.groupBy(all, ({ verdict }) => verdict);
  if (unmatched.length === all.length) return null;
  const [worst] = (differs.length > 0 ? differs : inconclusive)
    .flatMap((workload) => measuredSides(workload).map((own) => ({ ...own, of: workload })))
    .flatMap((own) => own.wrongChoices.map((wrong) => ({ ...own, ...wrong })))
    .sort(worstFirst);
  const caveat = worst?.of.differs ? `, with different ${worst.of.differs} on the machines` : '';
  const counts = new Set(worst?.of.sides.flatMap((side) => side?.threads ?? []));
  const threads = counts.size > 1 ? ` with ${listed([...counts])} threads` : '';
  const where = `“${worst?.of.workload}”${threads}${caveat}`;
  const price = worst && `On ${titles[worst.side]}, ${worst.name} takes ${priceText(worst)} as long as ${worst.best}`;
  const count = all.length > 1 ? `${differs.length} of ${all.length} workloads, ` : '';
  const most = `${count}${differs.length > 1 ? 'most in ' : ''}${where}`;
  if (differs.length > 0) return `The best strategy differs in ${most}: ${winnersText(worst.of, titles)}. ${price}.`;

  const loss = worst?.isClear ? ` ${price} in ${where}.` : '';
  if (same.length === 0) return `These runs do not show whether the best strategy differs.${loss}`;
  const winners = same.flatMap(measuredSides);
  const sides = [...new Set(winners.map(({ side }) => side))];
  const isComplete = winners.length === same.length * sides.length;
  const machines = isComplete ? machinesText(sides, titles) : 'every machine that measured it';
  const whole = [`“${same[0].workload}”`, 'both workloads'][same.length - 1] ?? `all ${same.length} workloads`;
  const scope = same.length < all.length ? counted(same.length, 'workload') : whole;
  const tie = winners.some(({ ties }) => ties.length > 0) ? `, ${tieText(floor)},` : '';
  const clauses = [
    winners.every(({ best }) => best === winners[0].best)
      ? `${winners[0].best} is the fastest${tie} in ${scope} on ${machines}`
      : `In ${scope}, the same strategy is best on ${machines}`,
    inconclusive.length > 0 && `${inconclusive.length} ${inconclusive.length > 1 ? 'are' : 'is'} inconclusive`,
    unmatched.length > 0 && `${unmatched.length} ${unmatched.length > 1 ? 'have' : 'has'} no counterpart`,
  ];
  return `${clauses.filter(Boolean).join('; ')}.${loss}`;
}

/** A workload has a line for each winner, with its value where it wins and its price elsewhere. */
export function strategyTable(workloads: readonly BestStrategy[], { sides, noiseFloor }: LabComparison): MachineTable {
  const rows = workloads.flatMap((own) => {
    const name = markedName(MARKS[own.verdict] + own.workload, own);
    const winners = new Set(measuredSides(own).map(({ best }) => best));
    return [...winners].map((best, at) => ({ name: at === 0 ? name : '', best, sides: own.sides }));
  });
  const names = { head: 'best', side: null, values: rows.map(({ best }) => ({ text: best })), isText: true } as const;
  const columns = [names, ...sideColumns(sides, rows, (row, side) => strategyValue(row.best, row.sides[side]))];
  const notes = [
    `Best: the fastest, ${tieText(noiseFloor.ratio)}.`,
    ...workloads.map(({ verdict }) => LEGENDS[verdict]),
    workloads.flatMap(measuredSides).some(({ isNoisy }) => isNoisy) ? `${NOISY_MARK}: noisy.` : '',
    rows.length > workloads.length ? 'In brackets: how many times as long it takes as that machine’s best.' : '',
    ...differenceLegend(workloads.map(({ differs }) => differs)),
  ];
  return withThreadHeadings({ title: 'Workload', rows, columns, notes }, (row, side) => rows[row].sides[side]?.threads);
}

function strategyValue(strategy: string, winner: BestStrategy['sides'][number]): MachineValue {
  if (winner?.best === strategy) return { text: (winner.isNoisy ? NOISY_MARK : '') + winner.value };
  if (winner?.ties.includes(strategy)) return { text: 'tie' };
  const wrong = winner?.wrongChoices.find(({ name }) => name === strategy);
  return wrong?.slowdown ? { text: `(${priceText(wrong)})`, isClear: wrong.isClear } : { text: '–' };
}

function priceText({ slowdown, isClear }: WrongChoice): string {
  return `${shortTimes(Number(slowdown))}${isClear ? '' : '?'}`;
}
