/** The latency ladder for slides: legible from the back of a room, and clear without its page. */
import { commandLine } from '../../io/command-line.ts';
import { counted } from '../../io/counted.ts';
import { duration } from '../../io/quantity.ts';
import type { LatencyRung } from './latency-rungs.ts';
import { type Context, drawSlide, font, WIDTH } from './slide.ts';

const INK = '#14181d';
const MUTED = '#5d6570';
const RULE = '#e9ebed';
const STAIRS = '#b9c0c7';

/** Where things stand, in pixels. */
const MARGIN = 76;
const PLOT = { left: 540, right: 1420, top: 396, bottom: 978 };
const FLAG = 38;
const MEDIAN = 1604;
const SCALED = WIDTH - MARGIN;
const KEY = 290;
const FOOT = 1046;

/** The time axis, from a nanosecond to a second. */
const DECADES = 9;
/** Rungs this far apart have the factor written between them. */
const BIG_STEP = 20;

/** From near to far: colours at 1 ns, 100 ns, 10 µs, 1 ms and 100 ms. */
const DISTANCE = [
  [0, 137, 123],
  [24, 112, 200],
  [116, 80, 196],
  [200, 52, 130],
  [222, 74, 18],
] as const;

interface Row {
  readonly main: LatencyRung;
  /** The same in the other backend, where both were measured. */
  readonly other: LatencyRung | undefined;
}

interface Texts {
  readonly title: string;
  readonly finding: string;
  /** Two lines. */
  readonly machine: readonly [string, string];
}

export function ladderSlide(rungs: readonly LatencyRung[], texts: Texts): Buffer {
  const rows = rowsOf(rungs);
  const networks = rungs.filter(({ backend }) => backend === null);
  const pitch = (PLOT.bottom - PLOT.top) / rows.length;
  const yOf = (row: number) => PLOT.top + pitch * (row + 0.5);
  return drawSlide((context) => {
    drawTexts(context, texts, rows[0]);
    drawAxis(context);
    drawNetworks(context, networks, rows[0]);
    drawStairs(context, rows, yOf);
    for (const [at, row] of rows.entries()) drawRow(context, row, yOf(at), rows[0]);
    drawKey(context);
    drawFoot(context);
  });
}

/** One row for each latency: JavaScript where there is a choice. */
function rowsOf(rungs: readonly LatencyRung[]): Row[] {
  const measured = rungs.filter(({ backend }) => backend !== null);
  return [...Map.groupBy(measured, ({ label }) => label).values()]
    .map((alike) => {
      const main = alike.find(({ backend }) => backend === 'js') ?? alike[0];
      return { main, other: alike.find((one) => one !== main) };
    })
    .sort((a, b) => a.main.ns - b.main.ns);
}

function xOf(ns: number): number {
  const part = Math.log10(Math.max(1, ns)) / DECADES;
  return PLOT.left + Math.min(1, part) * (PLOT.right - PLOT.left);
}

/** @param strength - 1 for the colour itself, less for a tint. */
function colourOf(ns: number, strength = 1): string {
  const at = Math.min(Math.max(0, Math.log10(ns) / 2), DISTANCE.length - 1.001);
  const [from, to] = [DISTANCE[Math.floor(at)], DISTANCE[Math.floor(at) + 1]];
  const mixed = from.map((value, channel) => value + (to[channel] - value) * (at % 1));
  return `rgb(${mixed.map((value) => Math.round(255 - strength * (255 - value))).join(', ')})`;
}

interface Style {
  readonly size: number;
  readonly weight?: 400 | 600;
  readonly colour?: string;
  readonly align?: 'left' | 'center' | 'right';
  /** Wider texts are condensed. */
  readonly most?: number;
}

function write(context: Context, text: string, x: number, y: number, style: Style): void {
  const { size, weight = 400, colour = INK, align = 'left', most } = style;
  Object.assign(context, { font: font(size, weight), fillStyle: colour, textAlign: align, textBaseline: 'middle' });
  context.fillText(text, x, y, most);
}

function drawTexts(context: Context, { title, finding, machine }: Texts, first: Row): void {
  write(context, title, MARGIN, 82, { size: 62, weight: 600, most: 1100 });
  write(context, finding, MARGIN, 147, { size: 31, colour: MUTED, most: WIDTH - 2 * MARGIN });
  const aside = { size: 25, colour: MUTED, align: 'right' } as const;
  for (const [line, text] of machine.entries()) write(context, text, SCALED, 66 + 34 * line, { ...aside, most: 620 });
  write(context, 'typical', MEDIAN, 224, aside);
  write(context, `if “${first.main.label}”`, SCALED, 194, { ...aside, most: 300 });
  write(context, 'took a second', SCALED, 224, aside);
}

function drawAxis(context: Context): void {
  for (let decade = 0; decade <= DECADES; decade++) {
    const x = xOf(10 ** decade);
    box(context, x - 1, PLOT.top, 2, PLOT.bottom - PLOT.top, RULE);
    if (decade % 3 > 0) continue;
    write(context, round(10 ** decade), x, PLOT.bottom + 28, { size: 28, weight: 600, align: 'center' });
  }
}

/** A flag for each above the rows, the farthest on top. */
function drawNetworks(context: Context, networks: readonly LatencyRung[], first: Row): void {
  networks.forEach(({ label, ns }, at) => {
    const x = xOf(ns);
    const y = PLOT.top - FLAG * (at + 0.5);
    const style = { size: 27, colour: colourOf(ns), align: 'right' } as const;
    box(context, x - 1.5, y - FLAG / 2, 3, PLOT.bottom - y + FLAG / 2, colourOf(ns, 0.55));
    write(context, label, x - 14, y, style);
    write(context, round(ns), MEDIAN, y, { ...style, colour: MUTED });
    write(context, span(ns / first.main.ns), SCALED, y, style);
  });
}

/** From rung to rung. */
function drawStairs(context: Context, rows: readonly Row[], yOf: (row: number) => number): void {
  Object.assign(context, { strokeStyle: STAIRS, lineWidth: 2.5, lineJoin: 'round' });
  context.beginPath();
  for (const [at, { main }] of rows.entries()) {
    const x = xOf(main.ns);
    if (at > 0) context.lineTo(x, yOf(at - 0.5));
    context.lineTo(x, yOf(at));
    if (at < rows.length - 1) context.lineTo(x, yOf(at + 0.5));
  }
  context.stroke();
  for (const [at, { main }] of rows.entries()) {
    const step = at === 0 ? 1 : main.ns / rows[at - 1].main.ns;
    if (step < BIG_STEP) continue;
    const [x, y] = [(xOf(rows[at - 1].main.ns) + xOf(main.ns)) / 2, yOf(at - 0.5)];
    const text = `× ${Number(step.toPrecision(2)).toLocaleString('en-GB')}`;
    box(context, x - 56, y - 16, 112, 32, '#ffffff');
    write(context, text, x, y, { size: 28, weight: 600, align: 'center' });
  }
}

function drawRow(context: Context, { main, other }: Row, y: number, first: Row): void {
  const { label, ns } = main;
  write(context, label, MARGIN, y, { size: 33, most: PLOT.left - MARGIN - 24 });
  drawLatency(context, main, y);
  if (other) {
    write(context, 'Wasm', xOf(other.ns) - 18, y, { size: 23, colour: MUTED, align: 'right' });
    dot(context, xOf(other.ns), y, 8, colourOf(other.ns));
  }
  write(context, duration(ns), MEDIAN, y, { size: 33, weight: 600, align: 'right' });
  write(context, span(ns / first.main.ns), SCALED, y, { size: 33, colour: colourOf(ns), align: 'right' });
}

/** Thinner the rarer: up to the 95th percentile, the 99th and the slowest. */
function drawLatency(context: Context, { ns, latency }: LatencyRung, y: number): void {
  if (latency !== null) {
    const [least, most] = [latency.at(0), latency.at(1)];
    const [p95, p99] = [0.95, 0.99].map((q) => latency.supported(q) ?? most);
    drawTail(context, [least, p95, p99, most].map(xOf), y, (strength) => colourOf(ns, strength));
  }
  dot(context, xOf(ns), y, 13, colourOf(ns));
}

function drawTail(context: Context, ends: readonly number[], y: number, tint: (strength: number) => string): void {
  const [least, p95, p99, most] = ends;
  for (const [to, height, strength] of [
    [most, 4, 0.6],
    [p99, 13, 0.45],
    [p95, 26, 0.3],
  ] as const)
    box(context, least, y - height / 2, to - least, height, tint(strength), height / 2);
}

function drawKey(context: Context): void {
  const ends = [0, 1, 2, 3, 4].map((at) => MARGIN + 38 + 120 * at);
  const [least, median, p95, p99, most] = ends;
  drawTail(context, [least, p95, p99, most], KEY, (strength) => colourOf(1e5, strength));
  dot(context, median, KEY, 13, colourOf(1e5));
  for (const [at, name] of ['fastest', 'typical', '95 %', '99 %', 'slowest'].entries())
    write(context, name, ends[at], KEY + 36, { size: 24, colour: MUTED, align: 'center' });
}

function drawFoot(context: Context): void {
  const style = { size: 23, colour: MUTED } as const;
  write(
    context,
    `Networks are references, not measured: light in glass fibre; for a LAN, the order of magnitude`,
    MARGIN,
    FOOT,
    style,
  );
  write(context, `crosscore · ${commandLine('lab:ladder')}`, SCALED, FOOT, { ...style, align: 'right' });
}

function box(context: Context, x: number, y: number, width: number, height: number, colour: string, radius = 0): void {
  context.fillStyle = colour;
  context.beginPath();
  context.roundRect(x, y, width, height, radius);
  context.fill();
}

function dot(context: Context, x: number, y: number, radius: number, colour: string): void {
  for (const [size, fill] of [
    [radius + 3, '#ffffff'],
    [radius, colour],
  ] as const)
    box(context, x - size, y - size, 2 * size, 2 * size, fill, size);
}

/** `100 ms` */
function round(ns: number): string {
  return duration(ns).replace(/\.0+(?= )/, '');
}

const SPANS = [
  [365.25 * 86_400, 'year'],
  [86_400, 'day'],
  [3600, 'hour'],
  [60, 'minute'],
  [1, 'second'],
] as const;

/** `1 second`, `40 minutes`, `80 days` */
function span(seconds: number): string {
  const [size, unit] = SPANS.find(([size]) => seconds >= 0.95 * size) ?? SPANS[SPANS.length - 1];
  return counted(Number((seconds / size).toPrecision(2)), unit);
}
