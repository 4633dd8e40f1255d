/** In a CommonJS project, a compiler such as tsc lets a file use `require` beside `import` and `export`. */
import { readFileSync } from 'node:fs';
import { findPackageJSON } from 'node:module';
import { pathToFileURL } from 'node:url';
import { parse } from 'acorn';
import { analyze } from 'eslint-scope';

const DECLARATIONS: Readonly<Record<string, string>> = {
  require:
    "import { createRequire as $createRequire } from 'node:module'; const require = $createRequire(import.meta.url);",
  // For `require.main === module`. The file's exports are those of its `export` statements.
  module: 'const module = (import.meta.main && process.mainModule) || {};',
  __filename: 'const __filename = import.meta.filename;',
  __dirname: 'const __dirname = import.meta.dirname;',
};

/** What the file's extension or its package.json says, if either does. */
export function declaredFormat(path: string): 'module' | 'commonjs' | undefined {
  if (/\.m[jt]s$/.test(path)) return 'module';
  if (/\.c[jt]s$/.test(path)) return 'commonjs';
  const manifest = findPackageJSON(pathToFileURL(path));
  if (!manifest?.endsWith('package.json')) return undefined;
  return JSON.parse(readFileSync(manifest, 'utf8').replace(/^\uFEFF/, '')).type;
}

function scopesOf(source: string, sourceType: 'module' | 'commonjs'): ReturnType<typeof analyze> | undefined {
  try {
    const program = parse(source, { ecmaVersion: 'latest', sourceType, ranges: true });
    return analyze(program as never, { ecmaVersion: 2026, sourceType });
  } catch (error) {
    if (error instanceof SyntaxError) return undefined; // the loader reports it, with its place
    throw error;
  }
}

/** The variables of CommonJS that the JavaScript uses without declaring them. */
export function commonJsVariables(source: string, sourceType: 'module' | 'commonjs'): string[] {
  const free = new Set(scopesOf(source, sourceType)?.globalScope?.through.map(({ identifier }) => identifier.name));
  return Object.keys(DECLARATIONS).filter((name) => free.has(name));
}

/** Whether the JavaScript calls a function that it declares under this name. */
export function callsOwnFunction(source: string, name: string): boolean {
  const variables = scopesOf(source, 'commonjs')?.scopes.flatMap(({ set }) => set.get(name) ?? []) ?? [];
  return variables.some(({ references }) => references.some(({ identifier }) => source[identifier.range![1]] === '('));
}

/** One line that declares those which an ES module uses. */
export function commonJsPrelude(source: string): string {
  const declarations = commonJsVariables(source, 'module').map((name) => DECLARATIONS[name]);
  return declarations.join(' ');
}
