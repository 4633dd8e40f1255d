/** The table of each workload's fastest strategies, with a column for each machine. */

import { listed } from '../../io/counted.ts';
import { shortTimes } from '../../io/quantity.ts';
import type { Entry } from '../../lab/conclude/overview.ts';
import { NOISY_MARK, NOISY_NOTE } from '../../results/caveats/noisy-value.ts';
import { withDetails } from '../../results/text/row-label.ts';
import { BACKEND_NAMES } from '../../results/text/series-style.ts';
import { MAX_TIE_RATIO } from '../../results/values/contest.ts';
import { type ShownTable, type ShownValue, tableFromColumns } from '../../results/values/shown-table.ts';
import type { BestStrategy, LabComparison, Winner } from '../shared/schema.ts';
import { differenceLegend, markedName, sideColumns, withThreadCounts } from '../shared/tables/speed-table.ts';
import { quantityText } from './lab-tables/quantity-words.ts';
import { measuredSides, namedTies, nounsFor, tieCountText } from './strategy-words.ts';

/** With the lab's values from which it was judged. */
export type ShownStrategy = BestStrategy & { readonly entries: readonly Entry[] };

interface Line {
  readonly workload: BestStrategy;
  readonly isFirst: boolean;
  /** The strategies that it names. None: it counts the ties. */
  readonly names: readonly string[];
  valueOn(winner: Winner): ShownValue | null;
}

export function strategyTable(
  workloads: readonly ShownStrategy[],
  comparison: LabComparison,
  heading: string = 'Workload',
): ShownTable {
  const lines = workloads.flatMap(linesOf);
  const { one } = nounsFor(workloads);
  const [backend, ...otherBackends] = new Set(workloads.map((own) => BACKEND_NAMES[own.backend]));
  const rows = lines.map(({ workload, isFirst }) => {
    const name = workload.workload + (otherBackends.length > 0 ? ` (${BACKEND_NAMES[workload.backend]})` : '');
    const doubt = workload.verdict === 'inconclusive' ? ' (inconclusive)' : '';
    const counts = workload.sides.map((winner) => winner?.threads);
    return { name: isFirst ? markedName(withThreadCounts(name, counts) + doubt, workload) : '' };
  });
  // A single asterisk also marks the workloads with different code.
  const unfairMark = workloads.some(({ differs }) => differs) ? '**' : '*';
  const starves = ({ workload }: Line, name: string): boolean => workload.canStarve.includes(name);
  const texts = lines.map((line) => {
    const marked = line.names.map((name) => (starves(line, name) ? name + unfairMark : name));
    if (marked.length === 0) return { text: tieCountText(line.workload) };
    return { text: marked.length > 1 ? `${marked[0]} (tied with ${listed(marked.slice(1))})` : marked[0] };
  });
  const values = sideColumns(comparison, lines, (line, side) => {
    const winner = line.workload.sides[side];
    return winner ? line.valueOn(winner) : null;
  });
  const limit = Number(Math.max(MAX_TIE_RATIO, 1 + comparison.noiseFloor.ratio).toFixed(2));
  const notes = [
    lines.some((line) => line.names.some((name) => starves(line, name)))
      ? `${unfairMark} This ${one} is unfair: it can starve a thread.`
      : '',
    workloads.flatMap(measuredSides).some(({ fastest, isNoisy }) => isNoisy || fastest.isNoisy) ? NOISY_NOTE : '',
    ...differenceLegend(workloads.map(({ differs }) => differs)),
  ];
  const rule = `A ${one} ties if it is within ${limit}x of the fastest on every machine. A row that names none has the fastest value.`;
  const quantity = quantityText(workloads.flatMap(({ entries }) => entries));
  const details = [quantity ?? [], otherBackends.length > 0 ? [] : `in ${backend}`].flat();
  const columns = [{ head: `fastest ${one}`, values: texts, isText: true } as const, ...values];
  return tableFromColumns(withDetails(heading, details), rows, columns, { notes: [...notes.filter(Boolean), rule] });
}

/** Without a common winner, each machine's fastest strategy has a line, with its value there and its price elsewhere. */
function linesOf(workload: BestStrategy): Line[] {
  if (workload.sharedTies.length > 0) {
    const names = namedTies(workload);
    // A named strategy has its own time, also where another one is slightly faster.
    return [{ workload, isFirst: true, names, valueOn: names.length > 0 ? markedValue : fastestValue }];
  }
  const winners = new Set(measuredSides(workload).map(({ fastest }) => fastest.name));
  return [...winners].map((name, at) => ({
    workload,
    isFirst: at === 0,
    names: [name],
    valueOn: (winner) => (winner.fastest.name === name ? fastestValue(winner) : priceOf(name, winner)),
  }));
}

function fastestValue({ fastest }: Winner): ShownValue {
  return markedValue(fastest);
}

function markedValue({ value, isNoisy }: Pick<Winner, 'value' | 'isNoisy'>): ShownValue {
  return { text: (isNoisy ? NOISY_MARK : '') + value };
}

function priceOf(strategy: string, { ties, wrongChoices }: Winner): ShownValue | null {
  if (ties.includes(strategy)) return { text: 'tie' };
  const wrong = wrongChoices.find(({ name }) => name === strategy);
  if (!wrong?.slowdown) return null;
  return {
    text: `${wrong.isClear ? '' : 'maybe '}${shortTimes(wrong.slowdown)} slower`,
    tone: wrong.isClear ? undefined : 'quiet',
  };
}
