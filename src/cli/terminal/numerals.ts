/** Numbers as people type them: `1e6`, `1_000`, `64KB`. */
import { UsageError } from './failure.ts';

const MAX_RANGE_VALUES = 1024;

/** The number at the start of the text, or NaN, and what follows it. */
export function splitUnit(text: string): [value: number, unit: string] {
  const [, digits, unit = ''] = /^(-?(?:\d+(?:_\d+)*(?:\.\d+)?|\.\d+)(?:e[+-]?\d+)?)\s*(\S*)$/i.exec(text.trim()) ?? [];
  return [Number(digits?.replaceAll('_', '')), unit];
}

/** Without the rounding error that would make `1.1us` no whole number of nanoseconds. */
export function scaled(value: number, factor: number): number {
  return Number((value * factor).toPrecision(15));
}

/** `50,500` is a list, but nobody writes a value of a list as `000` or `096`. @throws UsageError */
export function rejectThousandsComma(name: string, list: string): void {
  const typed = list.match(/(?<![\d_])[1-9]\d{0,2}(?:,[1-9]\d\d)*(?:,0\d\d)+(?:,\d{3})*(?!\d)/)?.[0];
  if (typed === undefined) return;
  const parts = typed.split(',');
  throw new UsageError(
    `'${typed}' is ambiguous in ${name}: write ${parts.join('')} for one number, or ${parts.map(Number).join(',')} for a list.`,
  );
}

/**
 * The values of `8`, of `1-4`, which counts, or of `64..1024`, which doubles and includes its end.
 * @param parse - reads one number.
 * @throws UsageError
 */
export function expandRange(name: string, text: string, parse: (text: string) => number): number[] {
  const [, first, separator, last] = /^(.+?)(\.\.|(?<!e)-)([^.].*)$/i.exec(text) ?? [];
  if (separator === undefined) return [parse(text)];
  const [from, to] = [parse(first), parse(last)];
  if (from > to)
    throw new UsageError(`Expected ${name} ranges to ascend, found '${text}': write ${last}${separator}${first}.`);
  if (separator === '-') {
    if (to - from < MAX_RANGE_VALUES) return Array.from({ length: to - from + 1 }, (_, step) => from + step);
    throw new UsageError(
      `The range ${text} of ${name} has too many values (the limit is ${MAX_RANGE_VALUES}): write ${from || '0,1'}..${last}, which doubles.`,
    );
  }
  if (from < 1)
    throw new UsageError(`A range of ${name} doubles, so it must begin above 0, found '${text}': write 0,1..${last}.`);
  return [...Array.from({ length: Math.floor(Math.log2(to / from)) + 1 }, (_, step) => from * 2 ** step), to];
}
