/** The learner's folder, `workspace/`. Git ignores it, so that no update touches work in progress. */
import { existsSync, readdirSync, readFileSync, renameSync } from 'node:fs';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { z } from 'zod';
import { IS_BUILT } from '../io/paths.mjs';
import { decodeText, readUserFile } from '../io/user-file.ts';
import { updateFile, writeFailed, writeWhole } from '../io/write.ts';
import type { FoundExercise } from './find.ts';
import { stubOf } from './stub.ts';

/** For editors. */
export const PACKAGE_TSCONFIG = {
  compilerOptions: { target: 'esnext', module: 'preserve', strict: true, noEmit: true, skipLibCheck: true },
};
const TSCONFIG = IS_BUILT ? PACKAGE_TSCONFIG : { extends: '../tsconfig.json', include: ['.'] };

const NOTHING = { hasPassed: false, rungs: 0, hints: 0 };
const progress = z.object({
  hasPassed: z.boolean().catch(false),
  /** How many the file passed when it was last judged. */
  rungs: z.int().min(0).catch(0),
  /** How many were shown. */
  hints: z.int().min(0).catch(0),
});
/** By the exercise's id. What is damaged counts as not yet done. */
const allProgress = z.record(z.string(), progress.catch(NOTHING));

export type Progress = z.infer<typeof progress>;

export class Workspace {
  readonly folder: string;
  readonly #onDamaged: (file: string, copy: string) => void;

  /** @param onDamaged - is told that the progress file was damaged, and where its old content is. */
  constructor(folder: string, onDamaged: (file: string, copy: string) => void = () => {}) {
    this.folder = folder;
    this.#onDamaged = onDamaged;
  }

  /** The learner's file, also if the exercise had another name when it was begun. `null`: not begun. */
  fileOf({ exercise: { id }, name }: FoundExercise): string | null {
    const files = existsSync(this.folder) ? readdirSync(this.folder) : [];
    const file =
      files.find((file) => file === `${name}.ts`) ??
      files.find((file) => file.startsWith(`${id}-`) && file.endsWith('.ts'));
    return file === undefined ? null : join(this.folder, file);
  }

  /** Call only if there is no file yet. */
  start({ exercise: { id }, name, solution }: FoundExercise): string {
    const path = join(this.folder, `${name}.ts`);
    const config = join(this.folder, 'tsconfig.json');
    if (!existsSync(config)) writeWhole(config, `${JSON.stringify(TSCONFIG, null, 2)}\n`);
    // Node.js itself runs some of these files, and `npm init` declares a project to be CommonJS.
    const manifest = join(this.folder, 'package.json');
    if (IS_BUILT && !existsSync(manifest)) writeWhole(manifest, '{ "type": "module" }\n');
    writeWhole(path, stubOf(id, { path: solution, text: readFileSync(solution, 'utf8') }, this.folder));
    return path;
  }

  progressOf({ exercise }: FoundExercise): Progress {
    return this.#read()[exercise.id] ?? NOTHING;
  }

  record({ exercise: { id } }: FoundExercise, change: Partial<Progress>): void {
    const all = this.#read();
    this.#write({ ...all, [id]: { ...NOTHING, ...all[id], ...change } });
  }

  get #progressFile(): string {
    return join(this.folder, 'progress.json');
  }

  #write(all: Record<string, Progress>): void {
    updateFile(this.#progressFile, `${JSON.stringify(all, null, 2)}\n`);
  }

  /** A damaged file is set aside, and replaced by what can be read of it. */
  #read(): Record<string, Progress> {
    const file = this.#progressFile;
    if (!existsSync(file)) return {};
    let all: Record<string, Progress> = {};
    try {
      const stored: unknown = JSON.parse(decodeText(readUserFile(file)));
      all = allProgress.parse(stored);
      if (isDeepStrictEqual(all, stored)) return all;
    } catch {} // nothing can be read of it
    let copy = `${file}.damaged`;
    for (let number = 2; existsSync(copy); number++) copy = `${file}.damaged-${number}`;
    try {
      renameSync(file, copy);
    } catch (error) {
      throw writeFailed(copy, error as NodeJS.ErrnoException);
    }
    this.#write(all);
    this.#onDamaged(file, copy);
    return all;
  }
}
