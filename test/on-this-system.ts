/** What tests do or expect differently on Windows. */
import { lstatSync, symlinkSync } from 'node:fs';
import { dirname, join, sep } from 'node:path';
import type { TestContext } from 'vitest';
import { forWindows } from '../src/io/command-line.ts';

export const IS_WINDOWS = process.platform === 'win32';

/** A command for a POSIX shell, as crosscore prints it on this system. */
export function printed(command: string): string {
  return IS_WINDOWS ? forWindows(command) : command;
}

/** The program and arguments that start npm without a shell, which npm.cmd would need. */
export function npm(...args: string[]): [program: string, args: string[]] {
  if (!IS_WINDOWS) return ['npm', args];
  const bundled = join(dirname(process.execPath), 'node_modules/npm/bin/npm-cli.js');
  return [process.execPath, [process.env.npm_execpath ?? bundled, ...args]];
}

/** A relative path as documents and result files spell it. */
export function withSlashes(path: string): string {
  return path.replaceAll(sep, '/');
}

/** Creates a symbolic link, or skips the test: Windows needs a privilege for it, and Wine 10 only pretends. */
export function linkOrSkip(skip: TestContext['skip'], target: string, path: string): void {
  try {
    symlinkSync(target, path);
  } catch (error) {
    if (!IS_WINDOWS) throw error;
  }
  skip(!lstatSync(path, { throwIfNoEntry: false }), 'this system or user cannot create symbolic links');
}

/** On Windows a junction, which needs no privilege. Wine 10 has none, so there the test runs without the link. */
export function linkFolder(target: string, path: string): void {
  try {
    symlinkSync(target, path, 'junction');
  } catch (error) {
    if (!IS_WINDOWS || (error as NodeJS.ErrnoException).code !== 'ENOTSUP') throw error;
  }
}
