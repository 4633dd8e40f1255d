/** The module that the threads of a pool or team import. */
import { extname, isAbsolute } from 'node:path';
import { typeError } from '../memory/errors.ts';
import { quoted } from '../memory/quoted.ts';

/** Only the caller's own module can resolve a path or a package's name, so the error says how. */
export function requireModuleUrl(module: unknown): void {
  if (URL.canParse(String(module))) return;
  const expression = expressionFor(typeof module === 'string' ? module : './work.js');
  throw typeError(`Expected the URL of a module, found ${quoted(module)}: pass ${expression}.`);
}

function expressionFor(specifier: string): string {
  const file = `new URL(${quoted(specifier)}, import.meta.url)`;
  const resolved = `import.meta.resolve(${quoted(specifier)}), or in CommonJS pathToFileURL(require.resolve(${quoted(specifier)}))`;
  if (isAbsolute(specifier)) return `pathToFileURL(${quoted(specifier)})`;
  if (specifier.startsWith('.')) return file;
  return extname(specifier) === '' ? resolved : `${file} for a file. For a package, pass ${resolved}`;
}
