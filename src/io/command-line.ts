import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { IS_BUILT } from './paths.mjs';
import { windowsWord } from './shell-word.ts';

/**
 * What the user types to run a command: `npm run lab:locks -- --quick` in a checkout, and
 * `npx crosscore lab locks --quick` in a project that has installed the package.
 *
 * @param name - the name of the npm script.
 * @param args - quoted for a shell.
 * @param program - what starts the installed package; `null` in a checkout.
 */
export function commandLine(name: string, args = '', program = IS_BUILT ? programIn(process.cwd()) : null): string {
  const line = posixCommandLine(name, args, program);
  return process.platform === 'win32' ? forWindows(line) : line;
}

/** The same on every system, for documents. */
export function posixCommandLine(name: string, args = '', program: string | null = null): string {
  if (program === null) return args === '' ? `npm run ${name}` : `npm run ${name} -- ${args}`;
  return `${program} ${name.replace(/^lab:/, 'lab ')} ${args}`.trimEnd();
}

/**
 * Makes a command work in cmd.exe, which knows no single quotes, and in PowerShell, which drops a bare `--` and splits a
 * word at its commas. Words from `windowsWord` stay as they are.
 */
export function forWindows(line: string): string {
  return line.replaceAll(/"[^"]*"|'((?:[^']|'')*)'|\S+/g, (word, singleQuoted?: string) => {
    if (singleQuoted !== undefined) return windowsWord(singleQuoted.replaceAll(/(['‘’‚‛])\1/g, '$1'));
    return word === '--' || /^[^"]*,/.test(word) ? `"${word}"` : word;
  });
}

/** Outside a project that has the package, npx would fetch the name from the registry, where it is not ours. */
export function programIn(folder: string): string {
  return localPackagePath(folder) === null ? 'crosscore' : 'npx crosscore';
}

/** Returns the relative path from a folder to its project's copy of the package, or `null` if there is none. */
export function localPackagePath(folder: string): string | null {
  if (existsSync(join(folder, 'node_modules/.bin/crosscore'))) return 'node_modules/crosscore/';
  const fromParent = dirname(folder) === folder ? null : localPackagePath(dirname(folder));
  return fromParent && `../${fromParent}`;
}
