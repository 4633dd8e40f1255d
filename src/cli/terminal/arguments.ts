import { existsSync } from 'node:fs';
import { CommanderError, Command as Parser } from 'commander';
import { nearestName } from '../../machine/nearest-name.ts';
import { fromCaller } from './caller-folder.ts';
import { UsageError } from './failure.ts';
import { expandRange, rejectThousandsComma, scaled, splitUnit } from './numerals.ts';

/** The flags of a command: boolean, with a text value, or with a list, which may be given in several parts. */
export type Flags = Readonly<Record<string, { readonly type: 'boolean' | 'string' | 'list'; readonly what: string }>>;

export interface Arguments {
  /** As typed, without the command's name. */
  readonly argv: readonly string[];
  readonly words: readonly string[];
  has(flag: string): boolean;
  /** The parts of a list are joined by commas. */
  text(flag: string): string | undefined;
}

export class UnknownFlag extends UsageError {
  /** The flag, and the words and unknown flags that follow it. */
  readonly rest: readonly string[];
  /** The other arguments. */
  readonly known: Arguments;

  constructor(message: string, rest: readonly string[], known: Arguments) {
    super(message);
    this.rest = rest;
    this.known = known;
  }
}

/** A parser for these flags and `--help`. It prints nothing, and throws instead of exiting. */
export function parserOf(flags: Flags): Parser {
  const parser = new Parser()
    .helpOption(false)
    .exitOverride()
    .configureOutput({ outputError: () => {} });
  for (const [name, { type, what }] of Object.entries(flags)) parser.option(`--${name}${PLACEHOLDERS[type]}`, what);
  return parser.option('-h, --help', 'show this help');
}

export const PLACEHOLDERS = { boolean: '', string: ' <value>', list: ' <list>' } as const;

/**
 * A list takes the values of all its flags, any other flag the last one.
 *
 * @param wrapsCommand - all that follows the first word is words too.
 * @throws UsageError for an unknown flag (suggests the nearest known one) and for a missing value.
 */
export function readArguments(argv: readonly string[], flags: Flags, wrapsCommand = false): Arguments {
  const given = new Set<string>();
  const texts = new Map<string, string>();
  const parser = parserOf(flags).passThroughOptions(wrapsCommand);
  for (const option of parser.options) {
    const name = option.name();
    parser.on(`option:${name}`, (value?: string) => {
      if (value === undefined) return given.add(name);
      // Commander takes the next flag for a value.
      if (value === '' || (value.startsWith('--') && !argv.includes(`--${name}=${value}`)))
        throw missingValue(`--${name}`);
      const isList = flags[name].type === 'list';
      if (isList && value.trimEnd().endsWith(','))
        throw new UsageError(`The list of --${name} ends with a comma. If it contains spaces, put it in quotes.`);
      return texts.set(name, isList && texts.has(name) ? `${texts.get(name)},${value}` : value);
    });
  }
  try {
    const { operands, unknown } = parser.parseOptions([...argv]);
    const args: Arguments = { argv, words: operands, has: (flag) => given.has(flag), text: (flag) => texts.get(flag) };
    if (unknown.length > 0) throw new UnknownFlag(unknownFlagText(unknown[0], flags), unknown, args);
    return args;
  } catch (error) {
    const isMissing = error instanceof CommanderError && error.code === 'commander.optionMissingArgument';
    throw isMissing ? missingValue(argv[argv.length - 1]) : error;
  }
}

function missingValue(flag: string): UsageError {
  return new UsageError(`${flag} needs a value. Write ${flag} VALUE.`);
}

function unknownFlagText(word: string, flags: Flags): string {
  const [typed, ...value] = word.split('=');
  const names = [...Object.keys(flags), 'help'];
  if (names.some((name) => typed === `--${name}`)) return `${typed} takes no value. Remove '=${value.join('=')}'.`;
  if (names.length === 1) return `This command has no flags. Remove '${typed}'.`;
  return unknown(`flag, found '${typed}'`, typed.replace(/^--?/, ''), names, '--');
}

/** "Expected a known WHAT: did you mean X?", or the whole list if no name is close. */
export function unknown(what: string, typed: string, names: readonly string[], prefix = ''): string {
  const near = nearestName(typed, names);
  const hint = near ? `did you mean ${prefix}${near}?` : `use one of ${names.map((name) => prefix + name).join(', ')}.`;
  return `Expected a known ${what}: ${hint}`;
}

const MULTIPLES: ReadonlyMap<string, number> = new Map(Object.entries({ '': 1, k: 1e3, K: 1e3, M: 1e6 }));

/** Accepts `1000`, `1_000`, `1e3` and `1k`; rejects `0x10` and `1.5`. */
export function wholeNumber(flag: string, text: string, least: number, most: number): number {
  const [number, unit] = splitUnit(text);
  const value = scaled(number, MULTIPLES.get(unit) ?? Number.NaN);
  if (Number.isInteger(value) && value >= least && value <= most) return value;
  throw new UsageError(`Expected --${flag} to be a whole number from ${least} to ${most}, found '${text}'.`);
}

/** The value of `--seed`, or a random one. */
export function seedOf(args: Arguments): number {
  const text = args.text('seed');
  return text === undefined ? Math.floor(Math.random() * 2 ** 31) : wholeNumber('seed', text, 0, 2 ** 31 - 1);
}

/** The arguments of each run of a series: those given, with seeds in a row. The last value of a flag counts. */
export function argumentsOfRuns(argv: readonly string[], seed: number, runs: number): string[][] {
  const end = argv.includes('--') ? argv.indexOf('--') : argv.length;
  return Array.from({ length: runs }, (_, run) => argv.toSpliced(end, 0, '--seed', String((seed + run) % 2 ** 31)));
}

/** Parses `1,2,4`, `1-4` or `1..16` into ascending, unique numbers. */
export function numberList(flag: string, text: string, least: number, most: number): number[] {
  rejectThousandsComma(`--${flag}`, text);
  const parse = (one: string): number => wholeNumber(flag, one, least, most);
  const numbers = partsOf(text).flatMap((part) => expandRange(`--${flag}`, part, parse));
  return [...new Set(numbers)].sort((a, b) => a - b);
}

/** Parses comma-separated names; each must be one of `names`. */
export function nameList(flag: string, text: string, names: readonly string[]): string[] {
  return [...new Set(partsOf(text).map((name) => knownName(`name for --${flag}`, name, names)))];
}

/** The one of `names` that was typed, in any case. @throws UsageError with the nearest one. */
export function knownName(what: string, typed: string, names: readonly string[]): string {
  const name = inAnyCase(typed, names);
  if (!names.includes(name)) throw new UsageError(unknown(`${what}, found '${typed}'`, typed, names));
  return name;
}

/** A list without spaces, and with names spelled as in `names`: what is stored must not depend on how it was typed. */
export function inUsualSpelling(text: string, names: readonly string[]): string {
  return partsOf(text)
    .map((part) => inAnyCase(part, names))
    .join(',');
}

/** The one of `names` that differs from the typed text in case or parentheses at most; without one, the text. */
function inAnyCase(typed: string, names: readonly string[]): string {
  const isTyped = (name: string): boolean => name.toLowerCase() === typed.toLowerCase();
  return names.find(isTyped) ?? names.find((name) => isTyped(withoutParentheses(name))) ?? typed;
}

/** A name that a shell takes unquoted: `mutex` for `mutex()`, `ring-spsc-adaptive` for `ring(spsc-adaptive)`. */
function withoutParentheses(name: string): string {
  return name.replace('()', '').replace(/\((.+)\)/, '-$1');
}

/** The absolute paths of `--also`: a path may itself contain commas. */
export function pathList(text: string | undefined): string[] {
  if (text === undefined) return [];
  const whole = fromCaller(text);
  return existsSync(whole) ? [whole] : partsOf(text).map(fromCaller);
}

function partsOf(text: string): string[] {
  return text.split(',').map((part) => part.trim());
}
