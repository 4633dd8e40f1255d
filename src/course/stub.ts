/** A stub is a solution with holes (holes.ts). In place of code that is omitted, it has the marker's text as a comment. */
import { existsSync, realpathSync } from 'node:fs';
import { dirname, isAbsolute, join, relative, resolve, sep } from 'node:path';
import { IS_BUILT, PROJECT, pathWithin } from '../io/paths.mjs';
import { TODO } from './hole-marker.ts';
import { type Hole, splitAtHoles } from './holes.ts';

export interface Solution {
  readonly path: string;
  readonly text: string;
}

/**
 * The learner's file, for the folder `to` or (`null`) for a project that installs the package: each hole throws.
 *
 * @throws MarkerError
 */
export function stubOf(id: string, solution: Solution, to: string | null): string {
  return filled(solution, to, (hole) => openHole(id, hole));
}

/** Returns a solution.ts whose holes are open. It keeps its markers, so it gives the same stub. @throws MarkerError */
export function withOpenHoles(id: string, solution: Solution): string {
  return filled(solution, null, (hole) => {
    const { marker, indent, what } = hole;
    return `${indent}// #${marker} ${what}\n${openHole(id, hole)}${indent}// #end\n`;
  });
}

function openHole(id: string, { marker, indent, what }: Hole): string {
  if (marker === 'omit') return `${indent}// ${what}\n`;
  return `${indent}throw new Error('${TODO}${id}: ${what.replaceAll(/['\\]/g, '\\$&')}');\n`;
}

/** The same with everything written. @throws MarkerError */
export function solvedStub(solution: Solution, to: string | null): string {
  return filled(solution, to, ({ code }) => code);
}

function filled({ path, text }: Solution, to: string | null, fill: (hole: Hole) => string): string {
  return splitAtHoles(path, text)
    .map((part) => (typeof part === 'string' ? part : fill(part)))
    .join('')
    .replace(
      / from (['"])(\.[^'"]+)\1/g,
      (_, _quote, imported: string) => ` from '${specifierOf(resolve(dirname(path), imported), to)}'`,
    );
}

/** How a file in the folder `from` imports a source: the package by its name, as its folder changes with each update. */
export function specifierOf(source: string, from: string | null): string {
  const path = IS_BUILT || from === null ? null : relativeImport(from, source);
  return path ?? `crosscore/${relative(join(PROJECT, 'src'), source).replaceAll(sep, '/').replace(/\.ts$/, '')}`;
}

/** Returns `null` if no relative path is safe: behind a link, across drives, or with a character that changes a specifier. */
function relativeImport(from: string, source: string): string | null {
  // Behind a link, `..` leads Node.js and the kernel compilers to different folders.
  const isLinked = existsSync(from) && realpathSync(from) !== resolve(from);
  // A linked workspace keeps `../src`, which `ownSource` finds in any checkout.
  if (isLinked && pathWithin(PROJECT, from) === null) return null;
  const path = relative(from, source).replaceAll(sep, '/');
  if (isAbsolute(path) || /['#?%\\]/.test(path)) return null;
  return path.startsWith('.') ? path : `./${path}`;
}
