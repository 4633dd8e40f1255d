/**
 * A stub is a solution with holes. Between `// #hole WHAT` and `// #end` lies what the learner writes. `// #omit WHAT` marks
 * code that a learner may do without, such as constants and helper functions: the stub has WHAT as a comment there.
 */
import { dirname, isAbsolute, join, relative, resolve, sep } from 'node:path';
import { IS_BUILT, PROJECT } from '../io/paths.mjs';
import { TODO } from './hole-marker.ts';

export interface Solution {
  readonly path: string;
  readonly text: string;
}

const HOLE = /^( *)\/\/ #(hole|omit) (.+)\n([\s\S]*?)^ *\/\/ #end\n/gm;

/** The learner's file, for the folder `to` or (`null`) for a project that installs the package: each hole throws. */
export function stubOf(id: string, solution: Solution, to: string | null): string {
  return filled(solution, to, (indent, what, _code, isOmitted) =>
    isOmitted ? `${indent}// ${what}\n` : `${indent}throw new Error('${TODO}${id}: ${what.replaceAll("'", "\\'")}');\n`,
  );
}

/** The same with everything written. */
export function solvedStub(solution: Solution, to: string | null): string {
  return filled(solution, to, (_indent, _what, code) => code);
}

function filled(
  { path, text }: Solution,
  to: string | null,
  fill: (indent: string, what: string, code: string, isOmitted: boolean) => string,
): string {
  const lines = text.replaceAll('\r\n', '\n'); // as git writes them on Windows
  return lines
    .replace(HOLE, (_, indent: string, marker: string, what: string, code: string) =>
      fill(indent, what, code, marker === 'omit'),
    )
    .replace(
      / from '(\.[^']+)'/g,
      (_, imported: string) => ` from '${specifierOf(resolve(dirname(path), imported), to)}'`,
    );
}

/** How a file in the folder `from` imports a source: the package by its name, as its folder changes with each update. */
function specifierOf(source: string, from: string | null): string {
  const isByName = IS_BUILT || from === null || isAbsolute(relative(from, source)); // no path leads to another drive
  const path = relative(isByName ? join(PROJECT, 'src') : from, source).replaceAll(sep, '/');
  if (isByName) return `crosscore/${path.replace(/\.ts$/, '')}`;
  return path.startsWith('.') ? path : `./${path}`;
}
