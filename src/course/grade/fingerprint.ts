/**
 * What a program has in common with its copies: the runs of a fixed number of tokens, without names, types, comments and
 * layout. The idea is from Schleimer, Wilkerson and Aiken, Winnowing: local algorithms for document fingerprinting, 2003.
 */
import { tokenizer, tokTypes } from 'acorn';
import { KernelSyntaxError } from '../../kernel/dialect/source.ts';
import { compiled } from '../to-javascript.ts';

const RUN_TOKENS = 12;
/** Formatters add and remove these. */
const LAYOUT = new Set([tokTypes.semi, tokTypes.comma, tokTypes.braceL, tokTypes.braceR]);
/** A copy cannot rename these. */
const BUILT_IN = new Set(
  [Atomics, Math, Object, Array.prototype, Map.prototype, Set.prototype].flatMap(Object.getOwnPropertyNames),
);

/** Empty for a file with a syntax error. */
export function fingerprintOf(text: string): Set<string> {
  const tokens = tokensOf(text);
  return new Set(tokens.slice(RUN_TOKENS - 1).map((_, at) => tokens.slice(at, at + RUN_TOKENS).join(' ')));
}

function tokensOf(text: string): string[] {
  try {
    // After one file that is nested too deeply, Node's own type stripper would reject those of all other students.
    const stripped = compiled(text);
    const tokens = [...tokenizer(stripped, { ecmaVersion: 'latest', sourceType: 'module' })];
    return tokens.flatMap(({ type, start, end }, at) => {
      const word = stripped.slice(start, end);
      if (LAYOUT.has(type)) return [];
      if (word === 'const' || word === 'let' || word === 'var') return 'let';
      if (type === tokTypes.string || type === tokTypes.template) return 'string';
      if (type !== tokTypes.name) return word;
      return tokens[at - 1]?.type === tokTypes.dot && BUILT_IN.has(word) ? word : 'name';
    });
  } catch (error) {
    if (error instanceof KernelSyntaxError || error instanceof SyntaxError) return [];
    throw error;
  }
}
