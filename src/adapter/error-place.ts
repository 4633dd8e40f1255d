import { basename, isAbsolute, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { PROJECT, pathWithin } from '../io/paths.mjs';

const OWN_FOLDERS = ['src', 'bench', 'dist'].map((folder) => join(PROJECT, folder));
const FRAME = /^\s+at (?:.*? \(|async )?(.+):(\d+):\d+\)?$/gm;

/** The error's message, with the innermost place in a user's file: `bad state (my-lock.js:10)`. */
export function withPlace(error: unknown, message: string = (error as Error)?.message ?? String(error)): string {
  const stack = String((error as Error)?.stack);
  for (const [, file, line] of stack.matchAll(FRAME)) {
    const path = file.startsWith('file:') ? fileURLToPath(file) : file;
    const isOwn = path.includes('node_modules') || OWN_FOLDERS.some((folder) => pathWithin(folder, path) !== null);
    if (isAbsolute(path) && !isOwn) return `${message} (${basename(path)}:${line})`;
  }
  return message;
}
