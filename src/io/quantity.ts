/**
 * How numbers are written for readers: three significant digits, SI prefixes, the unit beside the number.
 * One scale serves all rows of a table, so that figures can be compared by eye.
 */

/** A unit for a column or an axis, and what its values are divided by. */
export interface Scale {
  readonly unit: string;
  readonly divisor: number;
}

/** What a scale depends on, of a cell's metric. */
interface Metric {
  readonly unit: 'ops/s' | 'ns';
  readonly ops?: string | undefined;
}

const RATE_PREFIXES = [
  [1e9, 'G '],
  [1e6, 'M '],
  [1e3, 'k '],
  [1, ''],
] as const;
const DURATION_UNITS = [
  [1e9, 's'],
  [1e6, 'ms'],
  [1e3, 'µs'],
  [1, 'ns'],
] as const;

/** By the number of decimals. Creating a format takes far longer than using it. */
const fixedFormats: Intl.NumberFormat[] = [];
let twoDigitsFormat: Intl.NumberFormat | undefined;

/** Three significant digits without an exponent, with thousands separated: `0.0123`, `1.23`, `123`, `12,345`. */
export function significant(value: number): string {
  if (!Number.isFinite(value)) return '–';
  if (value === 0) return '0';
  const decimals = Math.min(6, Math.max(0, 2 - Math.floor(Math.log10(Math.abs(Number(value.toPrecision(3)))) + 1e-9)));
  fixedFormats[decimals] ??= new Intl.NumberFormat('en-GB', {
    minimumFractionDigits: decimals,
    maximumFractionDigits: decimals,
  });
  return fixedFormats[decimals].format(value);
}

/** The scale for a metric whose values reach up to `largest` (ops/s or ns). */
export function scaleFor(metric: Metric, largest: number): Scale {
  if (metric.unit === 'ns') {
    // Nanoseconds up to 10 µs: the unit that readers of atomics costs expect.
    const [divisor, unit] = DURATION_UNITS.find(([size]) => largest >= 10 * size) ?? [1, 'ns'];
    return { unit, divisor };
  }
  const [divisor, prefix] = RATE_PREFIXES.find(([size]) => largest >= size) ?? [1, ''];
  return { unit: `${prefix}${metric.ops ?? 'ops'}/s`, divisor };
}

/** A duration with its own unit: `118 ns`, `1.20 µs`, `3.40 ms`. */
export function duration(ns: number): string {
  const [divisor, unit] = DURATION_UNITS.find(([size]) => Math.abs(ns) >= size) ?? [1, 'ns'];
  return `${significant(ns / divisor)} ${unit}`;
}

/** For prose and overviews: `0.77`, `3.0`, `4,800`. */
export function twoDigits(value: number): string {
  if (value === 0) return '0';
  twoDigitsFormat ??= new Intl.NumberFormat('en-GB', { minimumSignificantDigits: 2, maximumSignificantDigits: 2 });
  return twoDigitsFormat.format(value);
}

/** `120 ns`, `1.2 µs` */
export function shortDuration(ns: number): string {
  const [divisor, unit] = DURATION_UNITS.find(([size]) => Number(ns.toPrecision(2)) >= size) ?? [1, 'ns'];
  return `${twoDigits(ns / divisor)} ${unit}`;
}

/** `140/s`, `17 k/s`, `1,200 M/s` */
export function shortRate(perSecond: number): string {
  const rounded = Number(perSecond.toPrecision(2));
  if (rounded >= 1e6) return `${twoDigits(perSecond / 1e6)} M/s`;
  return rounded >= 1e3 ? `${twoDigits(perSecond / 1e3)} k/s` : `${twoDigits(perSecond)}/s`;
}

/** `1.4x`, `37x` */
export function shortTimes(ratio: number): string {
  return `${twoDigits(ratio)}x`;
}

/** A ratio: `14.3x`, `0.95x`, `0.000168x`, `24,100x` */
export function times(ratio: number): string {
  if (ratio !== 0 && Math.abs(ratio) < 0.01) return `${Number(ratio.toPrecision(3))}x`;
  return `${significant(roundedRatio(ratio))}x`;
}

function roundedRatio(ratio: number): number {
  return ratio >= 1000 ? Number(ratio.toPrecision(3)) : ratio;
}

/** The ends of a confidence interval; `null` without one. */
export interface Bounds {
  readonly low: number | null;
  readonly high: number | null;
}

/** How an interval is written. */
export interface Notation {
  /** Writes one end. Default: three significant digits. */
  readonly format?: (end: number) => string;
  /** Each end has its unit, so "to" joins them instead of a dash. */
  readonly hasUnit?: boolean;
  /** Precedes the ends, where no column head says what they are. */
  readonly label?: string;
}

export const CI = '95 % CI';
/** With the digits of `times`: `10,500–13,600`. */
export const OF_RATIO: Notation = { format: (end) => significant(roundedRatio(end)) };
export const OF_DURATION: Notation = { format: duration, hasUnit: true };
export const OF_SHARE: Notation = { format: percent, hasUnit: true };
export const IN_PROSE: Notation = { format: twoDigits, label: CI };

/** For a column or an axis whose head has the unit. */
export function inScale({ divisor }: Pick<Scale, 'divisor'>): Notation {
  return { format: (end) => significant(end / divisor) };
}

/** Writes every interval: `12.3–14.5`, `690 ns to 5.30 µs`, `95 % CI 32–44`. Returns an empty string without one. */
export function formatInterval({ low, high }: Bounds, { format = significant, hasUnit, label }: Notation = {}): string {
  if (low === null || high === null) return '';
  const ends = [format(low), format(high)].join(hasUnit ? ' to ' : '–');
  return label === undefined ? ends : `${label} ${ends}`;
}

/** `29 (21.0–44.0)`, or the value alone without an interval. */
export function withInterval(value: string, bounds: Bounds, notation?: Notation): string {
  const interval = formatInterval(bounds, notation);
  return interval === '' ? value : `${value} (${interval})`;
}

/** A ratio with its confidence interval, if it has one: `1.30x (1.21–1.42)` */
export function ratioText(ratio: Bounds & { readonly estimate: number }): string {
  return withInterval(times(ratio.estimate), ratio, OF_RATIO);
}

/** `14 %`, `1.2 %`, `0.02 %` */
export function percent(part: number): string {
  const value = part * 100;
  const size = Math.abs(value);
  if (size === 0) return '0 %';
  return `${size >= 10 ? value.toFixed(0) : size >= 0.1 ? value.toFixed(1) : Number(value.toPrecision(1))} %`;
}

/** What one operation is called, by the plural that records hold: `pushes and pops` → `push or pop`. */
export function singular(operations = 'operations'): string {
  return operations.replaceAll(/(?<=sh|ch|x)es\b|s\b/g, '').replace(' and ', ' or ');
}
