import { existsSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { wrapWidth } from '../../io/text-width.ts';
import { nearestName } from '../../machine/nearest-name.ts';
import { fromCaller } from './caller-folder.ts';
import { UsageError } from './failure.ts';

/** The flags of a command: boolean, with a text value, or with a list, which may be given in several parts. */
export type Flags = Readonly<Record<string, { readonly type: 'boolean' | 'string' | 'list'; readonly what: string }>>;

export interface Arguments {
  readonly words: readonly string[];
  has(flag: string): boolean;
  /** The parts of a list are joined by commas. */
  text(flag: string): string | undefined;
}

/** For a command without flags of its own. */
export const HELP_ONLY = { help: { type: 'boolean', what: 'show this help' } } as const satisfies Flags;

/**
 * A list takes the values of all its flags, any other flag the last one.
 *
 * @throws UsageError for an unknown flag (suggests the nearest known one) and for a missing value.
 */
export function readArguments(argv: readonly string[], flags: Flags): Arguments {
  const options = Object.fromEntries(
    Object.entries(flags).map(([name, { type }]) => [name, { type: type === 'boolean' ? type : 'string' }] as const),
  );
  const texts = new Map<string, string>();
  const { values, positionals, tokens } = parseArgs({
    args: [...argv],
    options,
    allowPositionals: true,
    strict: false,
    tokens: true,
  });
  for (const token of tokens) {
    if (token.kind !== 'option') continue;
    const flag = Object.hasOwn(flags, token.name) ? flags[token.name] : undefined;
    if (!flag && flags === HELP_ONLY)
      throw new UsageError(`Expected no flag, found '${token.rawName}': this command has none.`);
    if (!flag) throw new UsageError(unknown(`flag, found '${token.rawName}'`, token.name, Object.keys(flags), '--'));
    const isNextFlag = token.inlineValue === false && token.value.startsWith('--');
    if (flag.type !== 'boolean' && (!token.value || isNextFlag))
      throw new UsageError(`Expected a value after --${token.name}, found none: write --${token.name} VALUE.`);
    if (flag.type === 'boolean' && token.value !== undefined)
      throw new UsageError(
        `Expected no value after --${token.name}, found '${token.value}': write just --${token.name}.`,
      );
    if (token.value === undefined) continue;
    if (flag.type === 'list' && token.value.trimEnd().endsWith(','))
      throw new UsageError(
        `Expected a name or number after the last comma of --${token.name}, found none: put a list with spaces in quotes.`,
      );
    const earlier = flag.type === 'list' ? texts.get(token.name) : undefined;
    texts.set(token.name, earlier === undefined ? token.value : `${earlier},${token.value}`);
  }
  return {
    words: positionals,
    has: (flag) => values[flag] === true,
    text: (flag) => texts.get(flag),
  };
}

/** "Expected a known WHAT: did you mean X?", or the whole list if no name is close. */
export function unknown(what: string, typed: string, names: readonly string[], prefix = ''): string {
  const near = nearestName(typed, names);
  const hint = near ? `did you mean ${prefix}${near}?` : `use one of ${names.map((name) => prefix + name).join(', ')}.`;
  return `Expected a known ${what}: ${hint}`;
}

/**
 * The text of `--help`: how to call the command, its flags, then notes, one paragraph each.
 * @param columns the terminal's width, at least 40: a narrower one has no room beside the flags.
 */
export function usage(
  call: string,
  flags: Flags,
  notes: readonly string[] = [],
  columns = Math.max(40, (process.stdout.isTTY && process.stdout.columns) || 80),
): string {
  const width = Math.max(...Object.keys(flags).map((flag) => flag.length));
  const indent = ' '.repeat(width + 6);
  const lines = Object.entries(flags).flatMap(([flag, { what }]) => {
    const [first, ...rest] = wrapWidth(what, columns - indent.length);
    return [`  --${flag.padEnd(width)}  ${first}`, ...rest.map((line) => indent + line)];
  });
  const paragraphs = notes.flatMap((note) => ['', ...wrapWidth(note, columns)]);
  return `${[...wrapWidth(call, columns), '', ...lines, ...paragraphs].join('\n')}\n`;
}

/** A whole number in decimal digits: rejects `1e3`, `0x10`, `1.5` and `-1`. */
export function wholeNumber(flag: string, text: string, least: number, most: number): number {
  const value = /^\d{1,10}$/.test(text) ? Number(text) : Number.NaN;
  if (value >= least && value <= most) return value;
  throw new UsageError(`Expected --${flag} to be a whole number from ${least} to ${most}, found '${text}'.`);
}

/** The value of `--seed`, or a random one. */
export function seedOf(args: Arguments): number {
  const text = args.text('seed');
  return text === undefined ? Math.floor(Math.random() * 2 ** 31) : wholeNumber('seed', text, 0, 2 ** 31 - 1);
}

/** The arguments of each run of a series: those given, with seeds in a row. The last value of a flag counts. */
export function argumentsOfRuns(argv: readonly string[], seed: number, runs: number): string[][] {
  return Array.from({ length: runs }, (_, run) => [...argv, '--seed', String((seed + run) % 2 ** 31)]);
}

/** Parses `1,2,4` or `1-4` into ascending, unique numbers. */
export function numberList(flag: string, text: string, least: number, most: number): number[] {
  const numbers = partsOf(text).flatMap((part) => {
    const range = /^(\d{1,10})-(\d{1,10})$/.exec(part);
    if (!range) return [wholeNumber(flag, part, least, most)];
    const from = wholeNumber(flag, range[1], least, most);
    const to = wholeNumber(flag, range[2], least, most);
    if (from > to) throw new UsageError(`Expected --${flag} ranges to ascend, found '${part}': write ${to}-${from}.`);
    return Array.from({ length: to - from + 1 }, (_, i) => from + i);
  });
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

/** The one of `names` that differs from the typed text in case at most; without one, the text. */
function inAnyCase(typed: string, names: readonly string[]): string {
  return names.find((name) => name.toLowerCase() === typed.toLowerCase()) ?? typed;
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
