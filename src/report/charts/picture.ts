/**
 * Charts as pictures, for print, for slides and for readers without scripts. The only file that knows chartjs-node-canvas.
 *
 * Plugins are loaded by `require`: their ES modules would import a second Chart.js. Only `renderToBufferSync` works
 * with the canvas in use.
 */
import { existsSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import type { Canvas } from '@napi-rs/canvas';
import type { Plugin } from 'chart.js';
import type { ChartCallback, ChartJSNodeCanvas, ChartJSNodeCanvasOptions } from 'chartjs-node-canvas';
import { HEAT_PAPER } from '../../io/html/heat-colours.ts';
import { PAPER } from '../../io/html/page-colours.ts';
import { IS_BUILT, PROJECT } from '../../io/paths.mjs';
import { wrapWidth } from '../../io/text-width.ts';
import { prepareChart } from './prepare-chart.ts';
import { type Context, FONT_FAMILIES, font, hasCanvas, registerFonts } from './slide.ts';
import type { ChartSpec } from './view.ts';

const require = createRequire(import.meta.url);
/** The package has a bundle of it, from scripts/build/bundle-pictures.mjs. */
const RENDERER = IS_BUILT ? './chartjs-node-canvas.cjs' : 'chartjs-node-canvas';
export const PICTURE_WIDTH_PX = 920;
/** Pixels per CSS pixel. */
const PIXEL_RATIO = 1.25;
const PNG_PIXEL_RATIO = 2;
/** WebP's limit. A higher chart is drawn at a lower resolution. */
const MAX_HEIGHT_PIXELS = 16_383;
/** Of 100: text stays sharp. */
const QUALITY = 70;
const COLOURS = { ...PAPER, ...HEAT_PAPER };

/** What fits the width at the size of the heading. */
const FINDING_COLUMNS = 100;

/** A chart with the words that make it clear without its page. */
export interface CaptionedChart {
  /** Sentences that state what the chart shows. They take the place of the title, which then leads the notes. */
  readonly findings?: readonly string[];
  readonly chart: ChartSpec;
  readonly title: string;
  /** A line each. */
  readonly notes: readonly string[];
}

/** Of a caption, in CSS pixels. */
const [MARGIN_PX, LINE_PX] = [12, 20];

/** One for all charts: each renderer loads a Chart.js of its own, which is never freed. */
let renderer: ChartJSNodeCanvas | undefined;

/** Whether charts can be drawn. A checkout that was installed without development dependencies has no renderer. */
export function hasPictures(): boolean {
  return hasCanvas() && (IS_BUILT || existsSync(join(PROJECT, 'node_modules', RENDERER)));
}

/**
 * Draw a chart in the light colours, as WebP: a third of the size of a PNG.
 *
 * @throws Error when the bundled font cannot be used, since the chart would have no text.
 */
export function renderPicture(chart: ChartSpec): Buffer {
  return draw(chart, PIXEL_RATIO, (canvas) => canvas.toBuffer('image/webp', QUALITY));
}

/** As `renderPicture`, but as a PNG, with the caption above the chart. */
export function renderPng({ chart, findings = [], title, notes }: CaptionedChart): Buffer {
  const statements = findings.flatMap((finding) => wrapWidth(finding, FINDING_COLUMNS));
  const heading = statements.length > 0 ? statements : [title];
  const [first = '', ...others] = notes;
  const lines = [...heading, ...(statements.length > 0 ? [`${title} · ${first}`, ...others] : notes)];
  const top = 2 * MARGIN_PX + LINE_PX * lines.length;
  // Chart.js's own title would cut off a long line, which `fillText` condenses.
  const caption: Plugin = {
    id: 'caption',
    afterDraw({ ctx, width }) {
      Object.assign(ctx, { textAlign: 'left', textBaseline: 'middle' });
      for (const [at, line] of lines.entries()) {
        ctx.font = at < heading.length ? font(16, 600) : font(12);
        ctx.fillStyle = COLOURS[at < heading.length ? '--ink' : '--muted'];
        ctx.fillText(line, MARGIN_PX, MARGIN_PX + LINE_PX * (at + 0.5), width - 2 * MARGIN_PX);
      }
    },
  };
  const options = { ...chart.options, margins: { top, left: MARGIN_PX, bottom: MARGIN_PX } };
  const padded = { ...chart, options, heightPx: top + chart.heightPx + MARGIN_PX };
  return draw(padded, PNG_PIXEL_RATIO, (canvas) => canvas.toBuffer('image/png'), [caption]);
}

/** Draws a chart on a slide, with its upper left corner at this point, and `zoom` times as large as on a page. */
export function drawChart(context: Context, chart: ChartSpec, x: number, y: number, zoom: number): void {
  draw(chart, zoom, (canvas) => context.drawImage(canvas, x, y));
}

function draw<Picture>(
  chart: ChartSpec,
  pixelRatio: number,
  take: (canvas: Canvas) => Picture,
  plugins: readonly Plugin[] = [],
): Picture {
  renderer ??= createRenderer();
  const { heightPx, widthPx = PICTURE_WIDTH_PX } = chart;
  const devicePixelRatio = Math.min(pixelRatio, MAX_HEIGHT_PIXELS / heightPx);
  const spec = { ...chart, options: { ...chart.options, devicePixelRatio } };
  const config = prepareChart(spec, (name) => COLOURS[name] ?? '#000000');
  const pictures: Picture[] = [];
  // The renderer has a fixed size and no option for the quality.
  const taker: Plugin = {
    id: 'picture',
    beforeInit: (drawn) => {
      Object.assign(drawn, { width: widthPx, height: heightPx });
    },
    afterRender: ({ canvas }) => {
      pictures.push(take(canvas as unknown as Canvas));
      canvas.height = 1; // the renderer encodes it again, for a result that is not used
    },
  };
  const all = { ...config, plugins: [...((config.plugins as object[] | undefined) ?? []), ...plugins, taker] };
  renderer.renderToBufferSync(all as unknown as Parameters<ChartJSNodeCanvas['renderToBufferSync']>[0], 'image/jpeg');
  if (pictures.length === 0) throw new Error('The chart could not be drawn. Run npm install.');
  return pictures[0];
}

function createRenderer(): ChartJSNodeCanvas {
  registerFonts();
  const { ChartJSNodeCanvas: Renderer } = require(RENDERER) as {
    ChartJSNodeCanvas: new (options: ChartJSNodeCanvasOptions) => ChartJSNodeCanvas;
  };
  return new Renderer({ width: PICTURE_WIDTH_PX, height: 1, chartCallback });
}

/** The renderer's `backgroundColour` covers only its fixed height. Registered first, so other plugins draw over it. */
const BACKGROUND: Plugin = {
  id: 'background',
  beforeDraw({ ctx, width, height }) {
    ctx.fillStyle = 'white';
    ctx.fillRect(0, 0, width, height);
  },
};

const chartCallback: ChartCallback = (Chart) => {
  const errorBars = require('chartjs-chart-error-bars') as typeof import('chartjs-chart-error-bars');
  const annotation = require('chartjs-plugin-annotation') as Parameters<typeof Chart.register>[0];
  const { BarWithErrorBarsController, BarWithErrorBar, ScatterWithErrorBarsController, PointWithErrorBar } = errorBars;
  Chart.register(
    BACKGROUND,
    BarWithErrorBarsController,
    BarWithErrorBar,
    ScatterWithErrorBarsController,
    PointWithErrorBar,
    annotation,
  );
  Chart.defaults.font.family = FONT_FAMILIES;
};
