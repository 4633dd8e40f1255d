/**
 * Does it scale: throughput over the number of threads, up to the number of CPUs and beyond. All lines share one scale, so the
 * higher one is the faster. Controls show what the CPUs themselves allow; where enough was measured, lines have the curve of
 * the Universal Scalability Law.
 */

import { counted } from '../../io/counted.ts';
import { CI, formatInterval, OF_RATIO, type Scale, scaleFor, significant, times } from '../../io/quantity.ts';
import type { Cell, LabResult } from '../../results/format/schema.ts';
import { paramText } from '../../results/text/param-text.ts';
import { spanOf } from '../../results/text/placement-span.ts';
import { withDetails } from '../../results/text/row-label.ts';
import { subjectName } from '../../results/text/subject-name.ts';
import type { Ratio } from '../../results/values/compare-cells.ts';
import { LAW_COLUMNS, lawLines, lawSentence, lawTexts, scalingLaws } from '../../results/values/scaling-laws.ts';
import { MIN_CURVE_POINTS, type Series, type SweptRow, seriesOf, sweptValues } from '../../results/values/series.ts';
import type { SectionSummary } from '../../results/values/summary.ts';
import { usableCpus } from '../../results/values/usable-cpus.ts';
import { median } from '../../stats/median.ts';
import type { ScalingFit } from '../../stats/scaling-fit.ts';
import { type Guide, idealLine, limitLine } from '../charts/curves.ts';
import { isControlSeries, sectionCurves, speedupsOver, throughputs } from '../charts/section-curves.ts';
import { shownRatio } from '../charts/shown-summaries.ts';
import { type ChartSpec, noChart, type TextTwin, type View } from '../charts/view.ts';

interface Point {
  readonly threads: number;
  readonly row: SweptRow;
  /** Operations per second. */
  readonly rate: number;
  /** Over one thread of the same series; `null` where that is unknown. */
  readonly speedup: Ratio | null;
}

interface Line {
  readonly series: Series;
  readonly points: readonly Point[];
  /** There for comparison only. */
  readonly isControl: boolean;
  /** `null` for controls, and without enough numbers of threads. */
  readonly fit: ScalingFit | null;
}

/** What the lines are seen against. */
interface Frame {
  readonly counts: readonly number[];
  readonly cpus: number;
  /** The largest number of threads measured that does not exceed the CPUs; `null` where all do. */
  readonly full: number | null;
  /** The one case over which all speedups are drawn; `null`: the chart shows throughput. */
  readonly reference: Point | null;
  readonly scale: Scale;
}

/** A fit that misses a point by more does not describe the curve. */
const MAX_RESIDUAL = 0.5;

const threadsText = (count: number) => paramText('threads', count);

export default {
  name: 'scaling',
  title: 'Scaling with threads',
  isCurve: true,
  companions: ['throughput'],
  build(record, _section, summary) {
    const scaling = scalingOf(record, summary);
    if (scaling === null) return noChart('fewer than two numbers of threads have a score');
    const { lines, frame } = scaling;
    const fitted = lines.find(({ fit }) => fit !== null);
    const law = fitted?.fit ? ` ${lawSentence(fitted.series.name, fitted.fit)}${placementCaveat(fitted, record)}` : '';
    return {
      sentence: `All threads together, with ${counted(frame.cpus, 'CPU')} available; higher is better.${law}`,
      chart: chart(record, summary, ...drawnPart(lines, frame, record)),
      table: table(lines, frame),
    };
  },
} satisfies View;

function placementCaveat({ points, fit }: Line, record: LabResult): string {
  const fitted = points.filter(({ threads }) => fit !== null && threads <= fit.range[1]);
  const domains = [...new Set(fitted.flatMap(({ row }) => spanOf(row.cell, record)?.domains ?? []))];
  return domains.length > 1
    ? ` These cases use from ${domains[0]} to ${domains.at(-1)}, so the parameters mix the effects of thread count and distance.`
    : '';
}

/** The chart in operations per second. */
export function throughputChart(record: LabResult, summary: SectionSummary): ChartSpec | null {
  const scaling = scalingOf(record, summary);
  if (scaling === null) return null;
  return chart(record, summary, ...drawnPart(scaling.lines, { ...scaling.frame, reference: null }, record));
}

/** More threads than CPUs would flatten a whole curve, so only the table has them, unless the user has chosen the counts. */
function drawnPart(lines: readonly Line[], frame: Frame, { request }: LabResult): [readonly Line[], Frame] {
  const counts = frame.counts.filter((count) => count <= frame.cpus);
  if (counts.length < MIN_CURVE_POINTS || request.choice.threads) return [lines, frame];
  const within = lines.map((line) => ({ ...line, points: line.points.filter(({ threads }) => threads <= frame.cpus) }));
  return [within.filter(({ points }) => points.length > 0), { ...frame, counts }];
}

function scalingOf(record: LabResult, summary: SectionSummary): { lines: Line[]; frame: Frame } | null {
  const lines = summary.section.x === 'threads' ? seriesOf(summary).map((series) => lineOf(series, record)) : [];
  const counts = sweptValues(lines.map(({ series }) => series));
  if (counts.length < 2) return null;
  return { lines, frame: frameOf(lines, counts, usableCpus(record), referenceOf(lines, summary, record)) };
}

/** Only threads that divide independent work have an ideal speedup. It refers to the section's baseline with one thread. */
function referenceOf(lines: readonly Line[], { section, baseline }: SectionSummary, record: LabResult): Point | null {
  const points = lines.flatMap((line) => line.points);
  const { cases } = section.plan;
  if (!points.every(({ row }) => cases[row.cell.id]?.independent)) return null;
  return points.find(({ threads, row }) => threads === 1 && row.cell.id === baseline?.cell.id) ?? null;
}

function lineOf(series: Series, record: LabResult): Line {
  const single = series.rows.find((row) => row.x === 1);
  const points = series.rows.map((row): Point => {
    const itself = { estimate: 1, low: null, high: null };
    const ratio = single === undefined ? null : shownRatio(row.cell, single.cell, record);
    return {
      threads: row.x,
      row,
      rate: 1e9 / row.perOpNs,
      speedup: row === single ? itself : ratio,
    };
  });
  const cells = series.rows.map(({ cell }) => cell);
  const isControl = isControlSeries(record, series);
  const fit = isControl ? null : scalingLaws(cells, record);
  // Contention is a share of the work, so a fit above 100 % has no meaning.
  const isMeaningful = fit !== null && fit.sigma.estimate <= 1 && fit.maxResidual <= MAX_RESIDUAL;
  return { series, points, isControl, fit: isMeaningful ? fit : null };
}

function frameOf(lines: readonly Line[], counts: readonly number[], cpus: number, reference: Point | null): Frame {
  const points = lines.flatMap((line) => line.points);
  const { ops } = points[0].row.cell.metric;
  return {
    counts,
    cpus,
    full: counts.findLast((count) => count <= cpus) ?? null,
    reference,
    scale: scaleFor({ unit: 'ops/s', ops }, Math.max(...points.map(({ rate }) => rate))),
  };
}

function at({ points }: Line, threads: number | null): Point | undefined {
  return points.find((point) => point.threads === threads);
}

function chart(record: LabResult, summary: SectionSummary, lines: readonly Line[], frame: Frame): ChartSpec {
  const { counts, cpus, reference } = frame;
  const series = lines.map((line) => ({ ...line.series, rows: line.points.map(({ row }) => row) }));
  const most = Math.min(cpus, counts[counts.length - 1]);
  const limits = reference && most > 1 ? [idealLine(1, most), ...serialLine(lines, most)] : [];
  const fits = lines.map((line) => drawnFit(line, frame));
  // Throughputs are drawn in millions per second.
  const laws = fits.flatMap((fit, at) => (fit === null ? [] : lawLines(fit, series[at], reference?.rate ?? 1e6)));
  const values = reference
    ? speedupsOver(referenceName(reference), ({ perOpNs }) => reference.row.perOpNs / perOpNs)
    : throughputs(series);
  const fitted = series.filter((_, at) => fits[at] !== null);
  return sectionCurves(record, summary, { series, values, guides: [...laws, ...limits], fitted });
}

/** A law is fitted only to equal cores. A speedup that goes beyond them joins its points instead, to show the bend. */
function drawnFit({ fit, points }: Line, { cpus, reference }: Frame): ScalingFit | null {
  if (fit === null || reference === null) return fit;
  return points.some(({ threads }) => threads > fit.range[1] && threads <= cpus) ? null : fit;
}

function referenceName({ row }: Point): string {
  return withDetails(subjectName(row.cell.subject), [threadsText(1)]);
}

/** Amdahl's law for the part of a job that was measured to be serial, if one was: of the line with the smallest. */
function serialLine(lines: readonly Line[], most: number): Guide[] {
  const shares = lines.flatMap((line) => (line.isControl ? [] : serialShare(at(line, 1)?.row.cell)));
  if (shares.length === 0) return [];
  const serial = Math.min(...shares);
  if (serial * (most - 1) < MIN_CEILING_GAP) return [];
  const data = Array.from({ length: BENDS + 1 }, (_, bend) => {
    const threads = most ** (bend / BENDS);
    return { x: threads, y: 1 / (serial + (1 - serial) / threads) };
  });
  return [limitLine(['Amdahl’s ceiling', `(${significant(100 * serial)} % serial)`], data, [1, 3])];
}

const BENDS = 16;
/** A ceiling closer than this to the ideal line is hidden by it, and its serial time may be only a clock read. */
const MIN_CEILING_GAP = 0.01;

/** In one thread: how much of its time it spent between two jobs, where others would have to wait. */
function serialShare(cell: Cell | undefined): number[] {
  const shares = (cell?.trials ?? []).flatMap(({ figures, durationNs }) =>
    figures?.serialNs === undefined ? [] : [figures.serialNs / durationNs],
  );
  return shares.length === 0 ? [] : [median(shares)];
}

function table(lines: readonly Line[], { counts, full, scale }: Frame): TextTwin {
  const hasSpeedups = full !== null && full > 1;
  const speedups = hasSpeedups ? [`speedup, ${threadsText(full)} over 1`, CI] : [];
  const isFitted = lines.some(({ fit }) => fit !== null);
  const rows = lines.map((line) => {
    const rates = counts.map((count) => significant((at(line, count)?.rate ?? Number.NaN) / scale.divisor));
    const { estimate, low, high } = at(line, full)?.speedup ?? { estimate: null, low: null, high: null };
    const figures = [estimate === null ? '–' : times(estimate), formatInterval({ low, high }, OF_RATIO) || '–'];
    return [line.series.name, ...rates, ...(hasSpeedups ? figures : []), ...(isFitted ? lawTexts(line.fit) : [])];
  });
  return { head: [scale.unit, ...counts.map(threadsText), ...speedups, ...(isFitted ? LAW_COLUMNS : [])], rows };
}
