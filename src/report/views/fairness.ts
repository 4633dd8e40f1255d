/**
 * How fairly the operations are shared: the share of each thread, most served first, and Jain's index.
 *
 * Threads are put in order within each trial before trials are added up: where another thread wins every time, sums by
 * thread would look fair.
 */

import { counted, listedUpTo } from '../../io/counted.ts';
import { percent, significant } from '../../io/quantity.ts';
import { hasLowOverlap, medianOperations } from '../../results/caveats/model-error.ts';
import { cellName, sharedTraits } from '../../results/text/cell-name.ts';
import { seriesColour } from '../../results/text/series-style.ts';
import type { SectionSummary, SummaryRow } from '../../results/values/summary.ts';
import { isTooShortForFairness, jainOf, threadOps } from '../../results/values/thread-shares.ts';
import { jainIndex } from '../../stats/jain.ts';
import { median } from '../../stats/median.ts';
import { linearAxis } from '../charts/axis.ts';
import { smallest } from '../charts/extremes.ts';
import { verticalLine } from '../charts/options.ts';
import { dotRows } from '../charts/row-chart.ts';
import { stackedBars } from '../charts/stacked-bars.ts';
import { type ChartSpec, noChart, type TextTwin, type View } from '../charts/view.ts';

interface Contest {
  readonly name: string;
  /** Of the operations, in the median trial, from the most served thread to the least served. Together 1. */
  readonly shares: readonly number[];
  /** The shares are then those within a slice, in which another thread may be the most served each time. */
  readonly isSliced: boolean;
  /** Median over the trials. */
  readonly jain: number;
}

/** More threads than this are drawn as a range: their shares would be slivers. */
const MOST_PARTS = 8;
/** With two threads, a share of 55 % has this index. */
const FAIR = 0.99;
/** Per thread. */
const MIN_LONG_TERM_OPERATIONS = 1000;
const MAX_NAMED_CASES = 3;
const TOO_SHORT = 'the trials were too short to show fairness';

const JAIN = { quantity: 'Jain’s index', unit: 'share' };

export default {
  name: 'fairness',
  title: 'Fairness',
  build(_record, _section, summary) {
    const { shown = [], short = [] } = Object.groupBy(contending(summary), ({ cell }) =>
      hasLowOverlap(cell) || isTooShortForFairness(cell) ? 'short' : 'shown',
    );
    const contests = contestsOf(shown, summary);
    const tooShort = short.map((row) => cellName(row, summary));
    if (contests.length === 0)
      return noChart(tooShort.length > 0 ? TOO_SHORT : 'no case with two threads or more has a result');
    const omitted =
      tooShort.length > 0 ? ` This leaves out ${listedUpTo(tooShort, MAX_NAMED_CASES)}: ${TOO_SHORT}.` : '';
    const most = Math.max(...contests.map(({ shares }) => shares.length));
    const notes = sharedTraits(summary);
    const chart = most > MOST_PARTS ? ranges(contests, notes) : stacks(contests, most, notes);
    const caveats = `${omitted}${shortTermCaveat(shown, summary)}`;
    const slices = contests.some(({ isSliced }) => isSliced) ? 'The shares are those within a slice of a trial.' : '';
    return {
      sentence: sentence(contests, summary, short.length > 0) + caveats,
      tableNote: (slices + caveats).trim(),
      chart,
      table: table(contests),
    };
  },
} satisfies View;

/** Readers do not wait for each other, so cases without writers are left out, unless there are no others. */
function contending({ rows }: SectionSummary): SummaryRow[] {
  const scored = rows.filter((row) => row.failure === null);
  return scored.every(onlyReads) ? scored : scored.filter((row) => !onlyReads(row));
}

function onlyReads({ cell }: SummaryRow): boolean {
  return cell.params.readPercent === 100;
}

/** The least fair first; equally fair ones stay in the section's order. */
function contestsOf(rows: readonly SummaryRow[], summary: SectionSummary): Contest[] {
  return rows
    .flatMap((row): Contest[] => {
      const trials = row.cell.trials.filter((trial) => trial.ops > 0 && trial.perThread.length >= 2);
      if (trials.length === 0) return [];
      const shares = sharesOf(medianTrials(trials.map(threadOps)));
      const name = cellName(row, summary);
      return [
        {
          name,
          shares,
          isSliced: trials.some(({ rankedOps }) => rankedOps !== undefined),
          jain: jainOf(row.cell),
        },
      ];
    })
    .sort((a, b) => Number(a.jain.toFixed(3)) - Number(b.jain.toFixed(3)));
}

/** The one or two that give the median index, so that shares and index describe the same trials. */
function medianTrials(trials: readonly number[][]): number[][] {
  const ordered = trials.toSorted((a, b) => jainIndex(a) - jainIndex(b));
  return ordered.slice((ordered.length - 1) >> 1, (ordered.length >> 1) + 1);
}

function sharesOf(trials: readonly (readonly number[])[]): number[] {
  const ordered = trials.map((ops) => [...ops].sort((a, b) => b - a));
  const sums = ordered[0].map((_, at) => ordered.reduce((sum, ops) => sum + (ops[at] ?? 0), 0));
  const total = sums.reduce((sum, one) => sum + one, 0);
  return sums.map((one) => one / total);
}

function sentence(contests: readonly Contest[], summary: SectionSummary, isPartial: boolean): string {
  const { rows } = summary;
  const cases = rows.some(onlyReads) && !contending(summary).some(onlyReads) ? 'cases with writers' : 'cases';
  const [{ name, shares, jain, isSliced }] = contests;
  const [most, least] = [shares[0], shares[shares.length - 1]].map(percent);
  const index = `Jain’s index ${jain.toFixed(3)}`;
  if (jain >= FAIR)
    return `${isPartial ? `The ${cases} shown` : `All ${cases}`} are fair in their median trial: ${index}${jain.toFixed(3) === '1.000' ? '' : ' or more'}.`;
  return `${name} ${contests.length > 1 ? 'is least fair:' : 'has'} ${index}, ${least} to ${most} of the operations per thread${isSliced ? ' within a slice' : ''}.`;
}

function shortTermCaveat(rows: readonly SummaryRow[], summary: SectionSummary): string {
  const short = rows
    .filter(({ cell }) => cell.simulated && cell.threads > 1 && cell.trials.length > 0)
    .map((row) => ({ row, perThread: medianOperations(row.cell) / row.cell.threads }))
    .filter(({ perThread }) => perThread < MIN_LONG_TERM_OPERATIONS);
  if (short.length === 0) return '';
  const { row, perThread } = smallest(short, (one) => one.perThread);
  return ` Simulated trials show only short-term fairness: the median trial of ${cellName(row, summary)} averages ${counted(Math.round(perThread), 'operation')} per thread.`;
}

function stacks(contests: readonly Contest[], most: number, notes: readonly string[]): ChartSpec {
  const parts = Array.from({ length: most }, (_, rank) => ({ label: rankName(rank), colour: seriesColour(rank) }));
  const bars = contests.map(({ name, shares, jain }) => ({
    name,
    shares,
    figure: jain.toFixed(3),
    value: { ...JAIN, value: jain },
  }));
  return stackedBars(parts, bars, ['% of the operations', 'right: Jain’s index', ...notes]);
}

function rankName(rank: number): string {
  return rank === 0 ? 'most served' : (['2nd', '3rd'][rank - 1] ?? `${rank + 1}th`);
}

/** From the least served thread to the most served, in even shares: of 64 threads each has 1.6 %, and 1 is fair. */
function ranges(contests: readonly Contest[], notes: readonly string[]): ChartSpec {
  const data = contests.map(({ name, shares, jain }, y) => {
    const [least, middle, most] = [shares[shares.length - 1], median(shares), shares[0]].map((s) => s * shares.length);
    const spread = `${significant(least)} to ${significant(most)} even shares, median ${significant(middle)}`;
    const text = `${name}: ${spread}; Jain’s index ${jain.toFixed(3)}`;
    return { x: middle, y, xMin: least, xMax: most, figure: jain.toFixed(3), text };
  });
  const colour = seriesColour(0);
  const chart = dotRows({
    names: contests.map(({ name }) => name),
    datasets: [{ label: 'threads', data, backgroundColor: colour, borderColor: colour }],
    x: linearAxis(Math.max(...data.map(({ xMax }) => xMax)), {
      title: ['share over even share:', 'range and median', 'right: Jain’s index', ...notes],
      measure: { quantity: 'median thread’s operations, with the range of all threads', unit: 'even shares' },
    }),
    annotations: { even: verticalLine(1) },
  });
  return { ...chart, furtherValues: contests.map(({ name, jain }) => ({ row: name, ...JAIN, value: jain })) };
}

function table(contests: readonly Contest[]): TextTwin {
  const rows = contests.map(({ name, shares, jain }) => [
    name,
    String(shares.length),
    jain.toFixed(3),
    percent(shares[shares.length - 1]),
    percent(median(shares)),
    percent(shares[0]),
  ]);
  return {
    head: ['algorithm', 'threads', 'Jain’s index, median trial', 'smallest share', 'median share', 'largest share'],
    rows,
  };
}
