import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { PROJECT } from '../src/io/paths.mjs';

/** The whole programs of a page, by the file name in their first line. */
export function programsOf(path: string, prefix: string = ''): Map<string, string> {
  const blocks = readFileSync(join(PROJECT, path), 'utf8').matchAll(/^```js\n\/\/ (.*)\.mjs\n([\s\S]*?)^```$/gm);
  return new Map(Array.from(blocks, ([, name, code]) => [prefix + name, code]));
}

/** Returns the program with which the guide to the package begins. */
export function firstProgram(): string {
  const [code] = programsOf('docs/guide/package.md').values();
  return code;
}
