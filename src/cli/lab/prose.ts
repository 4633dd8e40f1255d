/** Prints the sentences of a lab's screen, wrapped to the terminal. */

import { printable, wrapWidth } from '../../io/text-width.ts';
import type { Output } from '../terminal/output.ts';
import { paint } from '../terminal/output-text.ts';

export function printProse(output: Output, text: string, style?: Parameters<typeof paint>[1]): void {
  if (text === '') return;
  for (const line of wrapProse(text, output.columns)) output.line(style ? paint(output, style, line) : line);
}

/** Prints a sentence that explains the one before it. */
export function printIndented(output: Output, text: string): void {
  for (const line of wrapProse(text, output.columns - 2)) output.line(`  ${line}`);
}

/** A line with its mark; what follows is indented below it. */
export function item(output: Output, mark: string, text: string): void {
  const [first, ...rest] = wrapProse(text, output.columns - 5);
  output.line(`  ${mark}  ${first}`);
  for (const line of rest) output.line(`     ${line}`);
}

/** A number stays on one line with its unit, a confidence interval with its label, and a call with its options. */
function wrapProse(text: string, columns: number): string[] {
  // A sentence may quote an error whose message has several lines.
  const joined = printable(text.replaceAll(/[\t\n\r][\t\n\r ]*/g, ' '))
    .replaceAll(/(?<=\d) (?=%|(?:[nµm]?s|[kMG]|bytes)\b)/g, '\u00a0')
    .replaceAll(/(?<=% CI) |(?<=%) (?=CI)/g, '\u00a0')
    .replaceAll(/(?<=\(\{) | (?=\}\))/g, '\u00a0');
  return wrapWidth(joined, columns).map((line) => line.replaceAll('\u00a0', ' '));
}
