/** Arrows from a write to the reads of its value by other threads, and from a wake-up to the thread that wakes. */
import type { TraceStep } from '../../explore/exploration.ts';

const SVG = 'http://www.w3.org/2000/svg';
/** From a dot's middle to an arrow, and the size of its head, in px. */
const GAP = 8;
const HEAD = 5;

interface Point {
  readonly x: number;
  readonly y: number;
}

/** @param dots one for each step. */
export function arrowPaths(steps: readonly TraceStep[], dots: readonly HTMLElement[], height: number): SVGElement {
  const points = dots.map(middleOf);
  const drawing = document.createElementNS(SVG, 'svg');
  drawing.setAttribute('aria-hidden', 'true');
  drawing.setAttribute('height', String(height));
  for (const kind of ['readsFrom', 'wokenBy'] as const) {
    const path = document.createElementNS(SVG, 'path');
    const arrows = steps.flatMap((step, index) => {
      const from = step[kind];
      return from === null || steps[from].thread === step.thread ? [] : [arrow(points[from], points[index])];
    });
    path.setAttribute('class', kind);
    path.setAttribute('d', arrows.join(''));
    drawing.append(path);
  }
  return drawing;
}

function middleOf(dot: HTMLElement): Point {
  const row = dot.offsetParent as HTMLElement;
  return {
    x: row.offsetLeft + dot.offsetLeft + dot.offsetWidth / 2,
    y: row.offsetTop + dot.offsetTop + dot.offsetHeight / 2,
  };
}

function arrow(from: Point, to: Point): string {
  const length = Math.hypot(to.x - from.x, to.y - from.y) || 1;
  const [dx, dy] = [(to.x - from.x) / length, (to.y - from.y) / length];
  const [x, y] = [to.x - GAP * dx, to.y - GAP * dy];
  const wing = (side: number): string =>
    `${(x - HEAD * dx + side * 0.6 * HEAD * dy).toFixed(1)} ${(y - HEAD * dy - side * 0.6 * HEAD * dx).toFixed(1)}`;
  const start = `${(from.x + GAP * dx).toFixed(1)} ${(from.y + GAP * dy).toFixed(1)}`;
  return `M${start}L${x.toFixed(1)} ${y.toFixed(1)}M${wing(1)}L${x.toFixed(1)} ${y.toFixed(1)}L${wing(-1)}`;
}
