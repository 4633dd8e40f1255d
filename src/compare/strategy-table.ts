/** The table of each workload's fastest strategies, with a column for each machine. */

import { listed } from '../io/counted.ts';
import { NOISY_MARK } from '../results/caveats/noisy-value.ts';
import { BACKEND_NAMES } from '../results/text/series-style.ts';
import { MAX_TIE_RATIO } from '../results/values/contest.ts';
import { type MachineTable, type MachineValue, sideColumns, withThreadHeadings } from './machine-table.ts';
import type { BestStrategy, LabComparison, Winner } from './schema.ts';
import { measuredSides, namedTies, nounsFor, priceText, tieCountText } from './strategy-words.ts';
import { differenceLegend, markedName } from './summary.ts';

const MARKS = { differs: '≠ ', inconclusive: '? ', same: '', unmatched: '' };
const LEGENDS = {
  differs: '≠ The best strategy differs.',
  inconclusive: '? The runs do not show whether it differs.',
  same: '',
  unmatched: '',
};

interface Line {
  readonly workload: BestStrategy;
  readonly isFirst: boolean;
  /** The strategies that it names. None: it counts the ties. */
  readonly names: readonly string[];
  valueOn(winner: Winner): MachineValue;
}

/** @param quantity - what the values are, if they are not times or rates: `Speedup by workload`. */
export function strategyTable(
  workloads: readonly BestStrategy[],
  { sides, noiseFloor }: LabComparison,
  quantity?: string,
): MachineTable {
  const lines = workloads.flatMap(linesOf);
  const { one } = nounsFor(workloads);
  const [backend, ...otherBackends] = new Set(workloads.map((own) => BACKEND_NAMES[own.backend]));
  const rows = lines.map(({ workload, isFirst }) => {
    const name = workload.workload + (otherBackends.length > 0 ? ` (${BACKEND_NAMES[workload.backend]})` : '');
    return { name: isFirst ? markedName(MARKS[workload.verdict] + name, workload) : '' };
  });
  // A single asterisk also marks the workloads with different code.
  const unfairMark = workloads.some(({ differs }) => differs) ? '**' : '*';
  const starves = ({ workload }: Line, name: string): boolean => workload.canStarve.includes(name);
  const texts = lines.map((line) => {
    const marked = line.names.map((name) => (starves(line, name) ? name + unfairMark : name));
    return { text: marked.length > 0 ? listed(marked) : tieCountText(line.workload) };
  });
  const values = sideColumns(sides, lines, (line, side) => {
    const winner = line.workload.sides[side];
    return winner ? line.valueOn(winner) : { text: '–' };
  });
  const limit = Number(Math.max(MAX_TIE_RATIO, 1 + noiseFloor.ratio).toFixed(2));
  const notes = [
    `Each value is that of the machine’s fastest ${one}. To tie, a ${one} must be within ${limit}x of it on every machine.`,
    lines.some((line) => line.names.some((name) => starves(line, name)))
      ? `${unfairMark} This ${one} is unfair: it can starve a thread.`
      : '',
    ...workloads.map(({ verdict }) => LEGENDS[verdict]),
    lines.length > workloads.length ? 'A number in brackets says how many times as long it takes as the fastest.' : '',
    workloads.flatMap(measuredSides).some(({ fastest }) => fastest.isNoisy) ? `${NOISY_MARK} The value is noisy.` : '',
    ...differenceLegend(workloads.map(({ differs }) => differs)),
  ];
  const title = (quantity ?? 'Workload') + (otherBackends.length > 0 ? '' : `, in ${backend}`);
  const columns = [{ head: `fastest ${one}`, side: null, values: texts, isText: true } as const, ...values];
  return withThreadHeadings({ title, rows, columns, notes }, (row, side) => lines[row].workload.sides[side]?.threads);
}

/** Without a common winner, each machine's fastest strategy has a line, with its value there and its price elsewhere. */
function linesOf(workload: BestStrategy): Line[] {
  if (workload.sharedTies.length > 0)
    return [{ workload, isFirst: true, names: namedTies(workload), valueOn: fastestValue }];
  const winners = new Set(measuredSides(workload).map(({ fastest }) => fastest.name));
  return [...winners].map((name, at) => ({
    workload,
    isFirst: at === 0,
    names: [name],
    valueOn: (winner) => (winner.fastest.name === name ? fastestValue(winner) : priceOf(name, winner)),
  }));
}

function fastestValue({ fastest }: Winner): MachineValue {
  return { text: (fastest.isNoisy ? NOISY_MARK : '') + fastest.value };
}

function priceOf(strategy: string, { ties, wrongChoices }: Winner): MachineValue {
  if (ties.includes(strategy)) return { text: 'tie' };
  const wrong = wrongChoices.find(({ name }) => name === strategy);
  return wrong?.slowdown ? { text: `(${priceText(wrong)})`, isClear: wrong.isClear } : { text: '–' };
}
