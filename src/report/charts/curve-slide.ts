/** A slide with a headline and its curves by thread count. */
import { PAPER } from '../../io/html/page-colours.ts';
import { type Curves, curveNotes, panelCharts, panelsPerRow } from './curves.ts';
import { drawChart } from './picture.ts';
import { drawSlide } from './slide.ts';
import { CONTENT_PX, drawFrame, GAP_PX, MARGIN_PX, type TextStyle, write } from './slide-frame.ts';

export interface CurveSlide {
  readonly headline: string;
  readonly cause: string;
  readonly curves: Curves;
  readonly origin: string;
}

const PANEL_HEAD: TextStyle = { sizePx: 28, colour: PAPER['--ink'], weight: 600 };
const PANEL_HEAD_PX = 44;
/** Pixels of the slide for each pixel of a chart on a page, by the number of panels. Further panels get the last. */
const ZOOMS = [2, 1.9, 1.75, 1.4];

/** Call it only if `hasPictures()`. */
export function drawCurveSlide({ headline, cause, curves, origin }: CurveSlide): Buffer {
  return drawSlide((context) => {
    const { title, panels } = curves;
    const frame = drawFrame(context, { headline, cause, title, notes: [curveNotes(curves).join(' '), origin] });
    const top = frame.top + GAP_PX / 2;
    const columns = panelsPerRow(curves);
    const columnPx = CONTENT_PX / columns;
    const rowPx = (frame.bottom - GAP_PX / 2 - top) / Math.ceil(panels.length / columns);
    const headPx = panels.some((panel) => panel.title !== '') ? PANEL_HEAD_PX : 0;
    const zoom = ZOOMS[Math.min(panels.length, ZOOMS.length) - 1];
    const size = { widthPx: Math.floor(columnPx / zoom), heightPx: Math.floor((rowPx - headPx) / zoom) };
    for (const [at, chart] of panelCharts(curves, size).entries()) {
      const x = Math.round(MARGIN_PX + (at % columns) * columnPx);
      const y = Math.round(top + Math.floor(at / columns) * rowPx);
      write(context, panels[at].title, x, y + headPx / 2, PANEL_HEAD, columnPx - GAP_PX);
      drawChart(context, chart, x, y + headPx, zoom);
    }
  });
}
