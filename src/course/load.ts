/** Loads the file that is graded, with the learner's own modules. */

import { isUtf8 } from 'node:buffer';
import { readFileSync, realpathSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { getLineInfo } from 'acorn';
import { MAX_SOURCE_BYTES } from '../io/limits.ts';
import { importedPath, PROJECT } from '../io/paths.mjs';
import { decodeText, readUserFile, UnreadableFile } from '../io/user-file.ts';
import { acceptEverydayCode } from '../kernel/dialect/everyday.ts';
import { edited, type KernelSource, KernelSyntaxError, parseKernel } from '../kernel/dialect/source.ts';
import { checkKernel } from '../kernel/dialect.ts';
import { useSources } from '../kernel/loader/hooks.mjs';
import type { Submission } from './exercise.ts';
import { FaultyFile, setOwnModules } from './fault-in.ts';
import type { FoundExercise } from './find.ts';
import { foreignIn } from './foreign.ts';
import { guardLoops } from './guard-loops.ts';
import { OPEN_HOLE } from './hole-marker.ts';
import { ownImports } from './own-modules.ts';
import { toJavaScript } from './to-javascript.ts';

/** Any kernel may spin, park and lay out its words, even if the solution does not. */
const PRIMITIVES = ['layout', 'pause', 'wait'].map((name) => join(PROJECT, `src/atomics/${name}.ts`));

/** What a solution uses besides its arguments, which a learner's file may then use too. */
export function usesOf({ solution, withheld }: FoundExercise): string[] {
  if (withheld) return [...withheld.names, ...withheld.sources.map((source) => join(PROJECT, source))];
  return foreignIn(parsed(solution)).map(({ what }) => what);
}

/** Returns the file and the learner's modules that it imports, without running any of them. */
export function learnerModules({ solution }: FoundExercise, path: string): string[] {
  const files = new Set([path]);
  for (const file of files) {
    try {
      for (const imported of ownImports(parsed(file), dirname(solution))) files.add(imported.path);
    } catch (error) {
      if (!(error instanceof FaultyFile)) throw error; // the grader reports a faulty file
    }
  }
  return [...files];
}

/** By URL: the JavaScript to run for the file and for the learner's modules. @throws FaultyFile if one breaks a rule. */
export function sourcesOf(found: FoundExercise, path: string): Map<string, string> {
  const { exercise, solution } = found;
  const isKernel = exercise.writes === 'subject';
  const allowed = new Set([...usesOf(found), ...(isKernel ? PRIMITIVES : [])]);
  const files = new Set([path]);
  const sources = new Map<string, string>();
  for (const file of files) {
    if (isKernel) refuseOutsideDialect(file);
    const source = parsed(file);
    refuseSolution(source, solution);
    const imports = ownImports(source, dirname(solution)).filter(({ path }) => !allowed.has(path));
    const foreign = foreignIn(source).find(
      ({ what }) => !allowed.has(what) && !imports.some((one) => one.what === what),
    );
    if (foreign) throw new FaultyFile(file, foreign.line, foreign.sentence);
    for (const one of imports) files.add(one.path);
    const { stripped, program } = parseKernel(file, edited(source.stripped, imports));
    sources.set(pathToFileURL(realpathSync(file)).href, guardLoops(stripped, program));
  }
  setOwnModules(path, [...files]);
  return sources;
}

/** @throws FaultyFile if it breaks a rule, or any error that it throws itself. */
export async function load(found: FoundExercise, path: string): Promise<Submission> {
  useSources(sourcesOf(found, path));
  const { default: program } = (await import(pathToFileURL(path).href)) as { default?: unknown };
  if (typeof program === 'function' && /^class\b/.test(String(program)))
    throw new FaultyFile(path, null, `the default export is a class: export an instance, \`new ${program.name}()\`.`);
  if (program === undefined)
    throw new FaultyFile(path, null, 'it has no `export default { … }`: see the end of the exercise’s stub.');
  return { path, program: found.exercise.writes === 'subject' ? program : withBoundMethods(program) };
}

/** Graders spread and destructure a program, which would lose a class's methods and their `this`. */
function withBoundMethods(program: unknown): unknown {
  if (typeof program !== 'object' || program === null) return program;
  const bound: Record<string, unknown> = {};
  for (let from = program; from !== null && from !== Object.prototype; from = Object.getPrototypeOf(from))
    for (const name of Object.getOwnPropertyNames(from).filter((one) => one !== 'constructor')) {
      const value: unknown = Reflect.get(program, name);
      const isMethod = typeof value === 'function' && !/^class\b/.test(String(value));
      bound[name] = isMethod ? value.bind(program) : value;
    }
  return bound;
}

function refuseSolution({ path, stripped, program }: KernelSource, solution: string): void {
  for (const node of program.body)
    if ('source' in node && node.source && importedPath(String(node.source.value), path) === solution)
      throw new FaultyFile(
        path,
        getLineInfo(stripped, node.start).line,
        'found an import of the solution: write your own.',
      );
}

/** A hole that is still open throws, which the dialect lacks: the first rung finds it. */
function refuseOutsideDialect(path: string): void {
  const text = textOf(path);
  // The explorer and the compiler read the file themselves.
  if (!isUtf8(readFileSync(path)))
    throw new FaultyFile(path, null, 'expected UTF-8 text, found another encoding: save it as UTF-8.');
  const lines = text.split('\n');
  acceptEverydayCode(path);
  const first = checkKernel(path, text).errors.find(({ line }) => lines[line - 1].search(OPEN_HOLE) < 0);
  if (first) throw new FaultyFile(path, first.line, first.message);
}

function textOf(path: string): string {
  try {
    return decodeText(readUserFile(path, MAX_SOURCE_BYTES), { maxBytes: MAX_SOURCE_BYTES });
  } catch (error) {
    if (!(error instanceof UnreadableFile)) throw error;
    throw new FaultyFile(path, null, `expected a text, found ${error.message}: ${error.fix ?? 'correct it'}.`);
  }
}

function parsed(path: string): KernelSource {
  try {
    return toJavaScript(path, textOf(path));
  } catch (error) {
    if (!(error instanceof KernelSyntaxError)) throw error;
    throw new FaultyFile(path, error.line, `this is not TypeScript: ${error.message.replace(/\.$/, '')}.`);
  }
}
