/** Gives each chart of a page buttons that save it as a picture, and its data as CSV. Runs in the page. */
import type { Chart as ChartClass } from 'chart.js';
import { BYTE_ORDER_MARK } from '../../results/format/csv.ts';
import { chartCsv } from './chart-csv.ts';
import { figurePicture } from './figure-picture.ts';

declare const Chart: typeof ChartClass;

/** Charts, tables with their values, and diagrams. The panels of a curve are saved together. */
const FIGURES = 'figure:is(:has(canvas), [data-csv], .traffic > *):not(figure *)';

export function addSaveButtons(): void {
  for (const figure of document.querySelectorAll<HTMLElement>(FIGURES)) {
    const buttons = Object.assign(document.createElement('span'), { className: 'save' });
    buttons.append(saveButton(figure, 'png', () => figurePicture(figure, titleOf(figure))));
    if (figure.dataset.csv !== undefined || figure.querySelector('canvas') !== null)
      buttons.append(
        saveButton(figure, 'csv', async () => new Blob([BYTE_ORDER_MARK, csvOf(figure)], { type: 'text/csv' })),
      );
    const captionEnd = figure.querySelector(':scope > figcaption:last-child, :scope > figcaption > p:last-child');
    (captionEnd ?? figure).append(' ', buttons);
  }
}

function saveButton(figure: HTMLElement, extension: string, content: () => Promise<Blob>): HTMLButtonElement {
  const button = document.createElement('button');
  button.textContent = `Save ${extension.toUpperCase()}`;
  button.ariaLabel = `${button.textContent}: ${titleOf(figure)}`;
  button.addEventListener('click', async () => {
    const words = titleOf(figure).match(/[\p{L}\p{N}]+/gu) ?? ['chart'];
    const href = URL.createObjectURL(await content());
    Object.assign(document.createElement('a'), { href, download: `${words.join('-')}.${extension}` }).click();
    URL.revokeObjectURL(href);
  });
  return button;
}

/** Returns the figure's own title, or else the last one before it. */
function titleOf(figure: HTMLElement): string {
  if (figure.dataset.title !== undefined) return figure.dataset.title;
  const titles = [...document.querySelectorAll('h1, h2, h3, .opening > .caption')];
  const before = titles.findLast((title) => title.compareDocumentPosition(figure) & Node.DOCUMENT_POSITION_FOLLOWING);
  return (figure.querySelector('.caption, figcaption:first-child b') ?? before)?.textContent?.trim() ?? '';
}

function csvOf(figure: HTMLElement): string {
  const charts = [...figure.querySelectorAll('canvas')].flatMap((canvas) => Chart.getChart(canvas) ?? []);
  return figure.dataset.csv ?? chartCsv(charts.map(({ config }) => config as never));
}
