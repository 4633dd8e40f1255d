/** The lock lab's curve on a simulated machine, for the README and lesson 2. */
import { readLabRun } from '../../src/cli/lab/gallery.ts';
import { findingsIn } from '../../src/course/browser/write/recorded-figures.ts';
import { type Html, html } from '../../src/io/html/html.ts';
import { overviewTables } from '../../src/lab/conclude/overview-tables.ts';
import { findLab } from '../../src/lab/find.ts';
import type { OverviewTable } from '../../src/results/format/schema.ts';
import { picture } from './lessons/picture.ts';
import { label } from './lessons/shapes.ts';

const PLOT = { left: 48, right: 560, top: 64, bottom: 284 };
const LINE_PX = 16;
const TICKS = [0.1, 0.2, 0.5, 1, 2, 5, 10, 20, 50, 100, 200, 500];
const STYLE = `path { stroke: var(--rule); } path.boundary { stroke: var(--axis); stroke-dasharray: 4 4; } circle, g text { fill: currentColor; }
polyline { fill: none; stroke: currentColor; stroke-width: 2; }`;

/** Both axes are logarithmic. */
interface Axes {
  readonly ticks: readonly number[];
  x(threads: number): number;
  y(rate: number): number;
}

interface Line {
  readonly name: string;
  readonly points: readonly (readonly [threads: number, rate: number])[];
}

/** Returns an SVG file. */
export async function lockCurvePicture(): Promise<string> {
  const [record, { overview }] = await Promise.all([readLabRun('locks', 'simulated'), findLab('locks')]);
  const table = overviewTables(overview, await findingsIn(record)).find(({ curve }) => curve);
  if (table === undefined) throw new Error('The gallery’s simulated run of the lab locks has no curve.');
  const lines = linesOf(table);
  const axes = axesFor(lines);
  const { left, right, bottom } = PLOT;
  return picture({ widthPx: 680, heightPx: bottom + 56, style: STYLE }, [
    label([12, 16], `Locks in a tight loop: ${table.curve?.label}, for all threads together`, 'strong'),
    axes.ticks.map((rate) => [
      html`<path d="M${left} ${axes.y(rate)}H${right}"/>`,
      label([left - 8, axes.y(rate)], String(rate), 'end muted'),
    ]),
    table.columns.map(
      ({ threads, boundary }) => threads !== undefined && drawCount(axes.x(threads), threads, boundary),
    ),
    label([right + 18, bottom + 14], 'threads', 'muted'),
    drawLines(lines, axes),
    label([12, bottom + 42], `${record.machine.cpu.model}. Both axes are logarithmic.`, 'muted'),
  ]);
}

function linesOf({ rows, columns }: OverviewTable): Line[] {
  return rows.map(({ name, figures }) => ({
    name,
    points: columns.flatMap(({ threads }, at) =>
      threads && figures[at] ? [[threads, figures[at].estimate] as const] : [],
    ),
  }));
}

function axesFor(lines: readonly Line[]): Axes {
  const points = lines.flatMap((line) => line.points);
  const rates = points.map(([, rate]) => rate);
  const low = TICKS.findLast((tick) => tick <= Math.min(...rates)) ?? Math.min(...rates);
  const high = TICKS.find((tick) => tick >= Math.max(...rates)) ?? Math.max(...rates);
  const maxThreads = Math.max(...points.map(([threads]) => threads));
  const { left, right, top, bottom } = PLOT;
  return {
    ticks: TICKS.filter((tick) => tick >= low && tick <= high),
    x: (threads) => Math.round(left + ((right - left) * Math.log(threads)) / Math.log(maxThreads)),
    y: (rate) => Math.round(bottom - ((bottom - top) * Math.log(rate / low)) / Math.log(high / low)),
  };
}

function drawCount(x: number, threads: number, boundary: string | undefined): Html {
  const { top, bottom } = PLOT;
  const mark = boundary && [
    html`<path class="boundary" d="M${x} ${top - 8}V${bottom}"/>`,
    label([x, top - 18], boundary, 'middle muted'),
  ];
  return html`${label([x, bottom + 14], String(threads), 'middle muted')}${mark}`;
}

/** Each name stands at the end of its line, or below the name above it if they would overlap. */
function drawLines(lines: readonly Line[], { x, y }: Axes): Html[] {
  const endOf = ({ points }: Line): number => y(points[points.length - 1][1]);
  let labelY = 0;
  return lines
    .toSorted((a, b) => endOf(a) - endOf(b))
    .map((line, at) => {
      labelY = Math.max(endOf(line), labelY + LINE_PX);
      const points = line.points.map(([threads, rate]) => [x(threads), y(rate)]);
      const dots = points.map(([cx, cy]) => html`<circle cx="${cx}" cy="${cy}" r="4"/>`);
      const name = label([PLOT.right + 10, labelY], line.name, 'strong');
      return html`<g style="color: var(--series-${at + 1})"><polyline points="${points.join(' ')}"/>${dots}${name}</g>`;
    });
}
