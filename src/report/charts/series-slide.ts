/** A slide of a table with a column for each machine: bars with error bars, in a panel for each group of rows. */
import { PAPER } from '../../io/html/page-colours.ts';
import { seriesColourName } from '../../results/text/series-style.ts';
import { printedValues, type ShownRow, type ShownTable } from '../../results/values/shown-table.ts';
import { type SeriesBar, seriesBars } from './series-bars.ts';
import { type Context, drawSlide } from './slide.ts';
import {
  CONTENT_PX,
  drawFrame,
  GAP_PX,
  LINE_HEIGHT,
  MARGIN_PX,
  type TextStyle,
  widthOf,
  wrap,
  write,
} from './slide-frame.ts';

export interface SeriesSlide {
  readonly headline: string;
  /** Each of its columns is a series. Its framed values are written in bold. */
  readonly table: ShownTable;
  readonly notes: readonly string[];
}

/** Where the bars of one group of rows go, in pixels. */
interface Panel {
  readonly left: number;
  readonly width: number;
  readonly top: number;
  readonly rowPx: number;
}

const { '--ink': INK, '--muted': MUTED, '--rule': RULE } = PAPER;
const LEGEND: TextStyle = { sizePx: 28, colour: INK };
const PANEL_HEAD: TextStyle = { sizePx: 24, colour: INK, weight: 600 };
const MAX_ROW_PX = 150;
const MAX_BAR_PX = 44;
const MAX_NAMES_PX = 560;
const MAX_VALUE_TEXT_PX = 24;
const LABEL_GAP_PX = 8;
/** The share of a row's height that its bars fill. */
const BARS_SHARE = 0.84;

export function drawSeriesSlide({ headline, table, notes }: SeriesSlide): Buffer {
  return drawSlide((context) => {
    const frame = drawFrame(context, { headline, cause: '', title: table.title, notes });
    const legendEnd = drawLegend(context, table, frame.top);
    const groups = [...Map.groupBy(table.rows, ({ group }) => group)];
    const names = [...new Set(table.rows.map(({ name }) => name))];
    const hasHeads = groups.some(([group]) => group !== undefined);
    const top = legendEnd + (hasHeads ? 2 * LINE_HEIGHT * PANEL_HEAD.sizePx : 0) + LABEL_GAP_PX;
    const rowPx = Math.min(MAX_ROW_PX, (frame.bottom - GAP_PX / 2 - top) / names.length);
    const namesPx = drawNames(context, names, top, rowPx);
    const panelPx = (CONTENT_PX - namesPx) / groups.length;
    for (const [at, [group = '', rows]] of groups.entries()) {
      const panel = { left: MARGIN_PX + namesPx + at * panelPx, width: panelPx - GAP_PX / 2, top, rowPx };
      const [first = '', ...rest] = wrap(context, group, PANEL_HEAD, panel.width);
      const lines = rest.length > 0 ? [rest.join(' '), first] : [first];
      for (const [nth, line] of lines.entries()) {
        const y = top - LABEL_GAP_PX - (nth + 0.5) * LINE_HEIGHT * PANEL_HEAD.sizePx;
        write(context, line, panel.left, y, PANEL_HEAD, panel.width);
      }
      drawPanel(context, table, rows, names, panel);
    }
  });
}

/** Returns its lower edge. */
function drawLegend(context: Context, { heads }: ShownTable, top: number): number {
  const linePx = 1.5 * LEGEND.sizePx;
  let [x, y] = [MARGIN_PX, top + linePx / 2];
  for (const [series, name] of heads.entries()) {
    const widthPx = LEGEND.sizePx + LABEL_GAP_PX + widthOf(context, name, LEGEND);
    if (x > MARGIN_PX && x + widthPx > MARGIN_PX + CONTENT_PX) [x, y] = [MARGIN_PX, y + linePx];
    context.fillStyle = PAPER[seriesColourName(series)];
    context.fillRect(x, y - LEGEND.sizePx / 2, LEGEND.sizePx, LEGEND.sizePx);
    write(context, name, x + LEGEND.sizePx + LABEL_GAP_PX, y, LEGEND);
    x += widthPx + GAP_PX;
  }
  return y + linePx / 2;
}

/** Draws the rows' names and the rules between them, and returns the width that they take. */
function drawNames(context: Context, names: readonly string[], top: number, rowPx: number): number {
  const style: TextStyle = { sizePx: Math.min(30, 0.42 * rowPx), colour: INK };
  const widthPx = Math.min(MAX_NAMES_PX, Math.max(...names.map((name) => widthOf(context, name, style))));
  for (const [at, name] of names.entries()) {
    context.fillStyle = RULE;
    context.fillRect(MARGIN_PX, Math.round(top + at * rowPx), CONTENT_PX, 1);
    const [first = '', ...rest] = wrap(context, name, style, widthPx);
    const lines = rest.length > 0 ? [first, rest.join(' ')] : [first];
    for (const [nth, line] of lines.entries()) {
      const y = top + (at + 0.5) * rowPx + (nth - (lines.length - 1) / 2) * 1.1 * style.sizePx;
      write(context, line, MARGIN_PX, y, style, widthPx);
    }
  }
  return widthPx + GAP_PX;
}

function drawPanel(
  context: Context,
  table: ShownTable,
  rows: readonly ShownRow[],
  names: readonly string[],
  { left, width, top, rowPx }: Panel,
): void {
  const bars = seriesBars(table);
  const count = table.columns.length;
  const barPx = Math.min(MAX_BAR_PX, (BARS_SHARE * rowPx) / count);
  const style: TextStyle = { sizePx: Math.min(MAX_VALUE_TEXT_PX, barPx), colour: MUTED };
  const labelPx = Math.max(...rows.flatMap(printedValues).map((text) => widthOf(context, text, style)));
  const longestPx = Math.max(width / 3, width - labelPx - LABEL_GAP_PX);
  for (const row of rows)
    for (const [series, text] of printedValues(row).entries()) {
      const y = top + (names.indexOf(row.name) + 0.5) * rowPx + (series - (count - 1) / 2) * barPx;
      const bar = bars.get(row)?.[series];
      const end = bar ? drawBar(context, bar, series, [left, y, longestPx, barPx]) + LABEL_GAP_PX : left;
      write(
        context,
        text,
        end,
        y,
        row.styles?.[series]?.isFramed ? { ...style, colour: INK, weight: 600 } : style,
        left + width - end,
      );
    }
}

/** Returns the right edge of the bar or its error bar. */
function drawBar(
  context: Context,
  { share, interval, isCutOff }: SeriesBar,
  series: number,
  [left, y, longestPx, heightPx]: readonly number[],
): number {
  const lengthPx = Math.max(2, share * longestPx);
  context.fillStyle = PAPER[seriesColourName(series)];
  context.fillRect(left, y - heightPx / 2 + 1, lengthPx, heightPx - 2);
  if (interval === undefined) return left + lengthPx;
  const [low, high] = interval.map((end) => left + end * longestPx);
  context.fillStyle = INK;
  context.fillRect(low, y - 1, high - low, 2);
  for (const x of isCutOff ? [low] : [low, high]) context.fillRect(x - 1, y - heightPx / 4, 2, heightPx / 2);
  return Math.max(high, left + lengthPx);
}
