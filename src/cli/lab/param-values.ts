/** The values of `--param`: numbers with units, lists, and ranges. */
import type { Parameter } from '../../lab/workload/parameters.ts';
import { UsageError } from '../terminal/failure.ts';
import { expandRange, rejectThousandsComma, scaled, splitUnit } from '../terminal/numerals.ts';

type Range = Pick<Parameter, 'name' | 'min' | 'max'> & Partial<Parameter> & { readonly allowsFractions?: boolean };
type Units = Readonly<Record<string, number>>;

/** Units match in any case. */
const NANOSECONDS: Units = { ns: 1, us: 1e3, ms: 1e6, s: 1e9 };
const COUNTS: Units = { k: 1e3, M: 1e6, G: 1e9, Ki: 2 ** 10, Mi: 2 ** 20 };
/** For sizes in memory, where `64K` means 65,536. */
const BINARY: Units = { K: 2 ** 10, M: 2 ** 20, G: 2 ** 30, Ki: 2 ** 10, Mi: 2 ** 20 };
const BYTES: Units = {
  B: 1,
  KB: 2 ** 10,
  MB: 2 ** 20,
  GB: 2 ** 30,
  KiB: 2 ** 10,
  MiB: 2 ** 20,
  GiB: 2 ** 30,
  ...BINARY,
};

/** A parameter's name ends in its unit, which is so many of the table's smallest. */
const UNITS: readonly (readonly [suffix: string, units: Units, size: number])[] = [
  ['Ns', { ...NANOSECONDS, k: 1e3 }, 1],
  ['Us', NANOSECONDS, 1e3],
  ['Ms', NANOSECONDS, 1e6],
  ['Bytes', BYTES, 1],
  ['MB', BYTES, 2 ** 20],
  ['Slots', BINARY, 1],
  ['--capacity', BINARY, 1],
  ['Percent', { '%': 1 }, 1],
];

/** The texts of each parameter. Repeated flags arrive joined by commas: `insideNs=50,500,outsideNs=1us`. */
export function splitParams(text: string): Map<string, string[]> {
  const texts = new Map<string, string[]>();
  let current: string[] | undefined;
  for (const part of text.split(',').map((one) => one.trim())) {
    const [, name, first] = /^([^=]*?)\s*=\s*(.*)$/.exec(part) ?? [];
    if (name !== undefined) {
      current = texts.get(name) ?? [];
      texts.set(name, current);
    }
    if (current === undefined || name === '')
      throw new UsageError(`Expected --param NAME=VALUES, such as insideNs=50,500, found '${part}'.`);
    current.push(first ?? part);
  }
  return texts;
}

/** Ascending and unique. `64..1024` is 64, 128 … 1024. @throws UsageError */
export function valuesOf(parameter: Range, texts: readonly string[]): number[] {
  rejectThousandsComma(parameter.name, texts.join(','));
  const values = texts.flatMap((text) => expandRange(parameter.name, text, (one) => numberOf(parameter, one)));
  return [...new Set(values)].sort((a, b) => a - b);
}

function numberOf({ name, min, max, allowsFractions }: Range, text: string): number {
  const [, units = COUNTS, size = 1] =
    UNITS.find(([suffix]) => name.endsWith(suffix) || name === suffix.toLowerCase()) ?? [];
  const [number, typed] = splitUnit(text);
  const known = Object.keys(units);
  const unit = known.find((one) => one.toLowerCase() === typed.toLowerCase().replace(/[µμ]/, 'u'));
  if (Number.isNaN(number) || (typed !== '' && unit === undefined))
    throw new UsageError(`Expected a number for ${name}, alone or with a unit (${known.join(', ')}), found '${text}'.`);
  const value = scaled(number, unit === undefined ? 1 : units[unit] / size);
  if ((allowsFractions || Number.isInteger(value)) && value >= min && value <= max) return value;
  const found = String(value) === text ? text : `${text}, which is ${value}`;
  throw new UsageError(`Expected ${name} to be a whole number from ${min} to ${max}, found ${found}.`);
}
