/**
 * Makes a user's module loadable in any thread, whatever its package.json says and with all of TypeScript. The files are
 * not bundled, because V8 would then treat their constants as variables.
 */
import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { type BuildOptions, build, type Message, type Plugin } from 'esbuild';
import { moduleUrl, ownSource } from '../io/paths.mjs';

/** The module and the files that it imports, apart from packages. All keys are URLs. */
export interface Prepared {
  readonly url: string;
  readonly files: ReadonlyMap<string, PreparedFile>;
}

export interface PreparedFile {
  readonly format: 'module' | 'commonjs';
  readonly source: string;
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
  const { metafile } = await build({ ...OPTIONS, ...graph, entryPoints: [path], metafile: true });
  const files = new Map<string, PreparedFile>();
  for (const [file, { imports, format }] of Object.entries(metafile!.inputs)) {
    if (!/\.[cm]?[jt]sx?$/.test(file)) continue;
    const local = imports.flatMap((one) =>
      one.external || !one.original ? [] : [[one.original, urlOf(one.path)] as const],
    );
    const source = /\.[cm]?js$/.test(file) ? readFileSync(file, 'utf8') : await withoutTypes(resolve(file));
    // esbuild gives no format to a file without exports.
    const isScript = format === undefined && /\b(?:require|__dirname|__filename)\b/.test(source);
    files.set(urlOf(file), {
      format: format === 'cjs' || isScript ? 'commonjs' : 'module',
      source,
      imports: new Map([...ownImports, ...local]),
    });
  }
  return { url: urlOf(path), files };
}

function urlOf(path: string): string {
  return pathToFileURL(resolve(path)).href;
}

async function withoutTypes(path: string): Promise<string> {
  return (await build({ ...OPTIONS, entryPoints: [path] })).outputFiles[0].text;
}

/** One sentence for each error of esbuild. Undefined: it is another error. */
export function buildErrors(error: unknown): string[] | undefined {
  return (error as { errors?: Message[] }).errors?.map(({ location, text }) =>
    location ? `${resolve(location.file)}:${location.line}: ${text}` : text,
  );
}
