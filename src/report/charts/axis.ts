/** Axes for chart specifications: marks are placed and written here, so that page and picture show the same ones. */

import { significant } from '../../io/quantity.ts';
import { statedValue } from '../../results/text/figure-text.ts';
import { paramTitle } from '../../results/text/param-text.ts';
import { needsLogScale } from '../../results/values/bar-scale.ts';

type Json = Record<string, unknown>;

/** What the points on an axis are, for a file with their values. The unit is theirs, and not that of the axis title. */
export interface Measure {
  readonly quantity: string;
  readonly unit: string;
}

export const TIME: Measure = { quantity: 'time', unit: 'ns' };
export const SPEEDUP: Measure = { quantity: 'speedup', unit: 'x' };

interface AxisOptions {
  /** Lines below each other. */
  readonly title: string | readonly string[];
  readonly divisor?: number;
  /** For the axis of a chart's values. */
  readonly measure?: Measure;
  /** Leaves room for captions below the smallest value. */
  readonly captioned?: boolean | undefined;
}

interface Mark {
  readonly value: number;
  readonly label: string | readonly string[];
}

export type Axis = Json & { readonly min: number; readonly max: number; readonly marks: readonly Mark[] };

/** Names beside a chart have about 150 pixels on a phone. */
const LONGEST_LINE = 20;
/** Every row is as high as the longest name needs. The chart's table has the whole name. */
const MAX_LINES = 8;
const LINE_PX = 15;
/** A value that misses a mark by less than this factor still has room in the margin beyond it. */
const NEARLY = 1.03;

/** From zero to `largest`, marked at round numbers. */
export function linearAxis(largest: number, { title, divisor = 1, measure }: AxisOptions): Axis {
  const step = roundStep(largest / divisor / 5) * divisor;
  const count = Math.floor(largest / step + 1e-9);
  const steps = Array.from({ length: count + 1 }, (_, i) => i * step);
  return { ...axis('linear', 0, largest, title, steps.map(markOf(divisor))), measure };
}

/** Logarithmic, from just below `smallest` to just above `largest`. */
export function logAxis(smallest: number, largest: number, options: AxisOptions): Axis {
  const { title, divisor = 1, captioned, measure } = options;
  const decades = Math.log10(largest / smallest);
  const margin = 10 ** Math.max(0.03, decades * 0.04);
  const least = captioned ? smallest / 10 ** Math.max(0.05, decades * 0.12) : smallest;
  const marks = roundValues(smallest / divisor, decades).map((value) => markOf(divisor)(value * divisor));
  return { ...axis('logarithmic', least / margin, largest * margin, title, marks), measure };
}

/** Logarithmic, with a mark at or below `smallest` and one at or above `largest`. */
export function enclosingLogAxis(smallest: number, largest: number, { title, measure }: AxisOptions): Axis {
  const values = roundValues(smallest, Math.log10(largest / smallest));
  const first = values.findLast((value) => value <= smallest * NEARLY) ?? smallest;
  const last = values.find((value) => value * NEARLY >= largest) ?? largest;
  const margin = 10 ** Math.max(0.03, 0.02 * Math.log10(last / first));
  return { ...axis('logarithmic', first / margin, last * margin, title, values.map(markOf(1))), measure };
}

/** Returns round values from below `smallest` to beyond so many decades above it. */
function roundValues(smallest: number, decades: number): number[] {
  const multiples = decades > 4 ? [1] : decades > 1.5 ? [1, 3] : decades > 0.7 ? [1, 2, 5] : [1, 1.5, 2, 3, 4, 5, 6, 8];
  const first = Math.floor(Math.log10(smallest)) - 1;
  const powers = Array.from({ length: Math.ceil(decades) + 3 }, (_, i) => 10 ** (first + i));
  return powers.flatMap((power) => multiples.map((multiple) => multiple * power));
}

/** Writes a round value with its unit, and without trailing zeros: `3 µs`. */
export function markText(estimate: number, unit: string): string {
  return statedValue({ cells: [], quantity: '', unit, estimate, low: null, high: null }).replace(/\.0+(?=\D|$)/, '');
}

/** The axis of horizontal bars. A logarithmic one says so, and begins early enough for the smallest value to have a bar. */
export function barAxis(values: readonly number[], end: number, options: AxisOptions): Axis {
  if (!needsLogScale(values)) return linearAxis(end, options);
  const smallest = Math.min(...values.filter((value) => value > 0));
  return logAxis(smallest / 2, end, { ...options, title: [options.title, 'logarithmic scale'].flat() });
}

/** Costs in nanoseconds, logarithmic; in microseconds where these would be long numbers. */
export function costAxis(costs: readonly number[], options: Omit<AxisOptions, 'divisor'>): Json {
  const { title, captioned, measure = TIME } = options;
  const [least, most] = [Math.min(...costs), Math.max(...costs)];
  const [divisor, unit] = most >= 100_000 ? [1000, 'µs'] : [1, 'ns'];
  const [first, ...notes] = [title].flat();
  return logAxis(least, most, { title: [`${unit} ${first}`.trim(), ...notes], divisor, captioned, measure });
}

/** The swept parameter, logarithmic, marked at its values. */
export function sweptAxis(values: readonly number[], name: string, notes: readonly string[] = []): Json {
  const title = [paramTitle(name), ...notes];
  const marks = values.map((value) => ({ value: sweptPosition(value, values), label: shortest(value) }));
  return { ...logAxis(marks[0].value, marks[marks.length - 1].value, { title }), marks };
}

/** 0 has no logarithm, so it stands a step before the smallest other value. */
export function sweptPosition(value: number, values: readonly number[]): number {
  return value > 0 ? value : (values.find((other) => other > 0) ?? 1) / 4;
}

/** Named rows from top to bottom, row i at height i: for points. */
export function rowAxis(labels: readonly string[]): Json {
  return { ...axis('linear', -0.6, labels.length - 0.4, '', rowMarks(labels)), reverse: true, rows: true };
}

/** A category for each label, in the order of the chart's labels: for bars. */
export function categoryAxis(labels: readonly string[]): Json {
  return { type: 'category', marks: rowMarks(labels), rows: true, grid: { display: false } };
}

function rowMarks(labels: readonly string[]): Mark[] {
  return labels.map((label, value) => ({ value, label: labelLines(label) }));
}

/** Height of a row that has room for its name. */
export function rowHeightPx(labels: readonly string[], leastPx: number): number {
  return Math.max(leastPx, ...labels.map((label) => 6 + LINE_PX * labelLines(label).length));
}

/** Breaks before `in WebAssembly` and `(8 threads)`; where that is not enough after commas, then between words. */
export function labelLines(label: string): string[] {
  const lines = brokenAt(label, SEPARATORS);
  return lines.length > MAX_LINES ? [...lines.slice(0, MAX_LINES - 1), '…'] : lines;
}

function brokenAt(label: string, [separator, ...finer]: readonly RegExp[]): string[] {
  if (label.length <= LONGEST_LINE || separator === undefined) return [label];
  return filled(label.split(separator).flatMap((part) => brokenAt(part, finer)));
}

/** A number stays with its unit. */
const SEPARATORS = [/ (?=in (?:JavaScript|WebAssembly)\b|\()/, /(?<=,) /, /(?<!\d) /];

/** As many parts on a line as it holds. */
function filled(parts: readonly string[]): string[] {
  const lines: string[] = [];
  for (const part of parts) {
    const last = lines.at(-1);
    if (last !== undefined && last.length + 1 + part.length <= LONGEST_LINE)
      lines[lines.length - 1] = `${last} ${part}`;
    else lines.push(part);
  }
  return lines;
}

function axis(type: string, min: number, max: number, title: AxisOptions['title'], marks: readonly Mark[]): Axis {
  return {
    type,
    min,
    max,
    title: { display: title.length > 0, text: title },
    marks: marks.filter(({ value }) => value >= min - 1e-9 && value <= max * (1 + 1e-9)),
  };
}

function markOf(divisor: number): (value: number) => Mark {
  return (value) => ({ value, label: shortest(value / divisor) });
}

/** 1, 2 or 5 times a power of ten, at least `least`. */
function roundStep(least: number): number {
  if (!(least > 0)) return 1;
  const power = 10 ** Math.floor(Math.log10(least));
  return power * ([1, 2, 5].find((multiple) => multiple * power >= least * 0.999) ?? 10);
}

function shortest(value: number): string {
  return Math.abs(value) >= 1000 ? significant(value) : String(Number(value.toPrecision(3)));
}
