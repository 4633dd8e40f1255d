/** Turns a module and all that it imports into code whose module state can be reset for each execution. */
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { SourceMap } from 'node:module';
import { dirname, extname, join, relative, resolve, sep } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { compileFunction } from 'node:vm';
import { build, type Loader, type Plugin } from 'esbuild';
import { PROJECT } from '../../io/paths.mjs';
import type { KernelSource } from '../../kernel/dialect/source.ts';
import { isRacy } from '../explore/compile/racy.ts';
import { builtin, FOR_LIBRARY } from './node/builtins.ts';
import type { MainModule } from './node/worker.ts';
import { type Instrumenter, rewrite, type Source } from './rewrite.ts';

export interface Place {
  /** Relative to the project. */
  readonly file: string;
  readonly line: number;
  /** The line itself; empty outside the bundle. */
  readonly text: string;
}

export interface Bundle {
  /** Twelve hexadecimal digits that depend on the code. */
  readonly identity: string;
  /** Evaluates all modules again, which ends the last instance, and returns the exports. `globals` must have the same keys in each call. */
  evaluate(globals: Readonly<Record<string, unknown>>): unknown;
  /** Likewise for a thread's main module. Without one, the entry is only imported. It may await. Absent: there is only the bundled code. */
  run?(
    globals: Readonly<Record<string, unknown>>,
    main?: MainModule | 'entry',
  ): Promise<{ readonly exports?: unknown }>;
  /** The places in the sources and in crosscore's tests that a stack trace passes through, innermost first. */
  placesIn(stack: string): Place[];
}

export interface BundleOptions {
  /** Adds code of its own. */
  readonly instrument?: Instrumenter;
  /** Creates functions and classes only once, which is faster. Only for code that stores nothing in their properties. */
  readonly reusesFunctions?: boolean;
}

export const LIBRARY = join(PROJECT, 'src') + sep;
const TESTS = join(PROJECT, 'test') + sep;
const LOADERS: Readonly<Record<string, Loader>> = { '.ts': 'ts', '.mts': 'ts', '.cts': 'ts', '.tsx': 'tsx' };

const SOURCES: Plugin = {
  name: 'sources',
  setup(builder) {
    builder.onResolve({ filter: /^node:/ }, ({ path, importer }) =>
      importer.startsWith(LIBRARY) ? { path: FOR_LIBRARY + path, external: true } : undefined,
    );
    builder.onLoad({ filter: /\.(?:[cm]?[jt]s|tsx)$/ }, ({ path }) => {
      const marked = withMarks(readFileSync(path, 'utf8'));
      const text = path.startsWith(LIBRARY) ? withOwnImports(marked, path) : marked;
      // Without WebAssembly, the library runs its algorithms in JavaScript.
      const isLibrary = path.startsWith(LIBRARY) && text.includes('new WebAssembly.');
      return { loader: LOADERS[extname(path)] ?? 'js', contents: isLibrary ? `${text}\nvar WebAssembly;` : text };
    });
  },
};

/** The library starts threads from its own files, and imports the user's modules through the thread's loader. */
function withOwnImports(source: string, path: string): string {
  return source
    .replaceAll('import.meta.url', JSON.stringify(pathToFileURL(path).href))
    .replaceAll('await import(', 'await $import(');
}

/** Applies `[explored as N]` and `[racy: NAME]` (docs/reference/dialect.md), as the model checker of the algorithms does. */
export function withMarks(source: string): string {
  const text = source.includes('[explored as')
    ? source.replace(/ = [^;\n]+;(?=.*\[explored as (-?\d+)\])/g, ' = $1;')
    : source;
  return text.includes('[racy:') ? withRacyLoads(withRacyReads(text)) : text;
}

function withRacyReads(text: string): string {
  return text.replace(/([\w.#]+)\[(\w+)\]/g, (read, words, index, at) =>
    isRacy({ text } as KernelSource, at, read) ? `$racyRead(${words}, ${index})` : read,
  );
}

function withRacyLoads(text: string): string {
  return text.replace(/Atomics\.load(?=(\([^;\n]*))/g, (load, args, at) =>
    isRacy({ text } as KernelSource, at, args) ? '$racyRead' : load,
  );
}

/** @param entries - of a list, the exports are the modules, named `m0`, `m1` and so on. */
export async function bundle(entries: string | readonly string[], options: BundleOptions = {}): Promise<Bundle> {
  const paths = [entries].flat();
  const [entry] = paths;
  const [filename, folder] = [entry, dirname(entry)].map((path) => JSON.stringify(path));
  const contents = paths.map((path, i) => `export * as m${i} from ${JSON.stringify(path)};`).join('');
  const { outputFiles } = await build({
    ...(typeof entries === 'string' ? { entryPoints: paths } : { stdin: { contents, resolveDir: PROJECT } }),
    absWorkingDir: PROJECT,
    outfile: resolve(PROJECT, 'bundle.js'),
    write: false,
    bundle: true,
    platform: 'node',
    format: 'esm',
    target: `node${process.versions.node}`,
    supported: { 'dynamic-import': false, 'top-level-await': false, hashbang: false },
    sourcemap: 'external',
    logLevel: 'silent',
    define: {
      'import.meta': `{ "url": "${pathToFileURL(entry)}", "filename": ${filename}, "dirname": ${folder} }`,
    },
    plugins: [SOURCES],
  });
  const [map, { text }] = outputFiles;
  const payload = JSON.parse(map.text);
  const sourceMap = new SourceMap(payload);
  const lines = text.split('\n');
  const originOf = (line: number): Omit<Place, 'text'> | undefined => {
    if (line > lines.length) return undefined; // added by `compile`
    const found = sourceMap.findEntry(line - 1, firstColumn(lines[line - 1]));
    return 'originalSource' in found ? { file: found.originalSource, line: found.originalLine + 1 } : undefined;
  };
  const textAt = ({ file, line }: Omit<Place, 'text'>): string =>
    payload.sourcesContent[payload.sources.indexOf(file)]?.split('\n', line)[line - 1]?.trim() ?? '';
  const source: Source = {
    textOf: ({ start, end }) => text.slice(start, end),
    placeOf({ loc }) {
      const origin = originOf(loc!.start.line);
      return origin ? `${origin.file}:${origin.line}` : '';
    },
  };
  const code = rewrite(text, source, options.instrument, options.reusesFunctions ?? false);
  let load: ((globals: object) => unknown) | undefined;
  const identity = createHash('sha256').update(text).digest('hex').slice(0, 12);
  const script = `bundle-${identity}`;
  return {
    identity,
    evaluate(globals) {
      load ??= compile(code, Object.keys(globals), script);
      return load(globals);
    },
    placesIn: (stack) =>
      [...stack.matchAll(/([^\s(]+):(\d+):\d+\)?$/gm)].flatMap(([, file, line]): Place[] => {
        const origin = file === script ? originOf(Number(line)) : undefined;
        if (origin) return [{ ...origin, text: textAt(origin) }];
        const path = file.startsWith('file:') ? fileURLToPath(file) : file;
        return path.startsWith(TESTS)
          ? [{ file: relative(PROJECT, path).replaceAll(sep, '/'), line: Number(line), text: '' }]
          : [];
      }),
  };
}

/** Where to look a line of esbuild's output up in its source map. The brace before `else if` may come from an earlier line. */
export function firstColumn(line: string): number {
  return /^\s*(?:\} else if \()?/.exec(line)![0].length;
}

/** Returns a function that assigns the globals and runs the steps of rewrite.ts. It adds no line to the code. */
function compile(code: string, globals: readonly string[], filename: string): (globals: object) => unknown {
  const before = `'use strict'; let ${globals}, $exports; const $steps = [];`;
  const after = `return (all) => { ({ ${globals} } = all); for (const step of $steps) step(); return $exports; };`;
  return compileFunction(`${before} {${code}} ${after}`, ['require'], { filename })(builtin);
}
