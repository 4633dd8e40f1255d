/** Draws a figure again for a file: at a fixed size, in the light colours, with its title and origin. Runs in the page. */
import type { Chart as ChartClass } from 'chart.js';
import { HEAT_PAPER } from '../../io/html/heat-colours.ts';
import { declarations, PAPER } from '../../io/html/page-colours.ts';
import { prepareChart } from '../charts/prepare-chart.ts';
import type { ChartSpec } from '../charts/view.ts';

declare const Chart: typeof ChartClass;

export interface Caption {
  readonly title: string;
  /** Paragraphs below the picture. */
  readonly notes: readonly string[];
}

const WIDTH_PX = 920;
const PIXEL_RATIO = 2;
const MARGIN_PX = 16;
const LINE_PX = 20;
/** The room for the names of a diagram's lanes. */
const LANE_NAMES_PX = 68;
const COLOURS: Readonly<Record<string, string>> = { ...PAPER, ...HEAT_PAPER };
const SVG_NAMESPACE = 'http://www.w3.org/2000/svg';

/** Returns a PNG with the charts side by side, as far as their widths allow. */
export function chartsPicture(charts: readonly ChartSpec[], { title, notes }: Caption): Promise<Blob> {
  const [{ widthPx = WIDTH_PX, heightPx }] = charts;
  const perRow = Math.max(1, Math.floor(WIDTH_PX / widthPx));
  const panelTitles = charts.map(({ options }) => String(options.panel ?? ''));
  const headPx = panelTitles.some(Boolean) ? LINE_PX : 0;
  const [titleLines, noteLines] = [wrapped([title], font(14, 600)), wrapped(notes, font(12))];
  const top = MARGIN_PX + LINE_PX * titleLines.length;
  const bottom = top + (headPx + heightPx) * Math.ceil(charts.length / perRow);

  const canvas = document.createElement('canvas');
  canvas.width = PIXEL_RATIO * (WIDTH_PX + 2 * MARGIN_PX);
  canvas.height = PIXEL_RATIO * (bottom + LINE_PX * noteLines.length + MARGIN_PX);
  const context = canvas.getContext('2d') as CanvasRenderingContext2D;
  context.fillStyle = COLOURS['--paper'];
  context.fillRect(0, 0, canvas.width, canvas.height);
  context.scale(PIXEL_RATIO, PIXEL_RATIO);
  Object.assign(context, { textBaseline: 'top', fillStyle: COLOURS['--ink'], font: font(14, 600) });
  for (const [at, line] of titleLines.entries()) context.fillText(line, MARGIN_PX, MARGIN_PX + at * LINE_PX);

  Object.assign(context, { fillStyle: COLOURS['--muted'], font: font(12) });
  for (const [at, chart] of charts.entries()) {
    const x = MARGIN_PX + (at % perRow) * widthPx;
    const y = top + Math.floor(at / perRow) * (headPx + heightPx);
    context.fillText(panelTitles[at], x, y + 4, widthPx - MARGIN_PX);
    drawChart(context, chart, [x, y + headPx, widthPx, heightPx]);
  }
  for (const [at, line] of noteLines.entries()) context.fillText(line, MARGIN_PX, bottom + 4 + at * LINE_PX);
  return new Promise((resolve, reject) =>
    canvas.toBlob((png) => (png ? resolve(png) : reject(new Error('The figure is too large for a picture.')))),
  );
}

function drawChart(
  context: CanvasRenderingContext2D,
  spec: ChartSpec,
  [x, y, width, height]: readonly [number, number, number, number],
): void {
  const canvas = Object.assign(document.createElement('canvas'), { width, height });
  const config = prepareChart({ ...spec }, (name) => COLOURS[name]);
  Object.assign(config.options as object, { responsive: false, devicePixelRatio: PIXEL_RATIO });
  const chart = new Chart(canvas, config as never);
  context.drawImage(canvas, x, y, width, height);
  chart.destroy();
}

/** Returns an SVG file. A diagram's positions are shares of its width, so its markup does not depend on the window. */
export function diagramPicture(diagram: SVGSVGElement, { title, notes }: Caption, legends: readonly Element[]): Blob {
  const [titleLines, noteLines] = [wrapped([title], font(14, 700)), wrapped(notes, font(12))];
  const top = MARGIN_PX + LINE_PX * titleLines.length;
  const bottom = top + Number(diagram.getAttribute('height'));
  const [width, height] = [
    WIDTH_PX + 2 * MARGIN_PX,
    bottom + LINE_PX * (legends.length + noteLines.length) + MARGIN_PX,
  ];
  const textAt = (line: string | Element, y: number, style: string): Element =>
    svgElement('text', { x: MARGIN_PX, y: y + 14, class: style }, line);

  const copy = diagram.cloneNode(true) as Element;
  const place = { x: MARGIN_PX + LANE_NAMES_PX, y: top, width: WIDTH_PX - LANE_NAMES_PX, overflow: 'visible' };
  for (const [name, value] of Object.entries(place)) copy.setAttribute(name, String(value));
  const file = svgElement(
    'svg',
    { class: 'traffic', width, height, viewBox: `0 0 ${width} ${height}` },
    svgElement('style', {}, diagramRules()),
    svgElement('rect', { width, height, fill: COLOURS['--paper'] }),
    ...titleLines.map((line, at) => textAt(line, MARGIN_PX + at * LINE_PX, 'strong')),
    copy,
    ...[...legends.map(legendText), ...noteLines].map((line, at) => textAt(line, bottom + at * LINE_PX, 'muted')),
  );
  return new Blob([new XMLSerializer().serializeToString(file)], { type: 'image/svg+xml' });
}

/** Each symbol keeps its class, which gives it the colour of its marks. */
function legendText(legend: Element): Element {
  const entries = [...legend.children].map((entry, at) => {
    const parts = [...entry.childNodes].map((node) =>
      node instanceof Element
        ? svgElement('tspan', { class: node.className, fill: 'currentColor' }, node.textContent ?? '')
        : (node.textContent ?? ''),
    );
    return svgElement('tspan', { dx: at === 0 ? 0 : MARGIN_PX }, ...parts);
  });
  return svgElement('tspan', {}, ...entries);
}

function diagramRules(): string {
  const rules = [...document.styleSheets].flatMap((sheet) => [...sheet.cssRules]);
  const own = rules.filter((rule) => rule instanceof CSSStyleRule && rule.selectorText.startsWith('.traffic '));
  const root = `:root { ${declarations(PAPER)} color: var(--ink); font-family: ${fontFamily()}; }`;
  return [root, ...own.map(({ cssText }) => cssText)].join('\n');
}

function svgElement(name: string, attributes: Record<string, string | number>, ...content: (Node | string)[]): Element {
  const element = document.createElementNS(SVG_NAMESPACE, name);
  for (const [attribute, value] of Object.entries(attributes)) element.setAttribute(attribute, String(value));
  element.append(...content);
  return element;
}

function wrapped(paragraphs: readonly string[], textFont: string): string[] {
  const context = document.createElement('canvas').getContext('2d') as CanvasRenderingContext2D;
  context.font = textFont;
  return paragraphs.filter(Boolean).flatMap((paragraph) => {
    const lines: string[] = [];
    for (const word of paragraph.split(/[ \n]+/)) {
      const longer = `${lines.at(-1)} ${word}`;
      if (lines.length > 0 && context.measureText(longer).width <= WIDTH_PX) lines[lines.length - 1] = longer;
      else lines.push(word);
    }
    return lines;
  });
}

function font(sizePx: number, weight: number = 400): string {
  return `${weight} ${sizePx}px ${fontFamily()}`;
}

function fontFamily(): string {
  return getComputedStyle(document.body).fontFamily;
}
