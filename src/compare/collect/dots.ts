/** A dot for each machine on a logarithmic line. Positions are percentages, so that the line fits any width. */

import { type Html, html, trusted } from '../../io/html/html.ts';
import { logAxis } from '../../report/charts/axis.ts';
import { seriesColour } from '../../results/text/series-style.ts';
import type { Chart, Line } from './charts.ts';
import type { Kind, Machine } from './collection.ts';
import type { FigureText } from './words.ts';

const HEIGHT_PX = 22;
/** Neighbours on different heights hide each other less. */
const LEVELS_PX = [11, 6, 16];
/** Dots at one place are one: thousands of machines stay a small page. */
const STEP_PERCENT = 0.25;
const MOST_IN_TITLE = 5;
/** Colours for the most common kinds of machines; the others share the last. */
export const KIND_COLOURS = 6;

export interface Scale {
  position(value: number): number;
  readonly marks: readonly number[];
}

export function scaleOf(lines: readonly Pick<Line, 'figures'>[], { divisor }: FigureText): Scale {
  const values = lines.flatMap(({ figures }) => [...figures.values()].map(({ estimate }) => estimate));
  const least = values.reduce((a, b) => Math.min(a, b));
  const most = values.reduce((a, b) => Math.max(a, b));
  const { min, max, marks } = logAxis(least, most, { title: '', divisor });
  return {
    marks: marks.map(({ value }) => value),
    position: (value) => 2 + (96 * Math.log(value / min)) / Math.log(max / min),
  };
}

export function renderAxis({ marks, position }: Scale, { mark }: FigureText): Html {
  const labels = marks.map((value) => html`<text x="${position(value).toFixed(2)}%" y="13">${mark(value)}</text>`);
  return html`<svg class="spread" height="18" aria-hidden="true">${labels}</svg>`;
}

/** @param out - machines to mark as outliers. */
export function renderDots(
  line: Pick<Line, 'figures' | 'median'>,
  chart: Pick<Chart, 'baseline'>,
  scale: Scale,
  colours: ReadonlyMap<Kind, number>,
  { text }: FigureText,
  out: ReadonlySet<Machine>,
): Html {
  const sorted = [...line.figures].sort(([, a], [, b]) => a.estimate - b.estimate);
  const places = Map.groupBy(sorted, ([machine, { estimate }]) => {
    const x = Math.round(scale.position(estimate) / STEP_PERCENT) * STEP_PERCENT;
    const colour = seriesColour(colours.get(machine.kind) ?? KIND_COLOURS);
    return html`class="${out.has(machine) && 'out'}" fill="${colour}" cx="${x}%"`.text;
  });
  const dots = [...places].map(([place, here], at) => {
    const names = `${nameList(here.map(([machine]) => machine))}: ${text(here[0][1].estimate)}`;
    return html`<circle ${trusted(place)} cy="${LEVELS_PX[at % LEVELS_PX.length]}" r="3.5"><title>${names}</title></circle>`;
  });
  const grid = scale.marks.map((value) =>
    verticalLine(value === 1 && chart.baseline !== null ? 'grid baseline' : 'grid', scale.position(value), 0),
  );
  const label = `${line.figures.size} machines, median ${text(line.median)}`;
  return html`<svg class="spread" height="${HEIGHT_PX}" role="img" aria-label="${label}">${grid}${dots}${verticalLine('median', scale.position(line.median), 3)}</svg>`;
}

function verticalLine(name: string, percent: number, margin: number): Html {
  const x = `${percent.toFixed(2)}%`;
  return html`<line class="${name}" x1="${x}" x2="${x}" y1="${margin}" y2="${HEIGHT_PX - margin}"/>`;
}

/** `lab-01, lab-02 and 3 more` */
export function nameList(machines: readonly Machine[], most = MOST_IN_TITLE): string {
  const more = machines.length - most;
  const names = machines.slice(0, most).map(({ name }) => name);
  return more > 0 ? `${names.join(', ')} and ${more} more` : names.join(', ');
}
