/** A temporary project in which the files of programs/ import one version of the package. */
import { execFile } from 'node:child_process';
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { promisify } from 'node:util';
import { buildSync } from 'esbuild';
import { UsageError } from '../../../src/cli/terminal/failure.ts';
import type { Costs } from './programs/_main.ts';

const SOURCES = join(import.meta.dirname, 'programs');
const TIMEOUT_MS = 120_000;

export const GROUPS: readonly string[] = readdirSync(SOURCES)
  .filter((file) => !file.startsWith('_'))
  .map((file) => basename(file, '.ts'));

export interface Program {
  readonly group: string;
  readonly name: string;
}

export class ProgramFailure extends Error {}

export class Installation implements Disposable {
  readonly version: string;
  readonly #node: string;
  readonly #project: string;

  /** @param folder - a built package, or a project that has installed one. */
  constructor(folder: string, node: string) {
    const candidates = [join(folder, 'node_modules/crosscore'), folder];
    const root = candidates.find((path) => existsSync(join(path, 'dist/src')));
    if (root === undefined)
      throw new UsageError(`${folder} has no built crosscore package. Install one there, or run npm run build there.`);
    this.version = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')).version;
    this.#node = node;
    this.#project = mkdtempSync(join(tmpdir(), 'crosscore-programs-'));
    mkdirSync(join(this.#project, 'node_modules'));
    symlinkSync(root, join(this.#project, 'node_modules/crosscore'), 'junction');
    writeFileSync(join(this.#project, 'package.json'), '{ "type": "module" }');
    // As JavaScript, the programs run on every Node.js, and no thread loads the type stripper.
    buildSync({
      entryPoints: ['_main', ...GROUPS].map((name) => join(SOURCES, `${name}.ts`)),
      outdir: this.#project,
      bundle: true,
      external: ['crosscore'],
      format: 'esm',
      platform: 'node',
    });
  }

  async programsOf(group: string): Promise<Program[]> {
    const names = await this.#run<string[]>(group);
    return names.map((name) => ({ group, name }));
  }

  /** Runs the program in a new process. */
  measure({ group, name }: Program): Promise<Costs> {
    return this.#run(group, name);
  }

  [Symbol.dispose](): void {
    rmSync(this.#project, { recursive: true, force: true });
  }

  async #run<Output>(...args: string[]): Promise<Output> {
    try {
      const main = join(this.#project, '_main.js');
      const { stdout } = await promisify(execFile)(this.#node, [main, ...args], { timeout: TIMEOUT_MS });
      return JSON.parse(stdout);
    } catch (cause) {
      throw new ProgramFailure(`${args.at(-1)} failed with ${this.version}. ${(cause as Error).message}`, { cause });
    }
  }
}
