import { type Content, type Html, html } from '../../io/html/html.ts';
import type { ChartSpec } from '../../report/charts/view.ts';
import { drawCurves } from '../../report/page/curves.ts';
import { renderFigure, type Shown } from '../../report/page/section.ts';
import { seriesName } from '../../report/page/table.ts';
import { roundTripPhrase } from '../../results/text/distance-text.ts';
import type { Source } from '../../results/values/shown-figure.ts';
import type { ShownCurves } from '../files/shown-curves.ts';
import type { LabComparison } from '../shared/schema.ts';

/** Collects the charts of a page. The browser draws them all: pictures of a hundred charts would take seconds. */
export class Figures {
  readonly shown: Shown[] = [];

  /**
   * @param title - that of its saved files.
   * @param sentence - the chart's name for screen readers.
   */
  add(title: string, sentence: string, chart: ChartSpec | null, source: Source): Content {
    const id = `chart-${this.shown.length}`;
    const shown = { id, title, isDiagnostic: false, result: { sentence, chart, table: null }, source, image: null };
    this.shown.push(shown);
    return renderFigure(shown, title);
  }

  /** Returns nothing without curves. */
  addCurves(shown: ShownCurves | undefined): Content {
    if (shown === undefined) return null;
    const { curves, winner } = shown;
    const notes = [winner, ...curves.notes].filter(Boolean);
    const { figure, charts } = drawCurves(`curves-${this.shown.length}`, { ...curves, notes });
    this.shown.push(...charts);
    return figure;
  }
}

/** The name with the round trip at which the side's values were measured. */
export function sideHeading(comparison: LabComparison, side: number): Html {
  const { roundTripsNs } = comparison.sides[side];
  const roundTrip =
    roundTripsNs.length > 0 && html` <span class="small round-trip">${roundTripPhrase(roundTripsNs)}</span>`;
  return html`${sideName(comparison, side)}${roundTrip}`;
}

/** With a dot in the colour of its series. */
export function sideName({ sides }: LabComparison, side: number): Html {
  return seriesName(sides[side].title, side);
}
