/** The opening of a collection's page: a chart with a dot for each machine, and the same times as tables. */
import { type Content, type Html, html } from '../../io/html/html.ts';
import { duration } from '../../io/quantity.ts';
import { scrolling } from '../../report/page/section.ts';
import { median } from '../../stats/median.ts';
import type { Kind, Machine } from './collection.ts';
import type { Column } from './columns.ts';
import { renderAxis, renderDots, scaleOf } from './dots.ts';
import type { ColumnGroup, Summary } from './summary.ts';
import type { Line } from './table.ts';
import { hasRoundTrips, markedName, RATIO_TEXT, ROUND_TRIP_HEAD, roundTripText, timeText } from './words.ts';

export function renderSummary({ groups, machines }: Summary, colours: ReadonlyMap<Kind, number>): Content {
  return groups.map((group, at) => [
    html`<p class="caption"><b>${group.title}</b></p>`,
    at === 0 && machines.length > 1 && renderChart(group, colours),
    renderTimes(group, machines),
  ]);
}

/** The times differ by four orders of magnitude, so the common axis has each relative to its median. */
function renderChart({ title, columns }: ColumnGroup, colours: ReadonlyMap<Kind, number>): Html {
  const lines = columns.map(relativeLine);
  const scale = scaleOf(lines, RATIO_TEXT);
  const rows = lines.map((line) => {
    const figure = { ...RATIO_TEXT, text: (ratio: number): string => duration(ratio * line.medianNs) };
    const dots = renderDots(line, { baseline: null }, scale, colours, figure, new Set());
    return html`<tr><th scope="row">${line.name}</th><td class="strip">${dots}</td><td class="number">${duration(line.medianNs)}</td></tr>`;
  });
  const heads = html`<td></td><td class="strip">${renderAxis(scale, RATIO_TEXT)}</td><th scope="col" class="number">median</th>`;
  return html`${scrolling(`${title}, chart`, html`<table><thead><tr>${heads}</tr></thead><tbody>${rows}</tbody></table>`)}
<p class="note">A dot is a machine’s time relative to the median; left is faster. Colours are <a href="#machines">kinds of machines</a>.</p>`;
}

function relativeLine({ name, times }: Column): Pick<Line, 'name' | 'figures' | 'median'> & { medianNs: number } {
  const medianNs = median([...times.values()]);
  const figures = new Map(
    [...times].map(([machine, ns]) => [machine, { estimate: ns / medianNs, low: null, high: null }]),
  );
  return { name, figures, median: 1, medianNs };
}

function renderTimes({ title, columns }: ColumnGroup, machines: readonly Machine[]): Html {
  const heads = columns.map(({ name }) => html`<th scope="col" class="number">${name}</th>`);
  const isVirtual = hasRoundTrips(machines);
  const rows = machines.map((one, at) => {
    const roundTrip =
      isVirtual &&
      html`<td class="number" data-value="${one.roundTripsNs.at(0)?.toPrecision(4)}">${roundTripText(one)}</td>`;
    const { cpus } = one.machine.topology;
    const cells = columns.map(
      (column) =>
        html`<td class="number" data-value="${column.times.get(one)?.toPrecision(4)}">${timeText(column, one)}</td>`,
    );
    return html`<tr><th scope="row" data-value="${at}">${markedName(one)}</th>${roundTrip}<td class="number" data-value="${cpus}">${cpus}</td>${cells}</tr>`;
  });
  const table = html`<table class="sortable"><thead><tr><th scope="col" aria-sort="ascending">Machine</th>${isVirtual && html`<th scope="col" class="number">${ROUND_TRIP_HEAD}</th>`}<th scope="col" class="number">CPUs</th>${heads}</tr></thead>
<tbody>${rows}</tbody></table>`;
  return scrolling(title, table);
}
