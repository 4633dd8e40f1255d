/** The learner's folder, `workspace/`. Git ignores it, so that no update touches work in progress. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import { IS_BUILT } from '../io/paths.mjs';
import { decodeText, readUserFile } from '../io/user-file.ts';
import { writeWhole } from '../io/write.ts';
import type { FoundExercise } from './find.ts';
import { stubOf } from './stub.ts';

/** For editors. */
const TSCONFIG = IS_BUILT
  ? { compilerOptions: { target: 'esnext', module: 'preserve', strict: true, noEmit: true, skipLibCheck: true } }
  : { extends: '../tsconfig.json', include: ['.'] };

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

  constructor(folder: string) {
    this.folder = folder;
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
    writeWhole(path, stubOf(id, { path: solution, text: readFileSync(solution, 'utf8') }, this.folder));
    return path;
  }

  progressOf({ exercise }: FoundExercise): Progress {
    return this.#read()[exercise.id] ?? NOTHING;
  }

  record({ exercise: { id } }: FoundExercise, change: Partial<Progress>): void {
    const all = this.#read();
    writeWhole(
      this.#progressFile,
      `${JSON.stringify({ ...all, [id]: { ...NOTHING, ...all[id], ...change } }, null, 2)}\n`,
    );
  }

  get #progressFile(): string {
    return join(this.folder, 'progress.json');
  }

  #read(): Record<string, Progress> {
    try {
      return allProgress.parse(JSON.parse(decodeText(readUserFile(this.#progressFile))));
    } catch {
      return {};
    }
  }
}
