/** Loads the file that is judged. */
import { isUtf8 } from 'node:buffer';
import { readFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { getLineInfo } from 'acorn';
import { decodeText, readUserFile, UnreadableFile } from '../io/user-file.ts';
import { type KernelSource, KernelSyntaxError, parseKernel } from '../kernel/dialect/source.ts';
import { checkDialect } from '../kernel/dialect.ts';
import { useSources } from '../kernel/loader/hooks.mjs';
import type { Submission } from './exercise.ts';
import { FaultyFile } from './fault-in.ts';
import type { FoundExercise } from './find.ts';
import { foreignIn } from './foreign.ts';
import { guardLoops } from './guard-loops.ts';
import { OPEN_HOLE } from './stub.ts';

/** @throws FaultyFile if it breaks a rule, or any error that it throws itself. */
export async function load({ exercise, solution }: FoundExercise, path: string): Promise<Submission> {
  const url = pathToFileURL(path).href;
  if (exercise.writes === 'subject') refuseOutsideDialect(path);
  const source = ownSource(path, solution);
  refuseSolution(source, solution);
  useSources([[url, guardLoops(source.stripped, source.program)]]);
  const { default: program } = (await import(url)) as { default?: unknown };
  if (program === undefined)
    throw new FaultyFile(
      path,
      null,
      'expected `export default { … }`, found none: see the end of the file that --start copies.',
    );
  return { path, program };
}

function ownSource(path: string, solution: string): KernelSource {
  const source = parsed(path, textOf(path));
  const allowed = new Set([solution, ...foreignIn(parsed(solution, textOf(solution))).map(({ what }) => what)]);
  const foreign = foreignIn(source).find(({ what }) => !allowed.has(what));
  if (foreign) throw new FaultyFile(path, foreign.line, foreign.sentence);
  return source;
}

function refuseSolution({ path, stripped, program }: KernelSource, solution: string): void {
  for (const node of program.body)
    if ('source' in node && node.source && resolve(dirname(path), String(node.source.value)) === solution)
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
    throw new FaultyFile(path, null, 'expected UTF-8 text, found UTF-16: save it as UTF-8.');
  const lines = text.split('\n');
  const first = checkDialect(path, text).find(({ line }) => lines[line - 1].search(OPEN_HOLE) < 0);
  if (first) throw new FaultyFile(path, first.line, first.message);
}

function textOf(path: string): string {
  try {
    return decodeText(readUserFile(path));
  } catch (error) {
    if (!(error instanceof UnreadableFile)) throw error;
    throw new FaultyFile(path, null, `expected a text, found ${error.message}: ${error.fix ?? 'correct it'}.`);
  }
}

function parsed(path: string, text: string): KernelSource {
  try {
    return parseKernel(path, text);
  } catch (error) {
    if (!(error instanceof KernelSyntaxError)) throw error;
    throw new FaultyFile(path, error.line, `this is not TypeScript: ${error.message}.`);
  }
}
