/** The reports' curves by thread count as SVG, in the colours of both themes. */
import Chart from 'chart.js/auto';
import { PointWithErrorBar, ScatterWithErrorBarsController } from 'chartjs-chart-error-bars';
import annotation from 'chartjs-plugin-annotation';
import { type Html, html } from '../../src/io/html/html.ts';
import { type Curves, panelCharts, panelsPerRow, panelText } from '../../src/report/charts/curves.ts';
import { prepareChart } from '../../src/report/charts/prepare-chart.ts';
import type { ChartSpec } from '../../src/report/charts/view.ts';
import { picture } from './lessons/picture.ts';
import { label } from './lessons/shapes.ts';
import { SvgContext } from './svg-context.ts';

Chart.register(ScatterWithErrorBarsController, PointWithErrorBar, annotation);

/** With panel heads and two notes, a taller picture shrinks on a slide until its labels are too small. */
const HEIGHT_PX = 292;
const LINE_PX = 22;
const MARGIN_PX = 12;

/** Returns an SVG file, with the curves' title above them and their notes below. */
export function curvePicture(curves: Curves, widthPx: number): string {
  const { content, heightPx } = drawPanels(curves, widthPx - 2 * MARGIN_PX);
  const top = MARGIN_PX + LINE_PX;
  const noteY = (at: number): number => top + heightPx + LINE_PX * (at + 0.5);
  return picture({ widthPx, heightPx: noteY(curves.notes.length), style: '' }, [
    label([MARGIN_PX, 16], curves.title, 'strong'),
    html`<g transform="translate(${MARGIN_PX} ${top})">${content}</g>`,
    curves.notes.map((note, at) => label([MARGIN_PX, noteY(at)], note, 'muted')),
  ]);
}

export function drawPanels(curves: Curves, widthPx: number): { content: Html; heightPx: number } {
  const { panels } = curves;
  const columns = panelsPerRow(curves);
  const headPx = panels.some(({ title }) => title !== '') ? LINE_PX : 0;
  const size = { widthPx: Math.floor(widthPx / columns), heightPx: HEIGHT_PX };
  const drawn = panelCharts(curves, size).map((chart, at) => {
    const [x, y] = [(at % columns) * size.widthPx, Math.floor(at / columns) * (headPx + HEIGHT_PX) + headPx];
    const head = headPx > 0 && label([0, -headPx / 2], panels[at].title, 'muted');
    return html`<g transform="translate(${x} ${y})"><desc>${panelText(panels[at])}</desc>${head}${drawChart(chart, size.widthPx)}</g>`;
  });
  return { content: html`${drawn}`, heightPx: (headPx + HEIGHT_PX) * Math.ceil(panels.length / columns) };
}

function drawChart(spec: ChartSpec, width: number): Html {
  const context = new SvgContext(width, spec.heightPx);
  const config = prepareChart({ ...spec }, (name) => `var(${name})`);
  Object.assign(config.options as object, { responsive: false, devicePixelRatio: 1 });
  const chart = new Chart(context as never, config as never);
  const markup = context.markup();
  chart.destroy();
  return markup;
}
