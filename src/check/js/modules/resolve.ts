/** Finds the module that a specifier names, as Node.js does. */
import { existsSync, realpathSync } from 'node:fs';
import { createRequire, isBuiltin } from 'node:module';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { ownSource } from '../../../io/paths.mjs';
import type { Prepared } from '../../../user-modules/prepare.ts';
import { nodeError } from '../node/gaps.ts';

export type Syntax = 'import' | 'require';

/** Returns a URL. @param parent - the URL of a file. @throws Error of Node.js if there is no such module. */
export function resolve(specifier: string, parent: string, syntax: Syntax, { files }: Prepared): string {
  if (isBuiltin(specifier)) return specifier.startsWith('node:') ? specifier : `node:${specifier}`;
  const own = /^crosscore(?:\/|$)/.test(specifier) ? ownSource(specifier, fileURLToPath(parent)) : null;
  if (own !== null) return pathToFileURL(own).href;
  const prepared = files.get(parent)?.imports.get(specifier);
  if (prepared) return prepared;
  if (syntax === 'require') return pathToFileURL(createRequire(parent).resolve(specifier)).href;
  const url = new URL(
    /^(?:[./]|file:|data:)/.test(specifier) ? specifier : import.meta.resolve(specifier, parent),
    parent,
  );
  if (url.protocol !== 'file:') return url.href;
  const path = fileURLToPath(url);
  // TypeScript may name a file without its extension, or by that of its output.
  const sources = /\.[cm]?ts$/.test(parent) ? [`${path}.ts`, path.replace(/js$/, 'ts')] : [];
  const found = [path, ...sources].find(existsSync);
  if (!found) throw nodeError('ERR_MODULE_NOT_FOUND', `Cannot find module '${path}'`, Error);
  return pathToFileURL(realpathSync(found)).href + url.search + url.hash;
}
