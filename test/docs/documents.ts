import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { PROJECT } from '../../src/kernel/registry.ts';
import { withSlashes } from '../on-this-system.ts';

export interface Document {
  /** Relative to the project. */
  readonly path: string;
  readonly text: string;
}

/** The whole programs of a page, by the file name in their first line. */
export function programsOf(path: string, prefix = ''): Map<string, string> {
  const blocks = readFileSync(join(PROJECT, path), 'utf8').matchAll(/^```js\n\/\/ (.*)\.mjs\n([\s\S]*?)^```$/gm);
  return new Map(Array.from(blocks, ([, name, code]) => [prefix + name, code]));
}

/** What the comment after a program's `console.log` says that it prints. */
export function promisedOutput(code: string): string {
  return /console\.log\(.*\); \/\/ (.*)/.exec(code)![1];
}

/** Every Markdown file that a reader of the repository meets. */
export function documents(): Document[] {
  const folders = ['docs', 'labs', 'reports', 'test'];
  const nested = folders.flatMap((folder) =>
    readdirSync(join(PROJECT, folder), { recursive: true, encoding: 'utf8' }).map((name) =>
      withSlashes(join(folder, name)),
    ),
  );
  return [...readdirSync(PROJECT), ...nested]
    .filter((path) => path.endsWith('.md') && !path.includes('node_modules'))
    .map((path) => ({ path, text: readFileSync(join(PROJECT, path), 'utf8') }));
}
