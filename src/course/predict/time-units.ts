/** Times from a cache hit to the age of a program, as people write them. */
import { significant } from '../../io/quantity.ts';

const SECOND = 1e9;
const DAY = 86_400 * SECOND;

/** Nanoseconds, the name that is printed, and others that are read. */
const UNITS: readonly (readonly [ns: number, name: string, ...others: string[]])[] = [
  [1, 'ns', 'nanosecond', 'nanoseconds'],
  [1e3, 'µs', 'μs', 'us', 'microsecond', 'microseconds'],
  [1e6, 'ms', 'millisecond', 'milliseconds'],
  [SECOND, 's', 'sec', 'second', 'seconds'],
  [60 * SECOND, 'min', 'minute', 'minutes'],
  [3600 * SECOND, 'hours', 'h', 'hour'],
  [DAY, 'days', 'd', 'day'],
  [365 * DAY, 'years', 'y', 'year'],
];
/** Read only: a month is no exact time. */
const MONTHS = { week: 7 * DAY, weeks: 7 * DAY, month: 30 * DAY, months: 30 * DAY };

/** By every name. */
export const TIME_UNITS: Readonly<Record<string, number>> = {
  ...Object.fromEntries(UNITS.flatMap(([ns, ...names]) => names.map((name) => [name, ns]))),
  ...MONTHS,
};

/** `118 ns`, `29.0 days` */
export function timeText(ns: number, digits: (value: number) => string = significant): string {
  const [size, name] = UNITS.findLast(([unit]) => ns >= unit) ?? UNITS[0];
  return `${digits(ns / size)} ${name}`;
}
