/** The opening of a collection's page: a chart with a dot for each machine, and the same times as tables. */
import { type Content, type Html, html } from '../../io/html/html.ts';
import { duration } from '../../io/quantity.ts';
import { renderTable } from '../../report/page/table.ts';
import { tableFromColumns } from '../../results/values/shown-table.ts';
import { median } from '../../stats/median.ts';
import type { Line } from './charts.ts';
import type { Kind, Machine } from './collection.ts';
import type { Column } from './columns.ts';
import { renderAxis, renderDots, scaleOf } from './dots.ts';
import type { ColumnGroup, Summary } from './summary.ts';
import { timesTable } from './times-table.ts';
import { RATIO_TEXT } from './words.ts';

export function renderSummary({ groups, machines }: Summary, colours: ReadonlyMap<Kind, number>): Content {
  return groups.map((group, at) => [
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
    return renderDots(line, { baseline: null }, scale, colours, figure, new Set());
  });
  const names = lines.map(({ name }) => ({ name }));
  const medians = { head: 'median', values: lines.map(({ medianNs }) => ({ text: duration(medianNs) })) };
  const table = tableFromColumns(`${title}, relative to the median`, names, [medians]);
  return html`${renderTable(table, [], { axis: renderAxis(scale, RATIO_TEXT), rows })}
<p class="note">A dot is a machine’s time relative to the median; left is faster. Colours are <a href="#machines">kinds of machines</a>.</p>`;
}

function relativeLine({ name, times }: Column): Pick<Line, 'name' | 'figures' | 'median'> & { medianNs: number } {
  const medianNs = median([...times.values()]);
  const figures = new Map(
    [...times].map(([machine, ns]) => [machine, { estimate: ns / medianNs, low: null, high: null }]),
  );
  return { name, figures, median: 1, medianNs };
}

function renderTimes(group: ColumnGroup, machines: readonly Machine[]): Html {
  const table = timesTable(group, machines);
  return html`<div class="sortable" data-keys="${JSON.stringify(table.sortKeys)}">${renderTable(table)}</div>`;
}
