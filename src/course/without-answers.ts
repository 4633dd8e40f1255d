/** A `details` tag. Code and comments match too, so that a tag inside them is skipped. */
const CODE_OR_TAG =
  /^ *(?<fence>```+|~~~+)[\s\S]*?^ *\k<fence>|`[^`\n]*`|<!--[\s\S]*?-->|<(?<slash>\/?)details\b[^>]*>/gim;

/** Removes a handout's answers, which are its `details` elements. One that is not closed runs to the end. */
export function withoutAnswers(markdown: string): string {
  const kept: string[] = [];
  let keptFrom = 0;
  let depth = 0;
  for (const { 0: tag, index, groups } of markdown.matchAll(CODE_OR_TAG)) {
    if (groups?.slash === '') {
      if (depth === 0) kept.push(markdown.slice(keptFrom, index));
      depth++;
    } else if (groups?.slash === '/' && depth > 0) {
      depth--;
      keptFrom = index + tag.length;
    }
  }
  if (depth === 0) kept.push(markdown.slice(keptFrom));
  const parts = kept.map((part) => part.replace(/^\s*\n/, '').trimEnd());
  return `${parts.filter((part) => part !== '').join('\n\n')}\n`;
}
