/** The seeded bugs of src/check/seeded-bugs as subjects to play with. */
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { type SeededBug, withBug } from '../../check/seeded-bug.ts';
import { KINDS } from '../../kernel/kinds.ts';
import { type FoundSubject, PROJECT, subjectAt } from '../../kernel/registry.ts';

export async function seededBugs(folder = join(PROJECT, 'src/check/seeded-bugs')): Promise<readonly SeededBug[]> {
  const files = Object.keys(KINDS).map((kind) => join(folder, `${kind}.ts`));
  const modules = files.filter((file) => existsSync(file)).map((file) => import(pathToFileURL(file).href));
  return (await Promise.all(modules)).flatMap(({ default: bugs }) => bugs as readonly SeededBug[]);
}

/** Writes the broken subject to a file, which is removed after `use`. */
export async function withSeeded<T>(
  bug: SeededBug,
  subjects: readonly FoundSubject[],
  use: (subject: FoundSubject) => Promise<T>,
): Promise<T> {
  const { path } = subjects.find(({ spec }) => spec.name === bug.of) as FoundSubject;
  const folder = mkdtempSync(join(tmpdir(), 'crosscore-'));
  try {
    const file = join(folder, `${bug.name}.ts`);
    writeFileSync(file, withBug(path, readFileSync(path, 'utf8'), bug));
    return await use(await subjectAt(file));
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
