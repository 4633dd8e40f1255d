/**
 * Makes a user's module loadable in any thread, whatever its package.json says and with all of TypeScript. The files are
 * not bundled, because V8 would then treat their constants as variables.
 */

import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { type BuildOptions, build, type Message, type Plugin } from 'esbuild';
import { moduleUrl, ownSource } from '../io/paths.mjs';
import { commonJsPrelude, commonJsVariables, declaredFormat } from './commonjs.ts';
import { userConditions } from './conditions.ts';

/** The module and the files that it imports, apart from packages. All keys are URLs. */
export interface Prepared {
  readonly url: string;
  readonly files: ReadonlyMap<string, PreparedFile>;
}

export interface PreparedFile {
  readonly format: 'module' | 'commonjs';
  readonly source: string;
  /** Of TypeScript, as JSON. */
  readonly sourceMap?: string;
  /** Declarations to put before the source, on its first line: see commonjs.ts. */
  readonly prelude: string;
  /** By specifier. */
  readonly imports: ReadonlyMap<string, string>;
}

const OPTIONS = { write: false, platform: 'node', logLevel: 'silent', target: `node${process.versions.node}` } as const;

/** @throws Error of esbuild: see `buildErrors`. */
export async function prepare(path: string): Promise<Prepared> {
  const ownImports = new Map<string, string>();
  const externals: Plugin = {
    name: 'externals',
    setup(builder) {
      builder.onResolve({ filter: /^crosscore(?:\/|$)|\.node$|(?:^|\/)node_modules\// }, (found) => {
        if (found.kind === 'entry-point') return undefined;
        const source = ownSource(found.path, found.importer);
        if (source !== null) ownImports.set(found.path, moduleUrl(pathToFileURL(source)).href);
        return { path: found.path, external: true };
      });
    },
  };
  const graph: BuildOptions = { bundle: true, packages: 'external', format: 'esm', plugins: [externals] };
  const { metafile } = await build({
    ...OPTIONS,
    absWorkingDir: process.cwd(),
    ...graph,
    conditions: userConditions(),
    entryPoints: [path],
    metafile: true,
  });
  const files = new Map<string, PreparedFile>();
  for (const [file, { imports, format }] of Object.entries(metafile!.inputs)) {
    if (!/\.[cm]?[jt]sx?$/.test(file)) continue;
    const local = imports.flatMap((one) =>
      one.external || !one.original ? [] : [[one.original, urlOf(one.path)] as const],
    );
    const hasImports = imports.some(({ kind }) => kind === 'import-statement');
    const compiled = await compile(resolve(file), format, hasImports);
    files.set(urlOf(file), { ...compiled, imports: new Map([...ownImports, ...local]) });
  }
  return { url: urlOf(path), files };
}

function urlOf(path: string): string {
  return pathToFileURL(resolve(path)).href;
}

/** @param syntax - as esbuild has detected it; none for a file without imports and exports. */
async function compile(
  path: string,
  syntax: 'cjs' | 'esm' | undefined,
  hasImports: boolean,
): Promise<Omit<PreparedFile, 'imports'>> {
  // TypeScript allows `import` beside `module.exports`.
  const options: BuildOptions = syntax === 'cjs' && hasImports ? { format: 'cjs' } : {};
  const code = /\.[cm]?js$/.test(path) ? { source: readFileSync(path, 'utf8') } : await withoutTypes(path, options);
  const { source } = code;
  const isScript = syntax === undefined && commonJsVariables(source, 'commonjs').length > 0;
  if (syntax === 'cjs' || isScript) return { format: 'commonjs', ...code, prelude: '' };
  return { format: 'module', ...code, prelude: declaredFormat(path) === 'module' ? '' : commonJsPrelude(source) };
}

async function withoutTypes(path: string, options: BuildOptions): Promise<{ source: string; sourceMap: string }> {
  const mapped: BuildOptions = { outfile: `${path}.js`, sourcemap: 'external', sourcesContent: false };
  const [map, script] = (
    await build({ ...options, ...mapped, ...OPTIONS, absWorkingDir: process.cwd(), entryPoints: [path] })
  ).outputFiles;
  return { source: script.text, sourceMap: map.text };
}

/** One sentence for each error of esbuild. Undefined: it is another error. */
export function buildErrors(error: unknown): string[] | undefined {
  return (error as { errors?: Message[] }).errors?.map(({ location, text }) =>
    location ? `${resolve(location.file)}:${location.line}: ${text}` : text,
  );
}
