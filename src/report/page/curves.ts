/** Curves by thread count on a page: that of a lab or a comparison. */
import { type Html, html } from '../../io/html/html.ts';
import { type Curves, curveNotes, panelCharts, panelsPerRow, panelText } from '../charts/curves.ts';
import { PICTURE_WIDTH_PX } from '../charts/picture.ts';
import type { FirstMention } from './first-mention.ts';
import { drawView, renderFigure, type Shown } from './section.ts';

export interface DrawnCurves {
  readonly figure: Html;
  /** The page's `chartData` must have them. */
  readonly charts: readonly Shown[];
}

const HEIGHT_PX = 340;

/**
 * @param id - unique within the page.
 * @param first - the caption leaves out the sentences that the page has had. A saved picture gets them all, from `data-caption`.
 */
export function drawCurves(id: string, curves: Curves, first?: FirstMention): DrawnCurves {
  const { title, panels } = curves;
  const columns = panelsPerRow(curves);
  const size = { widthPx: Math.floor(PICTURE_WIDTH_PX / columns), heightPx: HEIGHT_PX };
  const charts = panelCharts(curves, size).map((chart, at) =>
    drawView(`${id}-${at}`, panels[at], { sentence: panelText(panels[at]), chart, table: null }, chart.source),
  );
  const drawn = charts.map(
    (chart) =>
      html`<div>${chart.title !== '' && html`<p class="panel">${chart.title}</p>`}${renderFigure(chart)}</div>`,
  );
  const notes = curveNotes(curves);
  const unsaid = notes.map((note) => first?.unsaid(note) ?? note).filter(Boolean);
  const figure = html`<figure class="curve-panels" data-caption="${notes.join(' ')}"><p class="caption"><b>${title}</b></p>
<div class="panels columns-${columns}">${drawn}</div>
<figcaption>${unsaid.join(' ')}</figcaption></figure>`;
  return { figure, charts };
}
