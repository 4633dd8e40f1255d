/** Names the cache lines of an algorithm after the words of its layout. */
import { LINE_WORDS } from '../atomics/layout.ts';
import type { SubjectSpec } from '../contract.ts';

/**
 * Lines without a named word, such as most of an array, share one name with the last named line before them.
 *
 * @returns the name of a line, numbered from the algorithm's first word.
 */
export function lineNamer(
  layout: SubjectSpec['layout'],
  lineWords: number,
  sizeWords: number,
): (line: number) => string {
  const named = Map.groupBy(Object.keys(layout), (name) => Math.floor(layout[name] / lineWords));
  const firsts = [...named.keys()].sort((a, b) => a - b);
  const names = firsts.map((first, i) => {
    const spanWords = (i + 1 < firsts.length ? firsts[i + 1] * lineWords : sizeWords) - first * lineWords;
    // Up to LINE_WORDS are the word's padding.
    return `${named.get(first)?.join(', ')}${spanWords > Math.max(LINE_WORDS, lineWords) ? ' onwards' : ''}`;
  });
  return (line) => names[firsts.findLastIndex((first) => first <= line)] ?? 'other words';
}
