import { stripTypeScriptTypes } from 'node:module';
import { getLineInfo, type Program, parse } from 'acorn';
import { lruCache } from '../../io/lru-cache.ts';

/** A parsed kernel file. Type stripping keeps every position, so an offset is valid in all three texts. */
export interface KernelSource {
  readonly path: string;
  readonly text: string;
  /** Types replaced by spaces. */
  readonly stripped: string;
  /** Comments replaced by spaces, types kept, for the annotation rules. */
  readonly uncommented: string;
  readonly program: Program;
}

/** A file that does not parse. Lines and columns count from 1. */
export class KernelSyntaxError extends SyntaxError {
  readonly line: number;
  readonly column: number;

  constructor(message: string, line: number, column: number) {
    super(message);
    this.line = line;
    this.column = column;
  }
}

/** A file is parsed for every file and every mutant that imports it. */
const parsed = lruCache<KernelSource>(100);

/** @throws KernelSyntaxError if the file is not erasable TypeScript. */
export function parseKernel(path: string, text: string): KernelSource {
  // The type stripper drops a byte-order mark, which would shift all positions.
  return parsed(`${path}\0${text}`, () => parseAnew(path, text.replace(/^\ufeff/, ' ')));
}

function parseAnew(path: string, text: string): KernelSource {
  const stripped = stripTypes(text);
  const comments: Range[] = [];
  try {
    const program = parse(stripped, {
      ecmaVersion: 'latest',
      sourceType: 'module',
      onComment: (_isBlock, _content, start, end) => {
        comments.push({ start, end });
      },
    });
    return { path, text, stripped, uncommented: blank(text, comments), program };
  } catch (error) {
    const { message, pos = 0 } = error as SyntaxError & { pos?: number };
    const { line, column } = getLineInfo(stripped, pos);
    throw new KernelSyntaxError(message.replace(/ \(\d+:\d+\)$/, ''), line, column + 1);
  }
}

function stripTypes(text: string): string {
  try {
    return stripTypeScriptTypes(text, { mode: 'strip' });
  } catch (error) {
    const { message, stack = '' } = error as Error;
    throw new KernelSyntaxError(message, Number(/^:(\d+)\n/.exec(stack)?.[1] ?? 1), 1); // the stack begins with the line
  }
}

export interface Range {
  readonly start: number;
  readonly end: number;
}

export interface Edit extends Range {
  readonly code: string;
}

/** Replaces ranges that do not overlap. */
export function edited(text: string, edits: readonly Edit[]): string {
  return edits
    .toSorted((a, b) => b.start - a.start)
    .reduce((rest, { start, end, code }) => rest.slice(0, start) + code + rest.slice(end), text);
}

/** Replaces ascending ranges by spaces but keeps line breaks, so that all positions stay valid. */
export function blank(text: string, ranges: readonly Range[]): string {
  let blanked = '';
  let at = 0;
  for (const { start, end } of ranges) {
    blanked += text.slice(at, start) + text.slice(start, end).replace(/[^\r\n]/g, ' ');
    at = end;
  }
  return blanked + text.slice(at);
}

const TYPE_IMPORT = /\bimport\s+type\s[^;'"]*(['"])[^'"\n]*\1\s*;?/g;

/** Ranges of the `import type …` statements: those that stripping has removed completely. */
export function typeImports(source: KernelSource): Range[] {
  return [...source.text.matchAll(TYPE_IMPORT)]
    .map((match) => ({ start: match.index, end: match.index + match[0].length }))
    .filter(({ start, end }) => source.stripped.slice(start, end).trim() === '');
}
