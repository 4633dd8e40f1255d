/** Loads a subject with modified sources, its own or those of its imports, to run it in JavaScript (mainly `init`). */
import { existsSync, readFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import type { AnySubject } from '../../contract.ts';
import { importedPath } from '../../io/paths.mjs';
import { parseKernel } from '../../kernel/dialect/source.ts';
import { kernelPart } from '../../kernel/dialect.ts';
import type { FoundSubject } from '../../kernel/registry.ts';
import type { Sources } from '../program.ts';

/** The subject with `sources` instead of its files. Its path stays the same. */
export async function withSources({ path }: FoundSubject, sources: Sources): Promise<FoundSubject> {
  const { default: spec } = (await import(urlOf(path, sources))) as { default: AnySubject };
  return { path, spec };
}

/** The URL from which to import `path`: the file itself, or a data: URL if it or one of its imports is replaced. */
function urlOf(path: string, sources: Sources): string {
  const file = pathToFileURL(path).href;
  if (existsSync(path.replace(/\.ts$/, '.wasm.ts'))) return file;
  const text = sources.get(path) ?? readFileSync(path, 'utf8');
  const urls = new Map<string, string>();
  for (const { specifier } of kernelPart(path, text).imports)
    urls.set(specifier, urlOf(importedPath(specifier, path), sources));
  if (!sources.has(path) && [...urls.values()].every((url) => url.startsWith('file:'))) return file;
  let code = parseKernel(path, text).stripped;
  for (const [specifier, url] of urls) code = code.replace(`'${specifier}'`, JSON.stringify(url));
  return `data:text/javascript,${encodeURIComponent(code)}`;
}
