/** A `details` tag. Fenced and inline code match too, so that a tag in code is skipped. */
const CODE_OR_TAG = /^ *(?<fence>```+|~~~+)[\s\S]*?^ *\k<fence>|`[^`\n]*`|<(?<slash>\/?)details\b[^>]*>/gim;
const COMMENT = /<!--[\s\S]*?-->/g;

/** Removes a handout's answers, which are its `details` elements. One that is not closed runs to the end. */
export function withoutAnswers(handout: string): string {
  // An answer that is commented out is still an answer.
  const markdown = handout.replaceAll(COMMENT, (comment) => (/<details\b/i.test(comment) ? '' : comment));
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
