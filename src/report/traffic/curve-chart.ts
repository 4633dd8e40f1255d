/** A small line chart of transfers per operation by thread count. */
import { type Html, html } from '../../io/html/html.ts';
import { twoDigits } from '../../io/quantity.ts';
import { fitWidth } from '../../io/text-width.ts';
import { csvLine } from '../../results/format/csv.ts';
import type { TrafficDiagram } from '../../results/format/schema.ts';

export const CURVE_CHART_PX = { width: 360, height: 170 };
const PLOT = { left: 30, right: 225, top: 34, bottom: 148 };
const LABEL_HEIGHT_PX = 14;
const MAX_NAME_CHARACTERS = 13;

interface Point {
  readonly threads: number;
  readonly transfers: number;
}

interface Curve {
  readonly cell: string;
  readonly name: string;
  readonly points: readonly Point[];
  readonly end: Point;
}

/** Returns the chart as a figure of a page, which can be saved with its data, or `false` if no diagram has a curve. */
export function renderCurveFigure(
  diagrams: readonly TrafficDiagram[],
  operation: string,
  ownCells: readonly string[],
): Html | false {
  const chart = drawCurveChart(diagrams, operation, ownCells);
  const title = titleOf(operation);
  const lines = curvesOf(diagrams).flatMap(({ name, points }) =>
    points.map(({ threads, transfers }) => [name, threads, transfers]),
  );
  const csv = [['series', 'threads', title], ...lines].map(csvLine).join('');
  return chart && html`<figure class="transfer-curves" data-title="${title}" data-csv="${csv}">${chart}</figure>`;
}

function titleOf(operation: string): string {
  return `Transfers per ${operation}, simulated`;
}

function curvesOf(diagrams: readonly TrafficDiagram[]): Curve[] {
  return diagrams
    .filter(({ curve, lanes }) => curve.some(({ threads }) => threads > lanes.length))
    .map(({ cell, name, curve, lanes, transfers }) => {
      // With few threads, a real unfair lock changes hands far less often than a simulated one.
      const larger = curve.filter(({ threads }) => threads > lanes.length);
      const points = [...larger, { threads: lanes.length, transfers }].sort((a, b) => a.threads - b.threads);
      return { cell, name, points, end: points[points.length - 1] };
    })
    .sort((a, b) => b.end.transfers - a.end.transfers);
}

/** Returns `false` if no diagram has a curve. @param ownCells - the cases of the user's algorithms, whose lines are coloured. */
export function drawCurveChart(
  diagrams: readonly TrafficDiagram[],
  operation: string,
  ownCells: readonly string[] = [],
): Html | false {
  const curves = curvesOf(diagrams);
  if (curves.length === 0) return false;
  const all = curves.flatMap(({ points }) => points);
  const threadCounts = [...new Set(all.map(({ threads }) => threads))];
  const top = 10 * Math.ceil(Math.max(1, ...all.map(({ transfers }) => transfers)) / 10);
  const x = (threads: number): number =>
    Math.round(PLOT.left + ((PLOT.right - PLOT.left) * threads) / Math.max(...threadCounts));
  const y = (transfers: number): number => Math.round(PLOT.bottom - ((PLOT.bottom - PLOT.top) * transfers) / top);

  let labelY = 0;
  const lines = curves.map(({ cell, name, points, end }) => {
    labelY = Math.max(labelY + LABEL_HEIGHT_PX, y(end.transfers) + 4);
    const corners = points.map(({ threads, transfers }) => `${x(threads)} ${y(transfers)}`);
    return html`<path class="${ownCells.includes(cell) ? 'curve own' : 'curve'}" d="M${corners.join('L')}"/><path class="completed" d="${corners.map((corner) => `M${corner}v.1`)}"/>
<text x="${x(end.threads) + 8}" y="${labelY}">${fitWidth(name, MAX_NAME_CHARACTERS)}: ${twoDigits(end.transfers)}</text>`;
  });
  const title = titleOf(operation);
  const values = curves.map(
    ({ name, points }) =>
      `${name}: ${points.map(({ threads, transfers }) => `${twoDigits(transfers)} with ${threads} threads`).join(', ')}.`,
  );
  return html`<svg class="curves" width="${CURVE_CHART_PX.width}" height="${CURVE_CHART_PX.height}" role="img" aria-label="${title}. ${values.join(' ')}">
<text class="strong" y="16">${title}</text>
${[0, top / 2, top].map((tick) => html`<path class="grid" d="M${PLOT.left} ${y(tick)}H${PLOT.right}"/><text class="name" x="${PLOT.left - 5}" y="${y(tick) + 4}">${tick}</text>`)}
${threadCounts.map((threads) => html`<text class="muted" text-anchor="middle" x="${x(threads)}" y="${PLOT.bottom + 16}">${threads}</text>`)}
<text class="muted" x="${PLOT.right + 12}" y="${PLOT.bottom + 16}">threads</text>
${lines}</svg>`;
}
