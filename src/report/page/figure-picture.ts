/** Draws a figure of the page as it appears there, with its title and the page's origin. Runs in the page. */
import type { Chart as ChartClass } from 'chart.js';

declare const Chart: typeof ChartClass;

const PIXEL_RATIO = 2;
const MARGIN_PX = 16;
const LINE_PX = 24;

/** Returns a PNG. @param title - it is drawn only if the figure has no caption, and no `data-title`, which it draws itself. */
export async function figurePicture(figure: HTMLElement, title: string): Promise<Blob> {
  const box = figure.getBoundingClientRect();
  // A table that scrolls sideways is drawn whole.
  const hiddenPx = [...figure.querySelectorAll('.scroll')].map((region) => region.scrollWidth - region.clientWidth);
  const widthPx = box.width + Math.max(0, ...hiddenPx);
  const hasTitle =
    figure.dataset.title !== undefined || figure.querySelector('.caption, figcaption:first-child') !== null;
  const top = MARGIN_PX + (hasTitle ? 0 : LINE_PX);

  const canvas = document.createElement('canvas');
  canvas.width = PIXEL_RATIO * (widthPx + 2 * MARGIN_PX);
  canvas.height = PIXEL_RATIO * (top + box.height + LINE_PX + MARGIN_PX);
  const context = canvas.getContext('2d') as CanvasRenderingContext2D;
  const { backgroundColor, color } = getComputedStyle(document.documentElement);
  const { fontFamily } = getComputedStyle(figure);
  context.fillStyle = backgroundColor;
  context.fillRect(0, 0, canvas.width, canvas.height);
  context.scale(PIXEL_RATIO, PIXEL_RATIO);

  const image = await markupImage(figure, widthPx, box.height);
  context.drawImage(image, 0, top, image.width, image.height);
  // A copy of a canvas is empty, so each chart is drawn from the page's own.
  for (const chart of figure.querySelectorAll('canvas')) {
    sharpen(chart);
    const { x, y, width, height } = chart.getBoundingClientRect();
    context.drawImage(chart, MARGIN_PX + x - box.x, top + y - box.y, width, height);
  }
  Object.assign(context, { fillStyle: color, textBaseline: 'top', font: `600 14px ${fontFamily}` });
  if (!hasTitle) context.fillText(title, MARGIN_PX, MARGIN_PX, widthPx);
  context.font = `11px ${fontFamily}`;
  context.fillText(originText(), MARGIN_PX, top + box.height + LINE_PX / 2, widthPx);
  return new Promise((resolve, reject) =>
    canvas.toBlob((png) => (png ? resolve(png) : reject(new Error('The figure is too large for a picture.')))),
  );
}

/** A chart has the screen's resolution, which would look blurred in a picture of a higher one. */
function sharpen(canvas: HTMLCanvasElement): void {
  const chart = Chart.getChart(canvas);
  if (!chart || chart.currentDevicePixelRatio >= PIXEL_RATIO) return;
  chart.options.devicePixelRatio = PIXEL_RATIO;
  chart.resize();
}

/** The lab and the machine, without the links that follow them. */
function originText(): string {
  const parts = [document.querySelector('h1'), document.querySelector('.meta')?.firstChild];
  return parts.map((part) => part?.textContent?.replace(/ · $/, '') ?? '').join(' · ');
}

/** Returns the copy inside empty copies of the original's ancestors, so that the same selectors apply. */
function withAncestors(copy: Element, original: Element): Element {
  const parent = original.parentElement;
  if (parent === null || parent === document.documentElement) return copy;
  // A fold would show the default text of its summary.
  const wrapper = parent.matches('details') ? document.createElement('div') : (parent.cloneNode() as Element);
  wrapper.append(copy);
  return withAncestors(wrapper, parent);
}

/** The image is as wide as the window, so that the same media queries apply. */
async function markupImage(figure: HTMLElement, widthPx: number, heightPx: number): Promise<HTMLImageElement> {
  const copy = figure.cloneNode(true) as HTMLElement;
  copy.querySelector('.save')?.remove();
  copy.classList.add('saved');
  const layout = `:root { background: none; } body, body :has(.saved) { display: contents !important; }
    .saved { width: ${widthPx}px; margin: 0 ${MARGIN_PX}px !important; } .saved > .caption { margin-top: 0 !important; }
    .wide::before { visibility: hidden; }`;
  const sheet = Object.assign(document.createElement('style'), {
    textContent: `${document.querySelector('style')?.textContent} ${layout}`,
  });
  const markup = [sheet, withAncestors(copy, figure)]
    .map((node) => new XMLSerializer().serializeToString(node))
    .join('');
  const size = `width="${Math.max(innerWidth, widthPx + 2 * MARGIN_PX)}" height="${heightPx + LINE_PX}"`;
  const svg = `<svg xmlns="http://www.w3.org/2000/svg" ${size}><foreignObject ${size}>${markup}</foreignObject></svg>`;
  const image = new Image();
  image.src = `data:image/svg+xml,${encodeURIComponent(svg)}`;
  await image.decode();
  return image;
}
