import { type Html, html } from '../io/html/html.ts';
import type { FigureWithin } from './schema.ts';

const WIDTH = 140;
const LINE = 9;
const MARGIN = 4;

/** The factors at the ends of a plot, which is logarithmic. */
export interface Span {
  readonly low: number;
  readonly high: number;
}

/** Wide enough for all figures and for the noise floor around 1. */
export function spanOf(figures: readonly FigureWithin[], floor: number): Span {
  const ends = figures.flatMap(({ estimate, low, high }) => [estimate, low ?? estimate, high ?? estimate]);
  const positive = ends.filter((end) => end > 0 && Number.isFinite(end));
  return { low: Math.min(1 / (1 + floor), ...positive) / 1.1, high: Math.max(1 + floor, ...positive) * 1.1 };
}

/** A figure in the colour of its side; `null` leaves its line empty. */
export interface Mark {
  readonly side: number;
  readonly figure: FigureWithin | null;
}

/** Ratios below each other, each a dot in its interval, over the band that counts as equal. */
export function intervalSvg(figures: readonly Mark[], { low, high }: Span, floor: number): Html {
  const height = LINE * figures.length + 2;
  const x = (ratio: number) => {
    const share = Math.log(ratio / low) / Math.log(high / low);
    return (MARGIN + (WIDTH - 2 * MARGIN) * Math.min(1, Math.max(0, share))).toFixed(1);
  };
  const [from, to] = [x(1 / (1 + floor)), x(1 + floor)];
  const marks = figures.map(({ side, figure }, at) => {
    if (figure === null) return null;
    const y = LINE * at + LINE / 2 + 1;
    const bar =
      figure.low !== null &&
      figure.high !== null &&
      html`<line x1="${x(figure.low)}" x2="${x(figure.high)}" y1="${y}" y2="${y}"/>`;
    return html`<g class="side-${side % 4}">${bar}<circle cx="${x(figure.estimate)}" cy="${y}" r="2.5"/></g>`;
  });
  return html`<svg class="intervals" width="${WIDTH}" height="${height}" viewBox="0 0 ${WIDTH} ${height}" aria-hidden="true">
<rect x="${from}" width="${(Number(to) - Number(from)).toFixed(1)}" y="0" height="${height}"/>${marks}</svg>`;
}
