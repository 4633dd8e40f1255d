/** Tells the files that the grader of a teacher's own exercise needs from the others in its folder. */
import { globSync, readFileSync, statSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { type AnyNode, parse } from 'acorn';
import { transformSync } from 'esbuild';
import { pathWithin } from '../io/paths.mjs';
import { nodesOf } from '../kernel/dialect/nodes.ts';
import { ContractError } from '../kernel/registry.ts';
import type { FoundExercise } from './find.ts';
import { keyOf, withoutMistakes } from './without-mistakes.ts';

const MODULE = /\.m?[jt]s$/;

/** Returns exercise.ts as students get it: without its mistakes, what only they use, and the teacher's comments. */
export function studentDeclaration({ folder }: FoundExercise): string {
  // The first pass drops unused constants, and the second the imports that only they used.
  return withoutUnusedCode(withoutUnusedCode(withoutMistakes(join(folder, 'exercise.ts'))));
}

/**
 * Returns exercise.ts, the puzzles, and each file whose path one of these has in a string: an import, a driver or data.
 * The solution is not among them, and its imports are crosscore's.
 */
export function graderFiles(found: FoundExercise): string[] {
  const { exercise, folder, solution } = found;
  const declaration = join(folder, 'exercise.ts');
  const files = new Set([declaration, ...(exercise.puzzles ?? []).map(({ path }) => path)]);
  for (const file of files) {
    if (!MODULE.test(file)) continue;
    const code = file === declaration ? studentDeclaration(found) : withoutTypes(readFileSync(file, 'utf8'));
    // A teacher's exercises may share modules.
    for (const { node, ancestors } of nodesOf(parse(code, { ecmaVersion: 'latest', sourceType: 'module' }))) {
      // The grader does not load what the exercise lists for students, so the strings in those files name nothing.
      if (file === declaration && isListing(node, ancestors, exercise.files)) continue;
      for (const path of filesNamedBy(node, dirname(file)))
        if (path !== solution && pathWithin(dirname(folder), path) !== null) files.add(path);
    }
  }
  return [...files];
}

function isListing(node: AnyNode, ancestors: readonly AnyNode[], files: readonly unknown[] = []): boolean {
  return node.type === 'Literal' && files.includes(node.value) && ancestors.some((outer) => keyOf(outer) === 'files');
}

/**
 * Returns the paths of the exercise's `files`.
 *
 * @throws ContractError if one of them is no file in its folder.
 */
export function listedFiles({ exercise, folder }: FoundExercise): string[] {
  return (exercise.files ?? []).map((name) => {
    const path = resolve(folder, name);
    if (pathWithin(folder, path) !== null && isFile(path)) return path;
    throw new ContractError(`Exercise ${exercise.id} lists '${name}' in \`files\`, but ${folder} has no such file.`);
  });
}

function filesNamedBy(node: AnyNode, folder: string): string[] {
  if (node.type === 'Literal' && typeof node.value === 'string') return [resolve(folder, node.value)].filter(isFile);
  if (node.type !== 'TemplateLiteral') return [];
  const parts = node.quasis.map(({ value }) => value.raw);
  // A path that is computed must have a fixed start and extension, as in `cases/${size}.json`, or it could be any file.
  const pattern = parts.join('*');
  if (!/^(?:\.\/)?\w[\w./*-]*\.\w+$/.test(pattern)) return [];
  return globSync(pattern, { cwd: folder })
    .map((path) => join(folder, path))
    .filter(isFile);
}

export function isFile(path: string): boolean {
  try {
    return statSync(path).isFile();
  } catch {
    return false; // most strings are no paths, and some are too long for one
  }
}

/** Keeps `import { type X }`, for which Node.js loads the module. */
function withoutTypes(text: string): string {
  return transformSync(text, { loader: 'ts', tsconfigRaw: { compilerOptions: { verbatimModuleSyntax: true } } }).code;
}

function withoutUnusedCode(text: string): string {
  return transformSync(text, { loader: 'ts', treeShaking: true, legalComments: 'none', charset: 'utf8' }).code;
}
