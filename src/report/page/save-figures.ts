/** Gives each figure of a page buttons that save it: a chart as PNG and CSV, a table as CSV, and a diagram as SVG. Runs in the page. */
import { BYTE_ORDER_MARK } from '../../results/format/csv.ts';
import type { SavedChart } from '../charts/view.ts';
import { chartEntries } from './chart-entries.ts';
import { figureCsv } from './figure-csv.ts';
import { type Caption, chartsPicture, diagramPicture } from './saved-pictures.ts';

/** The panels of a curve are saved together. */
const FIGURES = 'figure:is(:has(canvas), [data-csv], .traffic > *):not(figure *)';

type Files = Readonly<Record<string, () => Blob | Promise<Blob>>>;

/** @param specs - the page's charts, by the id of their figure. */
export function addSaveButtons(specs: Readonly<Record<string, SavedChart>>): void {
  const names = new Set<string>();
  for (const figure of document.querySelectorAll<HTMLElement>(FIGURES)) {
    const charts = [figure, ...figure.querySelectorAll('figure')].flatMap(({ id }) => specs[id] ?? []);
    const buttons = Object.assign(document.createElement('span'), { className: 'save' });
    const files = Object.entries(filesOf(figure, charts));
    const stem = unusedStem(titleOf(figure), names);
    buttons.append(...files.map(([extension, content]) => saveButton(figure, stem, extension, content)));
    const captionEnd = figure.querySelector(':scope > figcaption:last-child, :scope > figcaption > p:last-child');
    (captionEnd ?? figure).append(' ', buttons);
  }
}

/** Returns a file name without its extension, and adds it to `taken`. Some file systems ignore case. */
function unusedStem(title: string, taken: Set<string>): string {
  const words = (title.match(/[\p{L}\p{N}]+/gu) ?? ['chart']).join('-');
  let stem = words;
  for (let number = 2; taken.has(stem.toLowerCase()); number++) stem = `${words}-${number}`;
  taken.add(stem.toLowerCase());
  return stem;
}

/** Returns the content of each file by its extension. */
function filesOf(figure: HTMLElement, charts: readonly SavedChart[]): Files {
  const { csv } = figure.dataset;
  if (csv !== undefined) return { csv: () => csvFile(csv) };
  const diagram = figure.querySelector('svg');
  if (diagram !== null) {
    // The scale and the legend of the marks stand above all diagrams.
    const paragraphs = [
      ...figure.querySelectorAll('p'),
      ...(figure.parentElement?.querySelectorAll(':scope > p') ?? []),
    ];
    const legends = paragraphs.filter((paragraph) => paragraph.matches('.entries'));
    const notes = paragraphs.filter((paragraph) => !legends.includes(paragraph)).map(textOf);
    const caption = captionOf(figure, notes, true);
    return { svg: () => diagramPicture(diagram, caption, legends) };
  }
  const isSimulated = charts.every(({ source }) => source === 'simulated');
  const shownNotes = [...figure.querySelectorAll(':scope > figcaption')].map(textOf);
  const caption = captionOf(figure, [figure.dataset.caption ?? shownNotes].flat(), isSimulated);
  return {
    png: () => chartsPicture(charts, caption),
    csv: () => csvFile(figureCsv(charts.flatMap(chartEntries))),
  };
}

function csvFile(text: string): Blob {
  return new Blob([BYTE_ORDER_MARK, text], { type: 'text/csv' });
}

function captionOf(figure: HTMLElement, notes: readonly string[], isSimulated: boolean): Caption {
  // The lab and the machine, without the links that follow them.
  const parts = [document.querySelector('h1'), document.querySelector('.meta')?.firstChild];
  const origin = parts.map((part) => part?.textContent?.replace(/ · $/, '') ?? '').join(' · ');
  const source = isSimulated ? `This figure is simulated. Report: ${origin}` : origin;
  return { title: titleOf(figure), notes: [...notes, source] };
}

function textOf(element: Element): string {
  return element.textContent?.trim() ?? '';
}

function saveButton(figure: HTMLElement, stem: string, extension: string, content: Files[string]): HTMLButtonElement {
  const button = document.createElement('button');
  button.textContent = `Save ${extension.toUpperCase()}`;
  button.ariaLabel = `${button.textContent}: ${titleOf(figure)}`;
  button.addEventListener('click', async () => {
    const href = URL.createObjectURL(await content());
    Object.assign(document.createElement('a'), { href, download: `${stem}.${extension}` }).click();
    URL.revokeObjectURL(href);
  });
  return button;
}

/** Returns the figure's own title, or else the last one before it. */
function titleOf(figure: HTMLElement): string {
  if (figure.dataset.title !== undefined) return figure.dataset.title;
  const titles = [...document.querySelectorAll('h1, h2, h3, .opening > .caption')];
  const before = titles.findLast((title) => title.compareDocumentPosition(figure) & Node.DOCUMENT_POSITION_FOLLOWING);
  const title = figure.querySelector('.caption') ?? before;
  return title ? textOf(title) : '';
}
