/** The parts of `--help`, wrapped to the terminal. Each ends with a newline. */
import { Help, type Command as Parser } from 'commander';
import { table } from '../../io/table.ts';
import { wrapWidth } from '../../io/text-width.ts';

/** Beside less than this, descriptions go below their terms. */
const MIN_DESCRIPTION_WIDTH = 30;

/** At least 40, like `Output.columns`. */
function columns(): number {
  return Math.max(40, (process.stdout.isTTY && process.stdout.columns) || 80);
}

function indented(text: string, spaces: number): string {
  return wrapWidth(' '.repeat(spaces) + text, columns()).join('\n');
}

/** The usage line, the description, and the lists of flags and commands. */
export function helpOf(parser: Parser, usage: string): string {
  return parser
    .configureHelp({
      helpWidth: columns(),
      minWidthToWrap: MIN_DESCRIPTION_WIDTH,
      commandUsage: () => wrapWidth(`Usage: ${usage}`, columns()).join('\n').slice('Usage: '.length),
      formatItem(this: Help, term, termWidth, description, helper) {
        return columns() - termWidth - 4 < MIN_DESCRIPTION_WIDTH
          ? `  ${term}\n${indented(description, 6)}`
          : Help.prototype.formatItem.call(this, term, termWidth, description, helper);
      },
    })
    .helpInformation();
}

/** @param rows - each has a term and its description. */
export function termsText(heading: string, rows: readonly (readonly string[])[]): string {
  const lines = table(rows, { columns: columns(), indent: 2, wrapLast: true });
  return `${noteText(heading)}${lines.join('\n')}\n`;
}

/** Examples are not wrapped, so that they can be copied. */
export function examplesText(examples: readonly string[]): string {
  return `Examples:\n${examples.map((example) => `  ${example}\n`).join('')}`;
}

export function noteText(note: string): string {
  return `${indented(note, 0)}\n`;
}
