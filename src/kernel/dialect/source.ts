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
    const { code, message, stack = '' } = error as NodeJS.ErrnoException;
    // This is how Node.js reports that its parser has overflowed its stack.
    if (code === 'ERR_INTERNAL_ASSERTION') throw new KernelSyntaxError('it is nested too deeply for Node.js', 1, 1);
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

export function insertion(offset: number, code: string): Edit {
  return { start: offset, end: offset, code };
}

/** Returns what must remain of a range so that the later lines keep their numbers. */
export function lineBreaksIn({ text }: KernelSource, { start, end }: Range): string {
  return text.slice(start, end).replaceAll(/[^\r\n]/g, '');
}

const LINE_DIRECTIVE = '/*#line ';

/** Returns a comment that gives moved code the line number of `offset`, like `#line` in C. */
export function lineDirective(source: KernelSource, offset: number): string {
  return `${LINE_DIRECTIVE}${positionAt(source, offset).line}*/`;
}

/** Returns the line in the author's file, from 1, and the column, from 0. */
export function positionAt({ stripped }: KernelSource, offset: number): { line: number; column: number } {
  const directive = stripped.lastIndexOf(LINE_DIRECTIVE, offset);
  if (directive < 0) return getLineInfo(stripped, offset);
  const { line, column } = getLineInfo(stripped.slice(directive), offset - directive);
  return { line: Number.parseInt(stripped.slice(directive + LINE_DIRECTIVE.length), 10) + line - 1, column };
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
