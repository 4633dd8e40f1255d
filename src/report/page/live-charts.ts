/** Draws charts in a page that has Chart.js and its plugins, and redraws them when the reader's colour scheme changes. */
import type { Chart as ChartClass } from 'chart.js';
import { prepareChart, WIDE_PX } from '../charts/prepare-chart.ts';
import type { ChartSpec } from '../charts/view.ts';
import { reachByKeyboard } from './keys.ts';

declare const Chart: typeof ChartClass;

type Spec = Record<string, unknown> & { heightPx: number; options: Record<string, unknown> };

/** What a chart's height allows for; on a narrow page a legend takes more. */
const LEGEND_LINE_PX = 28;
const FIRST_SCREEN_PX = 800;
const MIN_MAIN_CHART_PX = 250;
/** The margins of the caption and the recommendation. */
const BELOW_CHART_PX = 40;

let specs: Readonly<Record<string, Spec>> = {};
const charts = new Map<string, ChartClass>();
const dark = matchMedia('(prefers-color-scheme: dark)');

/** A folded chart has no size, so it is drawn when it is unfolded. */
export function drawMissing(): void {
  const style = getComputedStyle(document.documentElement);
  const colourOf = (name: string) => style.getPropertyValue(name).trim();
  Chart.defaults.font.family = getComputedStyle(document.body).fontFamily;
  for (const [id, spec] of Object.entries(specs)) {
    const figure = document.getElementById(id);
    const canvas = figure?.querySelector('canvas');
    if (!figure || !canvas?.parentElement || charts.has(id) || figure.closest('details:not([open])')) continue;
    figure.classList.add('live');
    // A matrix stays about square where the page is narrow.
    const maxHeightPx = hasPanels(spec) ? Number.POSITIVE_INFINITY : roomPx(figure);
    const heightPx = Math.min(spec.heightPx, maxHeightPx);
    canvas.parentElement.style.height = spec.options.matrix ? `min(${heightPx}px, 115vw)` : `${heightPx}px`;
    const chart = new Chart(canvas, prepareChart(spec, colourOf) as never);
    charts.set(id, chart);
    const furtherLines = (chart.legend?.height ?? 0) - LEGEND_LINE_PX;
    if (furtherLines > 0 && !spec.options.matrix) {
      canvas.parentElement.style.height = `${Math.min(heightPx + furtherLines, maxHeightPx)}px`;
      chart.resize();
    }
    reachByKeyboard(canvas);
  }
}

/** Panels above each other need their whole height for the titles of their axes. */
function hasPanels({ options }: Spec): boolean {
  return Object.keys(options.scales ?? {}).length > 2;
}

/** The main chart and the recommendation end on the first screen, unless the page is so narrow that its labels wrap. */
function roomPx(figure: HTMLElement): number {
  const whole = figure.closest('.curve-panels') ?? figure;
  const isMain = whole === document.querySelector('.opening figure');
  if (!isMain || whole.clientWidth < WIDE_PX) return Number.POSITIVE_INFINITY;
  const below = [whole.querySelector(':scope > figcaption'), document.querySelector('.advice')];
  const belowPx = below.reduce((sum, element) => sum + (element?.clientHeight ?? 0), BELOW_CHART_PX);
  const top = figure.getBoundingClientRect().top + scrollY;
  return Math.max(MIN_MAIN_CHART_PX, Math.floor(Math.max(innerHeight, FIRST_SCREEN_PX) - top - belowPx));
}

function eraseAll(): void {
  for (const chart of charts.values()) chart.destroy();
  charts.clear();
}

/** Replaces the page's charts. @param shown - by the id of their figure. */
export function showCharts(shown: Readonly<Record<string, ChartSpec>>): void {
  eraseAll();
  specs = shown as unknown as typeof specs;
  drawMissing();
}

document.addEventListener('toggle', drawMissing, { capture: true });
dark.addEventListener('change', () => {
  eraseAll();
  drawMissing();
});
