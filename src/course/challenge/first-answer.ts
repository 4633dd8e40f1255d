/** Keeps a copy of the first answer that passes, as the baseline of a challenge. */
import { existsSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { importedPath } from '../../io/paths.mjs';
import { writeWhole } from '../../io/write.ts';
import { type Edit, edited, type KernelSource } from '../../kernel/dialect/source.ts';
import type { FoundExercise } from '../find.ts';
import { ownImports } from '../own-modules.ts';
import { specifierOf } from '../stub.ts';
import type { Workspace } from '../workspace.ts';
import type { Answer } from './answer.ts';

/** `grade` skips folders whose name starts with a dot, so it never takes the copy for a submission. */
export function firstAnswerPath({ folder }: Workspace, { exercise: { id } }: FoundExercise): string {
  return join(folder, '.first', `${id}-first.ts`);
}

/** Does nothing if there is a copy already. The learner's modules are copied too, since they may be edited later. */
export function keepFirstAnswer(workspace: Workspace, found: FoundExercise, answer: Answer): void {
  const main = firstAnswerPath(workspace, found);
  if (existsSync(main)) return;
  const copyName = (path: string): string => {
    const at = answer.findIndex(({ source }) => source.path === path);
    return at === 0 ? basename(main) : `${basename(main, '.ts')}-${at}-${basename(path)}`;
  };
  // The main file is written last, so an interrupted copy is made again.
  for (const { source } of answer.toReversed())
    writeWhole(join(dirname(main), copyName(source.path)), edited(source.text, importEdits(found, source, copyName)));
}

/** A copy imports the other copies, and crosscore by its name, so the workspace can be moved. */
function importEdits({ folder }: FoundExercise, source: KernelSource, copyName: (path: string) => string): Edit[] {
  const modules = ownImports(source, folder);
  return source.program.body.flatMap((node) => {
    if (node.type !== 'ImportDeclaration') return [];
    const { start, end, value } = node.source;
    const own = modules.find((module) => module.start === start);
    const specifier = own ? `./${copyName(own.path)}` : specifierOf(importedPath(String(value), source.path), null);
    return { start, end, code: JSON.stringify(specifier) };
  });
}
