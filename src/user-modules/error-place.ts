import { basename, isAbsolute, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { PROJECT, pathWithin } from '../io/paths.mjs';
import { messageOf } from './thrown.ts';

const OWN_FOLDERS = ['src', 'bench', 'dist'].map((folder) => join(PROJECT, folder));

/** A line of a stack trace, with its file and line. A path may contain brackets: only a named function's frame ends with one. */
export const FRAME = /^\s+at (?:.*? \((?=.*\)$)|async )?(.+):(\d+):\d+\)?$/;

/** The error's message, with the innermost place in a user's file: `bad state (my-lock.js:10)`. */
export function withPlace(error: unknown, message: string = messageOf(error)): string {
  // A message may quote the stack trace of another process.
  const stack = String((error as Error)?.stack).replace(`: ${messageOf(error)}`, '');
  for (const frame of stack.split('\n')) {
    const [, file = '', line] = FRAME.exec(frame) ?? [];
    const path = file.startsWith('file:') ? fileURLToPath(file) : file;
    const isOwn = path.includes('node_modules') || OWN_FOLDERS.some((folder) => pathWithin(folder, path) !== null);
    if (isAbsolute(path) && !isOwn) return `${message} (${basename(path)}:${line})`;
  }
  return message;
}
