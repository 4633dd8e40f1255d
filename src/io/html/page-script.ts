/** Bundles the scripts that pages carry inline. */
import { fileURLToPath } from 'node:url';
import { type BuildOptions, buildSync } from 'esbuild';
import { PROJECT, sourcePath } from '../paths.mjs';

/** A page is the same wherever it is written: no folder and no tsconfig.json of the user has any effect. */
export const PAGE_BUNDLE = {
  absWorkingDir: PROJECT,
  tsconfigRaw: {},
  bundle: true,
  write: false,
  format: 'iife',
  target: 'es2022',
  charset: 'utf8',
  legalComments: 'none',
} as const satisfies BuildOptions;

const scripts = new Map<string, string>();

/** A TypeScript module with all that it imports. */
export function scriptOf(module: URL): string {
  const path = sourcePath(fileURLToPath(module));
  const script =
    scripts.get(path) ?? inlineSafe(buildSync({ ...PAGE_BUNDLE, entryPoints: [path] }).outputFiles[0].text);
  scripts.set(path, script);
  return script;
}

/** No text in a script may end its element or begin a comment. */
export function inlineSafe(script: string): string {
  return script.replaceAll(/<(?=\/script|!--)/gi, '\\x3c');
}
