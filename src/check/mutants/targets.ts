/** Selects the files to mutate and the subjects with which to test them. */
import { existsSync, readFileSync } from 'node:fs';
import { importedPath } from '../../io/paths.mjs';
import { kernelPart } from '../../kernel/dialect.ts';
import type { FoundSubject } from '../../kernel/registry.ts';
import { generateMutants } from './generate.ts';
import type { Mutant } from './mutant.ts';

/**
 * A kernel file, its mutants, and the subjects with which they are tested, one after another until one kills the
 * mutant.
 */
export interface Target {
  readonly path: string;
  readonly mutants: readonly Mutant[];
  /** The file's own subject; for a shared piece, the first few subjects that import it, directly if there are any. */
  readonly subjects: readonly FoundSubject[];
}

export type FileToMutate = Omit<Target, 'mutants'>;

/**
 * A shared piece works the same in all subjects, and each one that does not kill a mutant costs a whole exploration.
 */
const MOST_SUBJECTS = 4;

/**
 * The files to mutate, subjects first. Controls and peers are excluded: controls are only for comparison, and peers do
 * not keep their state in words.
 *
 * @param subjects - all subjects of the registry.
 */
export function filesToMutate(subjects: readonly FoundSubject[]): FileToMutate[] {
  const scored = subjects.filter(({ spec }) => !spec.control && !spec.peer);
  const files = new Map(scored.map((subject) => [subject.path, [subject]]));
  const owned = new Set(subjects.map(({ path }) => path));
  for (const subject of scored) {
    const direct = importsOf(subject.path);
    for (const path of importedKernels(subject.path)) {
      if (owned.has(path)) continue;
      const others = files.get(path) ?? [];
      files.set(path, direct.includes(path) ? [subject, ...others] : [...others, subject]);
    }
  }
  return [...files].map(([path, under]) => ({ path, subjects: under.slice(0, MOST_SUBJECTS) }));
}

/** The files that have mutants. Each mutant is parsed and checked, so select the files first. */
export function targetsOf(files: readonly FileToMutate[]): Target[] {
  return files
    .map((file) => ({ ...file, mutants: generateMutants(file.path, readFileSync(file.path, 'utf8')) }))
    .filter(({ mutants }) => mutants.length > 0);
}

function importsOf(path: string): string[] {
  return kernelPart(path, readFileSync(path, 'utf8')).imports.map(({ specifier }) => importedPath(specifier, path));
}

/**
 * All kernel files that `path` imports, directly or indirectly. Files with a WebAssembly variant are platform
 * primitives, not kernels.
 */
function importedKernels(path: string, found = new Set<string>()): Set<string> {
  for (const imported of importsOf(path)) {
    if (found.has(imported) || existsSync(imported.replace(/\.ts$/, '.wasm.ts'))) continue;
    found.add(imported);
    importedKernels(imported, found);
  }
  return found;
}
