/** Bundles crosscore's modules for a browser. What needs Node.js is replaced by the page's form of it, or is unavailable. */
import { existsSync, readFileSync } from 'node:fs';
import { builtinModules } from 'node:module';
import { join, posix } from 'node:path';
import { pathToFileURL } from 'node:url';
import { parse } from 'acorn';
import { type BuildOptions, build, type OnLoadResult, type Plugin, transform } from 'esbuild';
import { PAGE_BUNDLE } from '../../../io/html/page-script.ts';
import { ownSource, PROJECT } from '../../../io/paths.mjs';
import { nodesOf } from '../../../kernel/dialect/nodes.ts';
import { edited } from '../../../kernel/dialect/source.ts';
import { LANGUAGE_GLOBALS } from '../../language-globals.ts';

export const BROWSER: string = join(PROJECT, 'src/course/browser');
const WORKER = join(BROWSER, 'worker');

/**
 * The modules that start threads, load native code or need another part of Node.js. The default export of the named file
 * in worker/ has what the page provides of one. All their other exports are unavailable.
 */
const NODE_ONLY: ReadonlyMap<string, string | null> = new Map(
  Object.entries({
    'check/stress/stress.ts': null,
    'course/console-to.ts': 'console-to.ts',
    'course/machine-probes.ts': 'machine-probes.ts',
    'library/index.ts': null,
    'kernel/loader/hooks.mjs': 'modules.ts',
    'lab/harness/cell.ts': null,
    'machine/koffi.ts': null,
    'net/workers/network.ts': null,
    'replication/on-threads.ts': null,
    'report/charts/picture.ts': null,
  }).map(([path, provided]) => [join(PROJECT, 'src', path), provided && join(WORKER, provided)]),
);

/** A browser cannot compute it, so the page has the value that it has here. */
const LANGUAGE_MODULE = join(PROJECT, 'src/course/language-globals.ts');

/** CodeMirror fails if an installation has two versions of one of these. An alias is resolved from the project. */
const SINGLE_INSTANCE = ['@codemirror/state', '@codemirror/view', '@codemirror/language', '@lezer/highlight'];

export interface Sources {
  /** Returns where the page has a file of crosscore or of an exercise, and `null` for a file of another package. */
  virtualPath(path: string): string | null;
  /** By path: the text that is bundled in place of the file's. */
  readonly changed: ReadonlyMap<string, string>;
}

export interface Bundle {
  readonly script: string;
  /** The files in it, relative to the project and with `/`. */
  readonly inputs: readonly string[];
}

export async function bundle(entry: string, sources: Sources, options: BuildOptions): Promise<Bundle> {
  const { outputFiles, metafile } = await build({
    ...PAGE_BUNDLE,
    ...options,
    stdin: { contents: entry, resolveDir: PROJECT },
    alias: Object.fromEntries(SINGLE_INSTANCE.map((name) => [name, name])),
    plugins: [withoutNode(sources)],
    logLevel: 'silent',
    write: false,
    metafile: true,
  });
  return { script: outputFiles[0].text, inputs: Object.keys(Object.values(metafile.outputs)[0].inputs) };
}

/** A path as a string in generated code. */
export function quoted(...parts: readonly string[]): string {
  return JSON.stringify(join(...parts));
}

function withoutNode({ virtualPath, changed }: Sources): Plugin {
  const builtin = new RegExp(`^(?:node:.*|${builtinModules.join('|')})$`);
  return {
    name: 'without-node',
    setup(build) {
      build.onResolve({ filter: builtin }, ({ path }) => ({ path: path.replace(/^node:/, ''), namespace: 'node' }));
      build.onLoad({ filter: /./, namespace: 'node' }, async ({ path }) => {
        const provided = join(WORKER, 'node', `${path.replace('/', '-')}.ts`);
        return partialModule(`node:${path}`, await import(`node:${path}`), existsSync(provided) ? provided : null);
      });
      build.onResolve({ filter: /^crosscore(?:\/|$)/ }, ({ path, importer }) => {
        const own = ownSource(path, importer);
        return own === null ? undefined : { path: own };
      });
      build.onLoad({ filter: /\.(?:ts|mjs|js)$/, namespace: 'file' }, async ({ path }) => {
        const virtual = virtualPath(path);
        if (virtual === null || path.startsWith(BROWSER)) return undefined;
        if (path === LANGUAGE_MODULE)
          return { contents: `export const LANGUAGE_GLOBALS = ${JSON.stringify(LANGUAGE_GLOBALS)};` };
        const provided = NODE_ONLY.get(path);
        if (provided !== undefined) return partialModule('crosscore', await import(pathToFileURL(path).href), provided);
        const text = changed.get(path) ?? readFileSync(path, 'utf8');
        return { contents: await relocated(text, virtual), loader: 'ts' };
      });
    },
  };
}

/** A module with the names of `real`. Those that the default export of the file `provided` lacks are unavailable. */
function partialModule(name: string, real: object, provided: string | null): OnLoadResult {
  const lines = Object.keys(real).map((key) =>
    key === 'default'
      ? `export default /* @__PURE__ */ unavailable('${name}', members);`
      : `export const ${key} = /* @__PURE__ */ exportOf('${name}', '${key}', members);`,
  );
  const head = [
    `import { exportOf, unavailable } from ${quoted(WORKER, 'unavailable.ts')};`,
    provided === null ? 'const members = {};' : `import members from ${quoted(provided)};`,
  ];
  return { contents: [...head, ...lines].join('\n'), resolveDir: PROJECT };
}

/** Makes a module believe that it is at `virtual`, and import computed addresses through the page's loader. */
async function relocated(text: string, virtual: string): Promise<string> {
  // Most modules have neither `import.meta` nor `import()`, and need not be parsed.
  if (!/\bimport\s*[.(]/.test(text)) return text;
  const { code } = await transform(text, {
    loader: 'ts',
    sourcefile: virtual,
    define: {
      'import.meta.url': JSON.stringify(`file://${encodeURI(virtual)}`),
      'import.meta.dirname': JSON.stringify(posix.dirname(virtual)),
      'import.meta.filename': JSON.stringify(virtual),
    },
  });
  const edits = [...nodesOf(parse(code, { ecmaVersion: 'latest', sourceType: 'module' }))]
    .filter(({ node }) => node.type === 'ImportExpression' && node.source.type !== 'Literal')
    .map(({ node: { start } }) => ({ start, end: start + 'import'.length, code: 'importModule$' }));
  if (edits.length === 0) return code;
  return `${edited(code, edits)}\nimport { importModule as importModule$ } from ${quoted(WORKER, 'modules.ts')};`;
}
