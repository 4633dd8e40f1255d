/** Parameters in words. Their names carry the unit: `gapUs`, `strideBytes`. */
import { duration, scaleFor, singular } from '../../io/quantity.ts';

const RATE = 'PerSecond';

const UNITS: readonly (readonly [suffix: string, unit: string, text: (value: number) => string])[] = [
  ['Ns', 'ns', exactDuration],
  ['Us', 'µs', (us) => exactDuration(us * 1000)],
  ['Bytes', 'bytes', (bytes) => (bytes > 0 && bytes % 1024 === 0 ? `${bytes / 1024} KiB` : `${bytes} bytes`)],
  ['Percent', '%', (percent) => `${percent} %`],
  ['Slots', 'slots', (slots) => `${slots} slots`],
  [RATE, 'per second', (rate) => `${prefixed(rate).trim()}/s`],
  ['MB', 'MB', (megabytes) => `${megabytes} MB`],
];

/** Names that say too little by themselves. */
const WORDS: ReadonlyMap<string, string> = new Map([
  ['inside', 'critical section'],
  ['think', 'think time'],
  ['outside', 'think time'],
]);

/** `gapUs` 3 → `gap 3 µs`, `threads` 8 → `8 threads`, `batch` 16 → `batch 16`, `itemsPerSecond` 1e6 → `1 M items/s` */
export function paramText(name: string, value: number): string {
  const { words, text } = partsOf(name);
  if (isCount(name)) return `${value} ${value === 1 ? singular(words) : words}`;
  return name.endsWith(RATE) ? `${prefixed(value)}${words}/s` : `${words} ${text(value)}`;
}

/** `gap 3 µs to 30 µs`, `2 to 8 threads` */
export function paramRange(name: string, from: number, to: number): string {
  if (from === to) return paramText(name, from);
  return isCount(name) ? `${from} to ${paramText(name, to)}` : `${paramText(name, from)} to ${paramValue(name, to)}`;
}

export function hasUnit(name: string): boolean {
  return partsOf(name).unit !== '';
}

export function isCount(name: string): boolean {
  return /^[a-z]+(?:s|Lines)$/.test(name);
}

/** `gapUs` 3 → `3 µs`, under a head that has the name. */
export function paramValue(name: string, value: number): string {
  return partsOf(name).text(value);
}

/** `gapUs` → `gap`, `threads` → `threads` */
export function paramName(name: string): string {
  return partsOf(name).words;
}

/** `gapUs` → `gap`, `threads` → `number of threads` */
export function paramWords(name: string): string {
  return isCount(name) ? `number of ${paramName(name)}` : paramName(name);
}

/** `gapUs` → `gap, µs`, for a column or an axis. */
export function paramTitle(name: string): string {
  const { words, unit } = partsOf(name);
  return unit === '' ? words : `${words}, ${unit}`;
}

/** `writeEveryNs` → `write every` */
function partsOf(name: string) {
  const [suffix = '', unit = '', text = String] = UNITS.find(([suffix]) => name.endsWith(suffix)) ?? [];
  const words = name.slice(0, name.length - suffix.length).replace(/[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`);
  return { words: WORDS.get(words) ?? words, unit, text };
}

/** `2.5 M `, `500 ` */
function prefixed(rate: number): string {
  const { unit, divisor } = scaleFor({ unit: 'ops/s', ops: '' }, rate);
  return `${rate / divisor} ${unit.replace('/s', '')}`;
}

/** `1 µs`, not `1.00 µs`: a setting is exact. */
export function exactDuration(ns: number): string {
  return duration(ns)
    .replace(/(\.\d*?)0+(?= )/, '$1')
    .replace(/\.(?= )/, '');
}
