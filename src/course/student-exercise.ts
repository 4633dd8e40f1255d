/** What a template repository has of a teacher's own exercise. */
import { readFileSync } from 'node:fs';
import { dirname, join, relative, resolve, sep } from 'node:path';
import { unescape as decodePercents } from 'node:querystring';
import { build, type Plugin } from 'esbuild';
import { marked } from 'marked';
import { pathWithin } from '../io/paths.mjs';
import { ContractError } from '../kernel/registry.ts';
import type { FoundExercise } from './find.ts';
import { graderFiles, isFile, listedFiles, studentDeclaration } from './grader-files.ts';
import { type Files, folderFiles, imageType } from './handed-out.ts';
import { studentHandout, studentMarkdown } from './starter.ts';
import { rejectUseOfSolutions, withheldSolution } from './withhold.ts';

const HTML_IMAGE = /<img\s(?:[^>]*?\s)?src\s*=\s*(?:"([^"]*)"|'([^']*)'|([^\s>]+))/gi;

export interface StudentExercise {
  /** The grader's files, the listed files and the handout's images. */
  readonly files: Files;
  /** The other files of its folder, by their paths below it. */
  readonly leftOut: readonly string[];
}

/** @throws ContractError if the solution is to be withheld, but the grader needs it. */
export async function studentExercise(found: FoundExercise, hasSolution: boolean): Promise<StudentExercise> {
  const { folder, solution, handout } = found;
  const changed = new Map([
    [join(folder, 'exercise.ts'), studentDeclaration(found)],
    ...(hasSolution ? [] : withheldSolution(found)),
  ]);
  if (!hasSolution) rejectUseOfSolutions([found], await bundled(join(folder, 'exercise.ts'), changed));
  const [ofGrader, listed] = [graderFiles(found), listedFiles(found)];
  for (const path of listed)
    if (path.endsWith('.md') && !ofGrader.includes(path)) changed.set(path, studentMarkdown(path));
  const paths = new Set([...ofGrader, ...listed, ...imagesOf(found), solution, ...changed.keys()]);
  paths.delete(handout); // the template has it without its answers
  const files: Files = new Map();
  for (const path of paths) {
    const inside = relative(dirname(folder), path).replaceAll(sep, '/');
    files.set(`exercises/${inside}`, changed.get(path) ?? readFileSync(path));
  }
  const leftOut = folderFiles(folder).filter((file) => ![...paths, handout].includes(join(folder, file)));
  return { files, leftOut };
}

/** Returns the images in the exercise's folder that its handout shows outside the answers. */
function imagesOf(found: FoundExercise): string[] {
  const addresses: string[] = [];
  marked.walkTokens(marked.lexer(studentHandout(found)), (token) => {
    if (token.type === 'image') addresses.push(token.href);
    if (token.type !== 'html') return;
    for (const [, double, single, bare] of token.raw.matchAll(HTML_IMAGE)) addresses.push(double ?? single ?? bare);
  });
  const paths = addresses.map((address) => resolve(found.folder, decodePercents(address.split('#')[0])));
  return paths.filter((path) => pathWithin(found.folder, path) !== null && imageType(path) && isFile(path));
}

/** Returns the teacher's part of the grader, without the code that it never uses. */
async function bundled(entry: string, changed: ReadonlyMap<string, string>): Promise<string> {
  const plugin: Plugin = {
    name: 'changed',
    setup(build) {
      build.onLoad({ filter: /\.ts$/ }, ({ path }) => {
        const contents = changed.get(path);
        return contents === undefined ? undefined : { contents, loader: 'ts' };
      });
    },
  };
  const { outputFiles } = await build({
    entryPoints: [entry],
    bundle: true,
    format: 'esm',
    packages: 'external',
    preserveSymlinks: true,
    plugins: [plugin],
    logLevel: 'silent',
    write: false,
  }).catch((cause: Error) => {
    throw new ContractError(`${entry} cannot be loaded without its solution. ${cause.message}`, { cause });
  });
  return outputFiles[0].text;
}
