/** The pieces of a section that pages share: views with their charts, tables, folds. */

import { type Content, type Html, html, jsonScript } from '../../io/html/html.ts';
import { lruCache } from '../../io/lru-cache.ts';
import type { Source } from '../../results/values/shown-figure.ts';
import { hasPictures, PICTURE_WIDTH_PX, renderPicture } from '../charts/picture.ts';
import type { ChartSpec, TextTwin, View, ViewResult } from '../charts/view.ts';

/** A view that has been built, and its picture for readers without scripts. */
export interface Shown extends Pick<View, 'title' | 'isDiagnostic' | 'isSupporting'> {
  readonly id: string;
  readonly result: ViewResult;
  readonly source: Source;
  readonly image: string | null;
}

/** Pages repeat charts: a suite's summary shows those of its labs. */
const pictures = lruCache<string>(200);

function pictureOf(chart: ChartSpec): string {
  return pictures(JSON.stringify(chart), () => renderPicture(chart).toString('base64'));
}

export function drawView(
  id: string,
  view: Pick<View, 'title' | 'isDiagnostic' | 'isSupporting'>,
  result: ViewResult,
  source: Source,
): Shown {
  const picture = result.chart === null || !hasPictures() ? null : pictureOf(result.chart);
  const { title, isDiagnostic = false, isSupporting = false } = view;
  return {
    id,
    title,
    isDiagnostic,
    isSupporting,
    result,
    source,
    image: picture === null ? null : `data:image/webp;base64,${picture}`,
  };
}

/** What the page's scripts draw. */
export function chartData(shown: readonly Shown[]): Html {
  const charts = shown.flatMap(({ id, result: { chart }, source }) =>
    chart === null ? [] : [[id, { ...chart, source }]],
  );
  return jsonScript('charts', Object.fromEntries(charts));
}

/** An id for use within the page; text from a record may hold anything. */
export function anchor(id: string): string {
  return `s-${id.replaceAll(/[^\w-]+/g, '-')}`;
}

/** A table that scrolls by itself where the screen is narrow; reachable by keyboard for that. */
export function scrolling(label: string, table: Html): Html {
  return html`<div class="scroll" role="region" aria-label="Table: ${label}" tabindex="0">${table}</div>`;
}

export function folded(summary: string, content: Content): Html {
  return html`<details><summary>${summary}</summary>${content}</details>`;
}

/** @param section - to tell its table from others. */
export function renderView(section: string, shown: Shown): Html {
  const { title, result } = shown;
  return html`
<h3>${title}</h3>
<p>${result.sentence}</p>
${renderFigure(shown)}
${result.table !== null && folded('The chart as a table', renderTwin(`${section}, ${title}`, result.table))}`;
}

/** @param title - that of its saved files, if the heading above it does not say what it shows. */
export function renderFigure({ id, result: { sentence, chart, chartNote }, image }: Shown, title?: string): Content {
  if (chart === null) return null;
  return html`<figure id="${id}"${title !== undefined && html` data-title="${title}"`}>
<div class="canvas"><canvas role="img" aria-label="${sentence}"></canvas></div>
${image !== null && html`<img src="${image}" alt="${sentence}" width="${chart.widthPx ?? PICTURE_WIDTH_PX}" height="${chart.heightPx}">`}
${chartNote !== undefined && html`<figcaption class="note">${chartNote}</figcaption>`}</figure>`;
}

export function renderChartOrTable(section: string, shown: Shown): Content {
  const { chart, table } = shown.result;
  return chart === null && table !== null ? renderTwin(`${section}, ${shown.title}`, table) : renderFigure(shown);
}

/** Without the columns that have no value. */
export function renderTwin(label: string, { head, rows }: TextTwin): Html {
  const filled = (texts: readonly string[]) => texts.filter((_, at) => at === 0 || rows.some((row) => row[at] !== '–'));
  const [first, ...others] = filled(head);
  return scrolling(
    label,
    html`<table><thead><tr>${first === '' ? html`<td></td>` : html`<th scope="col">${first}</th>`}${others.map((name) => html`<th scope="col" class="number">${name}</th>`)}</tr></thead>
<tbody>${rows.map(filled).map(([name, ...cells]) => html`<tr><th scope="row">${name}</th>${cells.map((cell) => html`<td class="number">${cell}</td>`)}</tr>`)}</tbody></table>`,
  );
}

export function facts(pairs: readonly (readonly [string, Content])[]): Html {
  return html`<dl class="facts">${pairs.map(([name, value]) => html`<dt>${name}</dt><dd>${value}</dd>`)}</dl>`;
}
