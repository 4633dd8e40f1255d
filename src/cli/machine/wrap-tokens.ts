import { fitWidth, textWidth } from '../../io/text-width.ts';

/** After a space or a comma, but not within brackets or a step such as `0,4…28`. */
const BREAK = /(?<= |,(?!\d+…))(?![^([]*[)\]])/;

/** Wraps text, keeping parts of CPU lists intact. The first line starts with `lead`, the others with `next`. */
export function wrapTokens(text: string, lead: string, next: string, columns: number): string[] {
  const lines: string[] = [];
  let line = lead;
  let empty = true;
  for (const token of text.split(BREAK)) {
    if (!empty && textWidth(line) + textWidth(token.trimEnd()) > columns) {
      lines.push(line.trimEnd());
      line = next;
    }
    line += token;
    empty = false;
  }
  return [...lines, line.trimEnd()].map((one) => fitWidth(one, columns));
}
