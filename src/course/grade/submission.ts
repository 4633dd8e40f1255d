/** Finds a student's file for an exercise, and the modules that it imports. */
import { posix } from 'node:path';
import { listed } from '../../io/counted.ts';
import { UnreadableFile } from '../../io/user-file.ts';
import type { FoundExercise } from '../find.ts';
import type { Student, StudentFile } from './class-files.ts';
import { COPY_NUMBER, isNamedFor, isWorkspaceFile, SOURCE } from './file-names.ts';
import { cannotRead, studentText } from './student-text.ts';

export interface Submitted {
  /** Where the main file is, below the folder of the class. */
  readonly origin: string;
  /** The path of the main file in `files`. */
  readonly main: string;
  /** By relative paths that stay inside their folder. */
  readonly files: ReadonlyMap<string, string>;
}

export interface NotSubmitted {
  readonly status: 'missing' | 'unreadable' | 'ambiguous';
  readonly message: string;
}

const RELATIVE_IMPORT = /\b(?:from|import)\s*['"](\.\.?\/[^'"\n]+)['"]/g;
const DEFAULT_EXPORT = /\bexport\s+default\b|\bas\s+default\b/;

/**
 * @param all - every exercise that a file may be named for.
 * @param isOnly - no other exercise is graded, so the file may have any name.
 */
export function submissionOf(
  { files }: Student,
  found: FoundExercise,
  all: readonly FoundExercise[],
  isOnly: boolean,
): Submitted | NotSubmitted {
  const sources = sourcesIn(files);
  const candidates = candidatesIn(sources, found, all, isOnly);
  // A damaged archive may hold the file.
  const unread =
    candidates.find(isUnreadable) ??
    files.find(
      ({ path, content }) => content instanceof UnreadableFile && !SOURCE.test(path) && candidates.length === 0,
    );
  if (unread) return unreadable(unread);
  if (candidates.length === 0) {
    const others = sources.filter(isProgram).filter(({ path }) => !all.some((one) => isNamedFor(one, path)));
    if (others.length > 0 && !isOnly)
      return {
        status: 'ambiguous',
        message: `The name of ${others[0].origin} does not say which exercise it is for. Rename it, or grade one exercise at a time.`,
      };
    return { status: 'missing', message: `There is no file for this exercise, such as ${found.name}.ts.` };
  }
  const different = [...new Map(candidates.map((file) => [textOf(file).replaceAll('\r', '').trim(), file])).values()];
  if (different.length === 1) return withImports(candidates[0], sources);
  return {
    status: 'ambiguous',
    message: `${listed(different.map(({ origin }) => origin))} differ. Remove all but one, and grade again.`,
  };
}

export function hasFileFor({ files }: Student, found: FoundExercise, all: readonly FoundExercise[]): boolean {
  return candidatesIn(sourcesIn(files), found, all, false).length > 0;
}

function sourcesIn(files: readonly StudentFile[]): StudentFile[] {
  return files.filter(({ path, content }) => content !== null && SOURCE.test(path));
}

function candidatesIn(
  sources: readonly StudentFile[],
  found: FoundExercise,
  all: readonly FoundExercise[],
  isOnly: boolean,
): readonly StudentFile[] {
  const isOwn = (name: string): boolean => isNamedFor(found, name);
  const isFree = (name: string): boolean => !all.some((one) => isNamedFor(one, name));
  const rules: readonly ((file: StudentFile, name: string) => boolean)[] = [
    ({ path }) => isWorkspaceFile(found, path),
    (file, name) => isOwn(name) && isProgram(file),
    (_, name) => name === `${found.name}.ts`,
    (file, name) => isFree(name) && isOwn(file.path) && isProgram(file),
    (_, name) => isOwn(name),
    (file) => isOnly && isFree(file.path) && isProgram(file),
  ];
  // A starter repository has the reference solution beside a teacher's own exercise.
  const own = sources.filter(({ path }) => !`/${path}`.includes(`/exercises/${found.name}/`));
  const imported = new Set(own.flatMap((file) => importsOf(file).map((path) => moduleAt(path, sources))));
  const matches = rules.map((rule) => own.filter((file) => rule(file, posix.basename(file.path))));
  const best = matches.find((files) => files.length > 0) ?? [];
  return best.some((file) => !imported.has(file)) ? best.filter((file) => !imported.has(file)) : best;
}

function withImports(main: StudentFile, sources: readonly StudentFile[]): Submitted | NotSubmitted {
  const path = main.path.replace(SOURCE, '.ts');
  const reached = new Map([[path, main]]);
  for (const file of reached.values()) {
    if (isUnreadable(file)) return unreadable(file);
    for (const imported of importsOf(file)) {
      const module = moduleAt(imported, sources);
      if (!module) continue;
      // Under the name that the import asks for, with the file's own extension.
      const [extension] = /\.m?[jt]s(?=(?:\.txt)?$)/i.exec(module.path) ?? [];
      const isIndex = module.path.startsWith(`${imported}/`);
      reached.set(isIndex ? module.path : `${imported.replace(SOURCE, '')}${extension}`, module);
    }
  }
  const files = new Map([...reached].map(([at, file]) => [at, textOf(file)]));
  return { origin: main.origin, main: path, files };
}

function importsOf(file: StudentFile): string[] {
  const folder = posix.dirname(file.path);
  const paths = Array.from(textOf(file).matchAll(RELATIVE_IMPORT), ([, specifier]) => posix.join(folder, specifier));
  return paths.filter((path) => !path.startsWith('../'));
}

/** Also under another extension, or with the number that a course platform has added to its name. */
function moduleAt(path: string, sources: readonly StudentFile[]): StudentFile | undefined {
  const stem = path.replace(SOURCE, '');
  return (
    sources.find((file) => file.path === path) ??
    sources.find((file) => [stem, `${stem}/index`].includes(file.path.replace(SOURCE, ''))) ??
    sources.find((file) => file.path.replace(SOURCE, '').replace(COPY_NUMBER, '') === stem)
  );
}

function decoded({ content }: StudentFile): string | UnreadableFile {
  return content === null ? '' : studentText(content);
}

function isUnreadable(file: StudentFile): boolean {
  return decoded(file) instanceof UnreadableFile;
}

function unreadable(file: StudentFile): NotSubmitted {
  return { status: 'unreadable', message: cannotRead(file.origin, decoded(file) as UnreadableFile) };
}

function isProgram(file: StudentFile): boolean {
  return isUnreadable(file) || DEFAULT_EXPORT.test(textOf(file));
}

function textOf(file: StudentFile): string {
  const text = decoded(file);
  return text instanceof UnreadableFile ? '' : text;
}
