/**
 * Where threads ran and what came of it: each cell against the same one pinned, on a logarithmic axis, and what the threads did meanwhile:
 * whether they migrated, whether two of them shared a CPU.
 */

import { CI, formatInterval, inScale, OF_RATIO, percent, significant, times } from '../../io/quantity.ts';
import { delayShare, endedTogether, type Moves, movesOf } from '../../results/caveats/moves.ts';
import type { Cell, LabResult } from '../../results/format/schema.ts';
import { cellName, sharedTraits } from '../../results/text/cell-name.ts';
import { sectionScale } from '../../results/text/section-scale.ts';
import type { Ratio } from '../../results/values/compare-cells.ts';
import type { SectionSummary, SummaryRow } from '../../results/values/summary.ts';
import { coefficientOfVariation } from '../../stats/coefficient-of-variation.ts';
import { logAxis, SPEEDUP } from '../charts/axis.ts';
import { greatest } from '../charts/extremes.ts';
import { verticalLine } from '../charts/options.ts';
import { dotRows } from '../charts/row-chart.ts';
import { shownRatio } from '../charts/shown-summaries.ts';
import { type ChartSpec, noChart, type TextTwin, type View } from '../charts/view.ts';

interface Placed {
  readonly name: string;
  readonly row: SummaryRow;
  /** The pinned cell that it is compared with; itself, where it is the one; `null`: none was confirmed as pinned. */
  readonly pinned: SummaryRow | null;
  /** Speed over that of the pinned cell; `null`: there is none, or nothing to divide by. */
  readonly ratio: Ratio | null;
  readonly moves: Moves | null;
  /** Part of the trials that ended with two threads on one CPU. */
  readonly together: number | null;
  readonly delay: number | null;
  /** Coefficient of variation of the trials, as in the diagnostic noise/spread. */
  readonly spread: number;
}

const ITSELF: Ratio = { estimate: 1, low: null, high: null };

const CONDUCTS = [
  { label: 'one CPU per thread', shape: 'circle', colour: 'var(--series-1)' },
  { label: 'threads migrated', shape: 'triangle', colour: 'var(--series-2)' },
  { label: 'threads shared a CPU', shape: 'rectRot', colour: 'var(--series-4)' },
  { label: 'unknown', shape: 'rect', colour: 'var(--muted)' },
] as const;

export default {
  name: 'placements',
  title: 'Where the threads ran',
  build(record, _section, summary) {
    const placed = placedOf(record, summary);
    if (placed.length === 0) return noChart('no case has a result');
    const shown = placed.filter(({ ratio }) => ratio !== null);
    return {
      sentence: `${caption(placed)} ${mostMoves(placed)}`,
      chart: shown.length === 0 ? null : chart(shown, sharedTraits(summary)),
      table: table(placed, summary),
    };
  },
} satisfies View;

function placedOf(record: LabResult, summary: SectionSummary): Placed[] {
  const scored = summary.rows.filter((row) => row.failure === null);
  const firstAlike = ({ cell }: SummaryRow) => scored.find((one) => isSame(one.cell, cell));
  const placed = scored.map((row): Placed => {
    const pinned = scored.find(({ cell }) => isSame(cell, row.cell) && isPinned(cell)) ?? null;
    const ends = row.cell.trials.map(endedTogether).filter((one) => one !== null);
    return {
      name: cellName(row, summary),
      row,
      pinned,
      ratio: pinned === row ? ITSELF : pinned && shownRatio(row.cell, pinned.cell, record),
      moves: movesOf(row.cell),
      together: ends.length === 0 ? null : ends.filter((one) => one).length / ends.length,
      delay: delayShare(row.cell),
      spread: coefficientOfVariation(row.values),
    };
  });
  // What is compared stands together, whatever order the run measured it in.
  return [...Map.groupBy(placed, ({ pinned, row }) => pinned ?? firstAlike(row)).values()].flat();
}

/** Alike in all but the place. */
function isSame(a: Cell, b: Cell): boolean {
  return (
    a.subject === b.subject &&
    a.backend === b.backend &&
    a.threads === b.threads &&
    Object.entries(a.params).every(([name, value]) => b.params[name] === value)
  );
}

/** Confirmed, and not all on one CPU. */
function isPinned({ placement }: Cell): boolean {
  return placement.policy !== 'none' && placement.verified && new Set(placement.cpus).size > 1;
}

function conductOf({ moves, together }: Placed): number {
  if (together !== null && together > 0) return 2;
  if (moves !== null && moves.moves > 0) return 1;
  return moves === null ? 3 : 0;
}

function perSecond({ moves, seconds }: Moves): number {
  return moves / seconds;
}

function caption(placed: readonly Placed[]): string {
  if (placed.every(({ pinned }) => pinned === null)) return 'No case was confirmed as pinned.';
  return placed.some(({ ratio, row, pinned }) => ratio !== null && row !== pinned)
    ? 'Each case is compared with the same algorithm and backend with its threads pinned to different CPUs; lines are 95 % confidence intervals.'
    : 'No case ran both pinned and otherwise.';
}

function mostMoves(placed: readonly Placed[]): string {
  const known = placed.flatMap(({ name, moves }) => (moves === null ? [] : [{ name, moves }]));
  if (known.length === 0) return 'Migrations are unknown.';
  const { name, moves } = greatest(known, ({ moves }) => perSecond(moves));
  if (moves.moves === 0) return 'No thread migrated.';
  return `Threads migrate most in ${name}: ${rateText(moves)} times per second.`;
}

/** Moves that were not counted are those seen from one trial to the next. */
function rateText(moves: Moves): string {
  return `${moves.counted ? '' : '≥ '}${significant(perSecond(moves))}`;
}

function chart(placed: readonly Placed[], notes: readonly string[]): ChartSpec {
  const datasets = CONDUCTS.map(({ label, shape, colour }, conduct) => ({
    label,
    pointStyle: shape,
    backgroundColor: colour,
    borderColor: colour,
    data: placed.flatMap((one, y) => (conductOf(one) === conduct ? [dot(one, y)] : [])),
  })).filter(({ data }) => data.length > 0);
  const ends = datasets.flatMap(({ data }) => data.flatMap(({ x, xMin = x, xMax = x }) => [xMin, xMax]));
  return dotRows({
    names: placed.map(({ name }) => name),
    datasets,
    x: logAxis(Math.min(0.9, ...ends), Math.max(1.1, ...ends), {
      title: ['speed over pinned', ...notes],
      measure: SPEEDUP,
    }),
    annotations: { pinned: verticalLine(1) },
    legend: true,
  });
}

function dot({ name, ratio, moves, together }: Placed, y: number) {
  const { estimate: x, low, high } = ratio ?? ITSELF;
  const moved = moves !== null && moves.moves > 0 ? `; ${rateText(moves)} migrations per second` : '';
  const shared = together === null || together === 0 ? '' : `; two on one CPU in ${percent(together)} of the trials`;
  const interval = low === null || high === null ? {} : { xMin: low, xMax: high };
  return { x, y, ...interval, figure: times(x), text: `${name}: ${times(x)}${moved}${shared}` };
}

function table(placed: readonly Placed[], summary: SectionSummary): TextTwin {
  const { unit, divisor } = sectionScale(summary);
  const rows = placed.map(({ name, row, ratio, pinned, moves, together, delay, spread }) => [
    name,
    significant((row.median ?? 0) / divisor),
    formatInterval(row, inScale({ divisor })) || '–',
    row === pinned ? 'itself' : ratio === null ? '–' : times(ratio.estimate),
    ratio === null ? '–' : formatInterval(ratio, OF_RATIO) || '–',
    Number.isFinite(spread) ? percent(spread) : '–',
    moves === null ? '–' : rateText(moves),
    moves === null ? '–' : `${moves.counted ? '' : '≥ '}${percent(moves.moved / moves.trials)}`,
    together === null ? '–' : percent(together),
    delay === null ? '–' : percent(delay),
  ]);
  const head = [
    'algorithm',
    unit,
    CI,
    'speed over pinned',
    CI,
    'spread of trials',
    'migrations per second',
    'trials with migrations',
    'trials that ended with two threads on one CPU',
    'time waiting for a CPU',
  ];
  return { head, rows };
}
