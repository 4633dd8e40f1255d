import { relative, resolve } from 'node:path';

/** The user's folder: npm changes to the project's before it runs a command. */
const FOLDER = process.env.INIT_CWD ?? process.cwd();

/** The absolute path of what the user typed. */
export function fromCaller(path: string): string {
  return resolve(FOLDER, path);
}

/** A path to print: relative to the user's folder, unless that leads out of it. */
export function toCaller(path: string): string {
  const from = relative(FOLDER, path);
  return from.startsWith('..') ? path : from;
}
