/** Names each line of a chart at its end, in place of a legend. Runs in the page and in the picture writer. */

interface LabelledLine {
  /** The parts of its label, which a narrow chart puts below each other. */
  readonly endLabel?: readonly string[];
  readonly isEmphasized?: boolean;
  readonly borderColor?: string;
}

export interface LabelledChart {
  readonly ctx: CanvasRenderingContext2D;
  readonly width: number;
  readonly options: { readonly font: { readonly size: number; readonly family: string } };
  readonly data: { readonly datasets: readonly LabelledLine[] };
  readonly chartArea: { readonly top: number; readonly bottom: number };
  getDatasetMeta(index: number): { data: readonly { readonly x: number; readonly y: number }[] };
}

/** The middle of a label and its height, in pixels. */
export interface LabelBox {
  readonly y: number;
  readonly heightPx: number;
}

/** A chart of this width has room for each label on one line. */
const ONE_LINE_PX = 600;
const LINE_PX = 14;
/** Between a line's last point and its label. It has room for the stroke that joins them. */
const GAP_PX = 14;
const POINT_PX = 5;
const SPACING_PX = 3;

/** @param labels - of all charts that stand side by side, so that their axes are equally long. */
export function endLabelsWidth(chart: LabelledChart, labels: readonly (readonly string[])[]): number {
  const { ctx } = chart;
  ctx.save();
  ctx.font = labelFont(chart, true);
  const widths = labels.flatMap((label) => labelLines(chart, label)).map((line) => ctx.measureText(line).width);
  ctx.restore();
  return widths.length === 0 ? 0 : Math.max(...widths) + GAP_PX / 2;
}

export function drawEndLabels(chart: LabelledChart, paper: string): void {
  const { ctx, chartArea } = chart;
  const labels = chart.data.datasets.flatMap(({ endLabel, isEmphasized = false, borderColor }, index) => {
    const end = chart.getDatasetMeta(index).data.at(-1);
    if (endLabel === undefined || end === undefined) return [];
    const lines = labelLines(chart, endLabel);
    return { x: end.x, y: end.y, heightPx: LINE_PX * lines.length + SPACING_PX, lines, isEmphasized, borderColor };
  });
  labels.sort((a, b) => a.y - b.y);
  const middles = spreadLabels(labels, chartArea.top, chartArea.bottom + LINE_PX / 2);

  ctx.save();
  for (const [at, { x, y, lines, isEmphasized, borderColor }] of labels.entries()) {
    Object.assign(ctx, { strokeStyle: borderColor, lineWidth: 0.75 });
    ctx.beginPath();
    ctx.moveTo(x + POINT_PX, y);
    ctx.lineTo(x + GAP_PX - 2, middles[at]);
    ctx.stroke();
    Object.assign(ctx, { font: labelFont(chart, isEmphasized), textAlign: 'left', textBaseline: 'middle' });
    Object.assign(ctx, { fillStyle: borderColor, strokeStyle: paper, lineWidth: 3, lineJoin: 'round' });
    for (const [nth, line] of lines.entries()) {
      const lineY = middles[at] + (nth - (lines.length - 1) / 2) * LINE_PX;
      ctx.strokeText(line, x + GAP_PX, lineY);
      ctx.fillText(line, x + GAP_PX, lineY);
    }
  }
  ctx.restore();
}

/**
 * Returns the middle of each label, such that none overlap. Labels that would overlap form a stack around their mean.
 *
 * @param labels - from top to bottom.
 */
export function spreadLabels(labels: readonly LabelBox[], top: number, bottom: number): number[] {
  const heightOf = (stack: readonly LabelBox[]): number => stack.reduce((sum, { heightPx }) => sum + heightPx, 0);
  const topOf = (stack: readonly LabelBox[]): number => {
    const middle = stack.reduce((sum, { y }) => sum + y, 0) / stack.length;
    return Math.max(top, Math.min(middle - heightOf(stack) / 2, bottom - heightOf(stack)));
  };
  const stacks: LabelBox[][] = [];
  for (const label of labels) {
    let stack = [label];
    for (let above = stacks.at(-1); above && topOf(above) + heightOf(above) > topOf(stack); above = stacks.at(-1)) {
      stack = [...above, ...stack];
      stacks.pop();
    }
    stacks.push(stack);
  }
  return stacks.flatMap((stack) =>
    stack.map(({ heightPx }, at) => topOf(stack) + heightOf(stack.slice(0, at)) + heightPx / 2),
  );
}

function labelLines({ width }: LabelledChart, label: readonly string[]): readonly string[] {
  return width < ONE_LINE_PX ? label : [label.join(' ')];
}

function labelFont({ options: { font } }: LabelledChart, isEmphasized: boolean): string {
  return `${isEmphasized ? 600 : 400} ${font.size}px ${font.family}`;
}
