/** What a swept section shows: who wins where, and how the baseline itself changes. */
import type { AnySubject } from '../../contract.ts';
import { singular } from '../../io/quantity.ts';
import type { Figure, Section } from '../../results/format/schema.ts';
import { listed } from '../../results/text/advice-text.ts';
import { figureValue, intervalText } from '../../results/text/figure-text.ts';
import { paramRange, paramText } from '../../results/text/param-text.ts';
import { sweepValue } from '../../results/text/row-label.ts';
import { backendName } from '../../results/text/series-style.ts';
import { cellsOf } from '../../results/text/words.ts';
import { type Contest, correctedRatio, MAX_TIE_RATIO } from '../../results/values/contest.ts';
import type { SummaryRow } from '../../results/values/summary.ts';
import { type Candidates, contestIn } from './advise.ts';
import type { TakeawaySpec } from './claims.ts';
import type { Findings } from './findings.ts';
import { COST, SPEED } from './quantities.ts';
import { nameIn } from './takeaways.ts';

export interface SweptSpec<S extends AnySubject = AnySubject> extends Candidates<S> {
  readonly section: string;
}

/** A contest at one value of `x`, or one pair of `x` and `y`. */
interface Point extends Contest {
  readonly at: readonly (readonly [name: string, value: number])[];
}

/** The sentence of a curve: the ranges of `x` in which each algorithm wins, and where the baseline catches up. */
export function crossoverOf<S extends AnySubject>(spec: SweptSpec<S>): TakeawaySpec<S> {
  return {
    figures: (found) => pointsOf(found, spec).map(({ gain }) => gain),
    sentence(_, found) {
      const points = pointsOf(found, spec);
      const ranges = rangesOf(points).map((range) => `${rangeText(range)}, ${outcomeText(range, found, spec)}`);
      return `In ${backendName(points[0].baseline.cell)}, ${ranges.join('; ')}`;
    },
  };
}

/** The sentence of a map: in how many of its workloads each algorithm wins. The view `winner-map` draws its figures. */
export function winnersOf<S extends AnySubject>(spec: SweptSpec<S>): TakeawaySpec<S> {
  return {
    figures: (found) =>
      pointsOf(found, spec).map(({ gain, ties }) => ({ ...gain, ties: ties.map(({ cell }) => cell.id) })),
    sentence(_, found) {
      const points = pointsOf(found, spec);
      const name = nameIn(found, spec.section);
      const baseline = name(points[0].baseline);
      const parts = [...Map.groupBy(points, outcomeKey).values()]
        .sort((a, b) => Number(isWon(b[0])) - Number(isWon(a[0])) || b.length - a.length)
        .map((same) => {
          const [{ winner }] = same;
          if (winner === null) return `there is no clear winner in ${same.length}`;
          if (isKept(same[0])) return `${baseline} wins or ties in ${same.length}`;
          return `${name(winner)} wins in ${same.length}`;
        });
      const [most] = points.filter(isWon).sort((a, b) => b.gain.estimate - a.gain.estimate);
      const where = most?.at.map(([axis, value]) => paramText(axis, value)).join(' and ');
      const largest = most ? `. The largest gain over ${baseline} is ${figureValue(most.gain)}, with ${where}` : '';
      const tied = points.filter((point) => isWon(point) && point.ties.length > 0).length;
      const wins = tied === points.filter(isWon).length ? 'every win' : `${tied} of the wins`;
      const ties = tied === 0 ? '' : `. In ${wins} over ${baseline}, another algorithm ties with the winner`;
      return `Of ${points.length} workloads in ${backendName(points[0].baseline.cell)}, ${listed(parts)}${ties}${largest}`;
    },
  };
}

/** How the baseline's own time changes along `x`, and from which value on it is as fast as it gets. */
export function trendOf<S extends AnySubject>(spec: SweptSpec<S>): TakeawaySpec<S> {
  return {
    figures(found) {
      const rows = baselineRows(found, spec);
      if (rows.length < 2) return [];
      const [first, last] = [rows[0], rows[rows.length - 1]];
      const own = [first, last, fastest(rows)].flatMap((row) => found.figure(row));
      const change = found.figure(last, first, {}, fastest([first, last]) === first ? COST : SPEED);
      return own.length === 3 ? [...own, ...change] : [];
    },
    sentence: (figures, found) => trendSentence(figures, baselineRows(found, spec), found, spec),
  };
}

function trendSentence(
  [from, to, least, change]: readonly Figure[],
  rows: readonly SummaryRow[],
  found: Findings,
  { section }: SweptSpec,
): string {
  const [first, last, best] = [rows[0], rows[rows.length - 1], fastest(rows)];
  const axis = sectionOf(found, section)?.x ?? '';
  const at = ({ x }: SummaryRow): string => paramText(axis, x ?? 0);
  const interval = change && intervalText(change, cellsOf(found.record));
  const doubt = change && (change.low ?? 1) < 1 && (change.high ?? 1) > 1 ? '; no significant difference' : '';
  const factor = change
    ? `: ${figureValue(change)} as ${change.quantity === COST.id ? 'long' : 'fast'}${interval && ` (${interval}${doubt})`}`
    : '';
  const name = nameIn(found, section)(first);
  const per = ` per ${singular(first.cell.metric.ops)}`;
  const range = `with ${at(first)}, and ${figureValue(to)} with ${at(last)}`;
  const ends = `${name} takes ${figureValue(from)}${per} ${range}${factor}`;
  const ties = (row: SummaryRow): boolean => {
    const lead = correctedRatio(found.record, best, row, rows.length - 1);
    return row === best || ((lead?.low ?? Infinity) <= 1 + found.floor && (lead?.estimate ?? 1) <= MAX_TIE_RATIO);
  };
  const enough = rows.find(ties) ?? best;
  if (rows.length === 2 || best === first) return ends;
  if (enough === first) return `${ends}. No larger value makes it significantly faster`;
  const smaller = enough === best ? '' : `, but not significantly slower with only ${at(enough)}`;
  if (best === last) return `${ends}. It is fastest with ${at(best)}${smaller}`;
  // Both ends are slower, so their ratio says nothing about the best value.
  return `${name} is fastest with ${at(best)}, at ${figureValue(least)}${per}${smaller}. It takes ${figureValue(from)} ${range}`;
}

function fastest(rows: readonly SummaryRow[]): SummaryRow {
  return rows.reduce((best, row) => ((row.perOpNs ?? Infinity) < (best.perOpNs ?? Infinity) ? row : best));
}

/** In the order of `x`. Where the run has a single algorithm, that one. */
function baselineRows(found: Findings, spec: SweptSpec): SummaryRow[] {
  const [js, wasm] = (['js', 'wasm'] as const).map((backend) => found.rows(spec.section, backend));
  const model = pointsOf(found, spec)[0]?.baseline ?? js[0] ?? wasm[0];
  return [...js, ...wasm]
    .filter(({ label, cell, x }) => x !== null && label === model.label && cell.backend === model.cell.backend)
    .sort((a, b) => (a.x ?? 0) - (b.x ?? 0));
}

function sectionOf({ record }: Findings, id: string): Section | undefined {
  return record.sections.find((section) => section.id === id);
}

/** In the order of `x`, then `y`. All have the same baseline and backend. */
function pointsOf(found: Findings, { section: id, ...candidates }: SweptSpec): Point[] {
  const section = sectionOf(found, id);
  const axes = [section?.x, section?.y].filter((axis) => typeof axis === 'string');
  const cells = found.record.cells.filter((cell) => section?.cells.includes(cell.id));
  let places: Point['at'][] = axes.length === 0 ? [] : [[]];
  for (const axis of axes) {
    const values = [...new Set(cells.flatMap((cell) => sweepValue(cell, axis) ?? []))].sort((a, b) => a - b);
    places = places.flatMap((at) => values.map((value) => [...at, [axis, value] as const]));
  }
  const points: Point[] = [];
  for (const at of places) {
    const { threads = candidates.threads, ...params } = Object.fromEntries(at);
    const rows = { ...candidates, threads, params: { ...candidates.params, ...params } };
    const contest = contestIn(found, id, rows, points[0]?.baseline.cell.backend);
    if (contest && (points[0] ?? contest).baseline.cell.subject === contest.baseline.cell.subject)
      points.push({ ...contest, at });
  }
  return points;
}

function isKept({ winner, baseline }: Point): boolean {
  return winner === baseline;
}

function isWon(point: Point): boolean {
  return point.winner !== null && !isKept(point);
}

function outcomeKey({ winner }: Point): string | undefined {
  return winner?.cell.subject;
}

/** Neighbouring points with the same outcome. */
function rangesOf(points: readonly Point[]): Point[][] {
  const ranges: Point[][] = [];
  for (const point of points) {
    const last = ranges.at(-1);
    if (last && outcomeKey(last[0]) === outcomeKey(point)) last.push(point);
    else ranges.push([point]);
  }
  return ranges;
}

/** `with batch 8 to 64` */
function rangeText(range: readonly Point[]): string {
  const [[axis, from], [, to]] = [range[0], range[range.length - 1]].map(({ at }) => at[0]);
  return `with ${paramRange(axis, from, to)}`;
}

function outcomeText(range: readonly Point[], found: Findings, { section }: SweptSpec): string {
  const name = nameIn(found, section);
  const [{ winner, baseline }] = range;
  if (winner === null) return 'there is no clear winner';
  if (winner === baseline) return `none is significantly faster than ${name(baseline)}`;
  const gains = range.map(({ gain }) => gain).sort((a, b) => a.estimate - b.estimate);
  const ends = new Set([gains[0], gains[gains.length - 1]].map(figureValue));
  return `${name(winner)} wins and is ${[...ends].join(' to ')} as fast as ${name(baseline)}`;
}
