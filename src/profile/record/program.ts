/** Finds what to start for the words that the user typed: a script, or a command of a package or of the PATH. */
import { existsSync, realpathSync, statSync } from 'node:fs';
import { delimiter, dirname, join, resolve, sep } from 'node:path';

export interface Program {
  readonly file: string;
  readonly args: readonly string[];
  readonly cwd: string;
  /** As under `npx`: the commands of the project's packages come first. */
  readonly path: string;
}

const SCRIPT = /\.[cm]?[jt]s$/i;
/** Windows finds a command by these extensions. */
const EXTENSIONS = process.platform === 'win32' ? ['.exe', '.cmd', '.bat'] : [''];
const EXECUTABLE = 0o111;

/** Returns undefined if there is no such script or command. */
export function findProgram([name, ...args]: readonly string[], cwd: string): Program | undefined {
  const folders = [...commandFolders(cwd), ...(process.env.PATH ?? '').split(delimiter), dirname(process.execPath)];
  const path = folders.join(delimiter);
  const named = resolve(cwd, name);
  const asScript = { file: process.execPath, args: [named, ...args], cwd, path };
  if (SCRIPT.test(name) && isFile(named)) return asScript;

  const places = /[/\\]/.test(name) ? [named] : folders.map((folder) => resolve(cwd, folder, name));
  const command = places.flatMap((place) => EXTENSIONS.map((extension) => place + extension)).find(isExecutable);
  if (command !== undefined) return { file: command, args, cwd, path };
  // Node.js also runs `app` for app.js, and a folder with a package.json or an index.js.
  const entries = [named, `${named}.js`, join(named, 'package.json'), join(named, 'index.js')];
  return entries.some(isFile) ? asScript : undefined;
}

/**
 * Returns the words of a command that may be saved: the program, and the script that Node.js ran. Any other may be a secret.
 *
 * @param scripts - the main modules of the program's processes.
 */
export function programAndScript(words: readonly string[], cwd: string, scripts: readonly string[]): string[] {
  const started = new Set(scripts.filter((script) => existsSync(script)).map((script) => realpathSync(script)));
  const isStarted = (path: string): boolean => existsSync(path) && started.has(realpathSync(path));
  const scriptAt = words.findIndex((word) => isStarted(resolve(cwd, word)));
  return scriptAt > 0 ? [words[0], words[scriptAt]] : [words[0]];
}

/** An installed command is a link into its package. */
export function isOfPackage(script: string | undefined): boolean {
  return script !== undefined && existsSync(script) && realpathSync(script).split(sep).includes('node_modules');
}

function commandFolders(folder: string): string[] {
  const own = join(folder, 'node_modules', '.bin');
  return dirname(folder) === folder ? [own] : [own, ...commandFolders(dirname(folder))];
}

function isFile(path: string): boolean {
  return modeOfFile(path) !== undefined;
}

function isExecutable(path: string): boolean {
  const mode = modeOfFile(path);
  return mode !== undefined && (process.platform === 'win32' || (mode & EXECUTABLE) !== 0);
}

function modeOfFile(path: string): number | undefined {
  try {
    const stats = statSync(path);
    return stats.isFile() ? stats.mode : undefined;
  } catch {
    return undefined;
  }
}
