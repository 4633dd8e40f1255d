/** Text for an output: wrapped to its width and coloured if supported. */
import { styleText } from 'node:util';
import { printable, wrapWidth } from '../../io/text-width.ts';
import type { Output } from './output.ts';

/** The part of `Output` that writes text. */
export type TextOutput = Pick<Output, 'line' | 'columns' | 'colour'>;

/** Writes `text`, wrapped, with control characters escaped. */
export function paragraph(output: TextOutput, text: string, format?: Parameters<typeof styleText>[0]): void {
  for (const line of text.split('\n').flatMap((part) => wrapWidth(printable(part), output.columns)))
    output.line(format ? paint(output, format, line) : line);
}

export function paint({ colour }: TextOutput, format: Parameters<typeof styleText>[0], text: string): string {
  return colour ? styleText(format, text, { validateStream: false }) : text;
}
