/** A table on a page: that of a lab, a comparison or a collection. */

import { type Content, type Html, html } from '../../io/html/html.ts';
import { withUnbrokenIntervals } from '../../io/html/intervals.ts';
import { seriesColour } from '../../results/text/series-style.ts';
import { barScaleSentence, barScaleText } from '../../results/values/bar-scale.ts';
import { barScale, captionWithNotes } from '../../results/values/overview-table.ts';
import {
  columnGroups,
  printedValues,
  type ShownColumn,
  type ShownRow,
  type ShownTable,
  type ShownValue,
} from '../../results/values/shown-table.ts';
import { type SeriesBar, seriesBars, seriesBarsNote } from '../charts/series-bars.ts';
import { SHADES_TITLE, shadeLabels } from '../charts/shades.ts';
import { barKey, type TableBar } from '../charts/table-bars.ts';
import { anchor, scrolling } from './section.ts';
import { csvAttribute, tableEntries } from './table-csv.ts';

/** About one pixel, so that the smallest value still has a bar. */
const MIN_BAR_SHARE = 0.003;

/** A chart between the names and the values, with a strip for each row. */
export interface Strips {
  readonly axis: Html;
  readonly rows: readonly Html[];
}

/** @param bars - one for each row, beside the table's `barColumn`. */
export function renderTable(table: ShownTable, bars: readonly TableBar[] = [], strips?: Strips): Html {
  const { title, heads, columns, rows, barColumn } = table;
  const barsOfSeries = seriesBars(table);
  // A bar follows the value that it shows, so that the value cannot be taken for the end of an interval.
  const withBar = (cells: readonly Content[], bar: Content): readonly Content[] =>
    bars.length > 0 ? cells.toSpliced(barColumn + 1, 0, bar) : cells;
  const head = withBar(
    heads.map((text, at) => renderHead(text, columns[at])),
    html`<th scope="col" class="bar">${barScaleText(barScale(table))}</th>`,
  );
  const body = rows.map((row, at) => {
    const { name, detail, group, section } = row;
    const cells = withBar(renderValues(row, columns, barsOfSeries.get(row)), bars.length > 0 && renderBar(bars[at]));
    const heading =
      group !== undefined &&
      group !== rows[at - 1]?.group &&
      html`<tr class="group"><th scope="colgroup" colspan="${1 + head.length}">${group}</th></tr>`;
    const label = section === undefined ? name : html`<a href="#${anchor(section)}">${name}</a>`;
    const start = name === '' ? html`<td></td>` : html`<th scope="row"><b>${label}</b> <span>${detail}</span></th>`;
    return html`${heading}<tr>${start}${renderStrip(strips?.rows[at])}${cells}</tr>`;
  });
  // On a phone the bars have no head, and do not stand beside their column.
  const barred = heads.length > 1 && heads[barColumn] !== '' && `The bars show the column “${heads[barColumn]}”. `;
  const content = html`<table><thead>${renderColumnGroups(table)}<tr><td></td>${renderStrip(strips?.axis)}${head}</tr></thead><tbody>${body}</tbody></table>`;
  const caption = [barKey(table, bars), seriesBarsNote(table), captionWithNotes(table)].filter(Boolean).join(' ');
  return html`<figure class="${kindOf(table)}"${csvAttribute(tableEntries(table))}><p class="caption"><b>${title}</b></p>${scrolling(title, content)}<figcaption data-bars="${barred}${barScaleSentence(barScale(table))}">${renderShadeKey(table)}${caption}</figcaption></figure>`;
}

function kindOf(table: ShownTable): string {
  if (shadeLabels(table).length > 0) return 'board';
  return table.columns.some(({ series }) => series !== undefined) ? 'screen series' : 'screen';
}

function renderColumnGroups(table: ShownTable): Content {
  const groups = columnGroups(table).map(({ name, span }) => html`<th scope="col" colspan="${span}">${name}</th>`);
  return groups.length > 0 && html`<tr class="groups"><td></td>${groups}</tr>`;
}

function renderShadeKey(table: ShownTable): Content {
  const shades = shadeLabels(table).map((label, shade) => html`<span class="shade-${shade}">${label}</span> `);
  return shades.length > 0 && html`<div>${SHADES_TITLE} ${shades}</div> `;
}

/** Returns a name after a dot in the colour of its series. */
export function seriesName(name: string, series: number): Html {
  const dot = html`<svg viewBox="0 0 2 2" aria-hidden="true"><circle cx="1" cy="1" r="1" fill="${seriesColour(series)}"/></svg>`;
  return html`<span class="side">${dot}${name}</span>`;
}

function renderStrip(strip: Html | undefined): Content {
  return strip && html`<td class="strip">${strip}</td>`;
}

function renderHead(text: string, { series, detail, isText, description }: ShownColumn): Html {
  if (text === '') return html`<td></td>`;
  if (description !== undefined) {
    // An algorithm's name may wrap before its argument.
    const parts = text.split(/(?=\(\w)/).map((part) => html`${part}<wbr>`);
    return html`<th scope="col" title="${description}"><b>${parts}</b></th>`;
  }
  const name = series === undefined ? text : seriesName(text, series);
  return html`<th scope="col" class="${isText ? 'words' : 'number'}">${name}${detail && html` <small>${detail}</small>`}</th>`;
}

function renderValues(
  row: ShownRow,
  columns: readonly ShownColumn[],
  bars: readonly (SeriesBar | undefined)[] = [],
): Html[] {
  return printedValues(row).map((text, at) => {
    const { isText, series = 0 } = columns[at];
    const { tone, remark, factor, shade, isFramed } = row.styles?.[at] ?? {};
    const marks = [tone, shade !== undefined && `shade-${shade}`, isFramed && 'cited'];
    const classes = [isText || remark ? 'words' : 'number', ...marks].filter(Boolean).join(' ');
    const bar = bars[at] && renderSeriesBar(bars[at], series);
    return html`<td class="${classes}">${withTooltip(withUnbrokenIntervals(text), row, at)}${remark && html` <small>${remark}</small>`}${renderFactor(factor)}${bar}</td>`;
  });
}

function renderFactor(factor: ShownValue | undefined): Content {
  return factor && html` <div class="factor ${factor.tone}">${withUnbrokenIntervals(factor.text)}</div>`;
}

/** The keyboard stops once in each row, at its name. */
function withTooltip(text: Content, row: ShownRow, column: number): Content {
  const { tooltip, section } = row.styles?.[column] ?? {};
  if (tooltip === undefined) return text;
  if (row.section === undefined || section === undefined) return html`<span title="${tooltip}">${text}</span>`;
  return html`<a href="#${anchor(section)}" title="${tooltip}" tabindex="-1">${text}</a>`;
}

/** The page's policy forbids style attributes, so lengths are SVG attributes. */
function lengthOf(share: number): string {
  return `${(100 * (share > 0 ? Math.max(MIN_BAR_SHARE, share) : 0)).toFixed(2)}%`;
}

function renderBar({ share, isCompared, isFastest, label }: TableBar): Html {
  const end = lengthOf(share);
  const emphasis = isCompared && html` class="compared"`;
  const text = label !== '' && html`<text x="${end}" dx="6" y="85%"${emphasis}>${label}</text>`;
  return html`<td class="bar"${isFastest && html` data-fastest`}><svg aria-hidden="true"><rect width="${end}" height="100%" rx="2"${emphasis}/>${text}</svg></td>`;
}

function renderSeriesBar({ share, interval }: SeriesBar, series: number): Html {
  const whisker =
    interval && html`<line x1="${lengthOf(interval[0])}" x2="${lengthOf(interval[1])}" y1="50%" y2="50%"/>`;
  return html`<svg class="series-bar" aria-hidden="true" fill="${seriesColour(series)}"><rect width="${lengthOf(share)}" height="100%" rx="2"/>${whisker}</svg>`;
}
