/** The script of the worker that grades: the graders, and the files and modules that they find by their paths. */
import { globSync, readFileSync, statSync } from 'node:fs';
import { join, sep } from 'node:path';
import type { AnySubject } from '../../../contract.ts';
import { importedPath, ownSource, PROJECT, pathWithin } from '../../../io/paths.mjs';
import { checkDialect } from '../../../kernel/dialect.ts';
import { KINDS } from '../../../kernel/kinds.ts';
import type { FoundExercise } from '../../find.ts';
import { graderFiles } from '../../grader-files.ts';
import { isOfCourse } from '../../handed-out.ts';
import { load } from '../../load.ts';
import { stubOf } from '../../stub.ts';
import { rejectUseOfSolutions, withheldSolution } from '../../withhold.ts';
import { withoutMistakes } from '../../without-mistakes.ts';
import { ROOT } from '../data.ts';
import { BROWSER, type Bundle, bundle, quoted, type Sources } from './bundle.ts';
import { importSpecifiers } from './import-specifiers.ts';

/** What graders read: the model checker's drivers, the simulator's machines, and what any kernel may import. */
const READ = ['src/check/programs/drivers/*.ts', 'src/simulate/machines/*.json', 'src/atomics/*.ts'];
/** What any learner may import. */
const IMPORTED = 'src/atomics/{layout,pause,wait}.ts';
const BUILTINS = ['node:assert', 'node:assert/strict', 'node:util'];
/** A parallel program imports these. It must load, for the stages that start no thread. */
const THREAD_BUILTINS = ['node:events', 'node:os', 'node:worker_threads'];
/** Charts compare with these complete protocols, which would give solutions away. */
const PROTOCOLS = 'src/replication/{protocols,bugs}/*.ts';

/** Which solutions a page has, with the answers of their handouts. */
export interface Solutions {
  /** Those of crosscore's exercises and labs, which are public. */
  readonly ofCourse: boolean;
  readonly ofTeacher: boolean;
}

export function hasSolution(found: FoundExercise, { ofCourse, ofTeacher }: Solutions): boolean {
  return isOfCourse(found) ? ofCourse : ofTeacher;
}

export function sourcesFor(exercises: readonly FoundExercise[], solutions: Solutions): Sources {
  const roots = [...exercises.map(({ folder, name }) => [folder, `/exercises/${name}`]), [PROJECT, ROOT]];
  const virtualPath = (path: string): string | null => {
    // An exercise of the course keeps its place, because it imports crosscore by relative paths.
    const isOwn = ['src', 'labs', 'bench'].some((folder) => pathWithin(join(PROJECT, folder), path) !== null);
    const [from, to] = roots.find(([from]) => (from === PROJECT) === isOwn && pathWithin(from, path) !== null) ?? [];
    return from === undefined ? null : to + path.slice(from.length).replaceAll(sep, '/');
  };
  const changed = new Map<string, string>();
  for (const found of exercises) {
    const declaration = join(found.folder, 'exercise.ts');
    changed.set(declaration, withoutMistakes(declaration));
    if (!hasSolution(found, solutions)) for (const [path, text] of withheldSolution(found)) changed.set(path, text);
  }
  return { virtualPath, changed };
}

/** @throws ContractError if solutions are off, but a grader needs one. */
export async function graderScript(
  exercises: readonly FoundExercise[],
  sources: Sources,
  solutions: Solutions,
): Promise<Bundle> {
  const { virtualPath, changed } = sources;
  const kernels = exercises.flatMap(kernelsOf);
  const imported = exercises.flatMap(({ solution }) => importsOf(solution));
  const kinds = new Set(await Promise.all(exercises.filter(isKernel).map(kindOf)));
  const scenarios = filesIn(PROJECT, ...[...kinds].map((kind) => `${KINDS[kind].scenarios}/*.ts`));
  const plans = filesIn(PROJECT, ...[...kinds].map((kind) => `src/check/programs/${kind}.ts`));

  const read = new Set([...filesIn(PROJECT, ...READ), ...kernels, ...imported, ...scenarios]);
  for (const path of read) if (isInDialect(path)) for (const other of importsOf(path)) read.add(other);
  const own = [...exercises.flatMap(exerciseFiles), ...changed.keys()];
  for (const path of own) if (path.endsWith('.json')) read.add(path);
  for (const { solution } of exercises) read.add(solution);
  const known = [...filesIn(PROJECT, '{src,bench}/**'), ...own].filter((path) => virtualPath(path) !== null);
  const files = Object.fromEntries([
    [`${ROOT}/package.json`, null],
    ...known.map((path) => [
      virtualPath(path),
      read.has(path) ? (changed.get(path) ?? readFileSync(path, 'utf8')) : null,
    ]),
  ]);

  const modules = new Set([
    ...exercises.map(({ folder }) => join(folder, 'exercise.ts')),
    ...exercises.flatMap(({ exercise }) => exercise.puzzles?.map(({ path }) => path) ?? []),
    ...filesIn(PROJECT, IMPORTED, ...(solutions.ofCourse ? [PROTOCOLS] : [])),
    ...imported,
    ...scenarios,
    ...plans,
  ]);
  const loaders = [
    ...[...modules].map((path) => `${JSON.stringify(virtualPath(path))}: () => import(${quoted(path)})`),
    ...[...BUILTINS, ...THREAD_BUILTINS].map((name) => `'${name}': () => import('${name}')`),
  ];
  const entry = `import { start } from ${quoted(BROWSER, 'worker/start.ts')};
start({ files: FILES_OF_THE_PAGE, modules: { ${loaders} }, globals: ${JSON.stringify(nodeGlobals())} });`;
  // Names stay, because messages quote them. An exercise may await at its top level, which only this format allows.
  const { script, inputs } = await bundle(entry, sources, { format: 'esm', minifyWhitespace: true });
  rejectUseOfSolutions(
    exercises.filter((found) => !hasSolution(found, solutions)),
    script,
  );
  return { script: `'use strict';(async (FILES_OF_THE_PAGE) => {${script}})(${JSON.stringify(files)});`, inputs };
}

export function stubFor({ exercise, solution }: FoundExercise): string {
  return stubOf(exercise.id, { path: solution, text: readFileSync(solution, 'utf8') }, null);
}

/** The folder of a teacher's own exercise may also hold grades or a second solution. */
function exerciseFiles(found: FoundExercise): string[] {
  return isOfCourse(found) ? filesIn(found.folder, '**') : [...graderFiles(found), found.solution, found.handout];
}

/** The drivers and puzzles of an exercise, which the model checker reads. */
function kernelsOf(found: FoundExercise): string[] {
  const { exercise, solution } = found;
  const puzzles = exercise.puzzles?.map(({ path }) => path) ?? [];
  const own = exercise.writes === 'subject' ? exerciseFiles(found) : [];
  return [...puzzles, ...own.filter((path) => path !== solution && isInDialect(path))];
}

function isInDialect(path: string): boolean {
  return path.endsWith('.ts') && checkDialect(path, readFileSync(path, 'utf8')).length === 0;
}

function isKernel({ exercise }: FoundExercise): boolean {
  return exercise.writes === 'subject';
}

async function kindOf(found: FoundExercise): Promise<AnySubject['kind']> {
  return ((await load(found, found.solution)).program as AnySubject).kind;
}

/** The sources of crosscore that a file imports, also for their types: `import { type X }` loads the module. */
function importsOf(path: string): string[] {
  if (path.endsWith('.wasm.ts')) return []; // AssemblyScript, which the page never loads
  return importSpecifiers(readFileSync(path, 'utf8'))
    .filter((specifier) => specifier.startsWith('.') || ownSource(specifier, path) !== null)
    .map((specifier) => importedPath(specifier, path))
    .filter((source) => !source.endsWith(`${sep}solution.ts`));
}

function filesIn(folder: string, ...patterns: readonly string[]): string[] {
  const paths = globSync([...patterns], { cwd: folder, exclude: (path) => path.endsWith('node_modules') }).sort();
  return paths.map((path) => join(folder, path)).filter((path) => statSync(path).isFile());
}

function nodeGlobals(): string[] {
  return Object.getOwnPropertyNames(globalThis).filter((name) => !name.startsWith('__'));
}
