/** The files of the code under test. Each is resolved and compiled once, when a thread first asks for it. */

import { readFileSync } from 'node:fs';
import { SourceMap } from 'node:module';
import { dirname, relative } from 'node:path';
import { unescape as percentDecoded } from 'node:querystring';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { compileFunction } from 'node:vm';
import { buildSync } from 'esbuild';
import { PROJECT } from '../../../io/paths.mjs';
import { declaredFormat } from '../../../user-modules/commonjs.ts';
import { FRAME } from '../../../user-modules/error-place.ts';
import { withPrelude } from '../../../user-modules/load.ts';
import { buildErrors, type Prepared, type PreparedFile } from '../../../user-modules/prepare.ts';
import { type Bundle, bundle, firstColumn, LIBRARY, type Place, withMarks } from '../bundle.ts';
import { GLOBAL_NAMES, type Globals, globalCopiers } from '../node/globals.ts';
import { withoutInstrumentation } from '../rewrite.ts';
import { running } from '../running.ts';
import { resolve, type Syntax } from './resolve.ts';
import { originalPlaces } from './source-map.ts';
import { type Transformed, transform } from './transform.ts';

export interface Compiled extends Omit<Transformed, 'code'> {
  /** For code that is not a file, a name such as `[eval]`. */
  readonly filename: string;
  readonly dirname: string;
  /** Whether only a compiler could run its imports, which it turns into calls of `require`. */
  readonly isTranspiled: boolean;
  instantiate(globals: Globals, module: object): (...args: unknown[]) => unknown;
}

export const LIBRARY_URL = pathToFileURL(LIBRARY).href;

export function isLibrary(url: string): boolean {
  return url.startsWith(LIBRARY_URL);
}

export class Sources {
  readonly prepared: Prepared;
  /**
   * The parts of crosscore that the code imports, in one bundle: that is many times faster to evaluate. A thread whose main
   * module is one of crosscore's has a bundle that ends with it. The key is that URL, or '' for all other threads.
   */
  readonly #libraries = new Map<string, Bundle>();
  readonly #mains = new Set(['']);
  #bundled: readonly string[] = [];
  readonly #wanted = new Set<string>();
  readonly #resolved = new Map<string, Map<string, string | Error>>();
  readonly #compiled = new Map<string, Compiled>();
  /** By the name of a script in stack traces. */
  readonly #places = new Map<string, (line: number) => Place>();

  constructor(prepared: Prepared) {
    this.prepared = prepared;
  }

  resolve(specifier: string, parent: string, syntax: Syntax): string {
    if (running().has('files') && running().machine.files.hasWritten(specifier, parent))
      running().uses('a module that it has written itself', 'Create that file before the check.');
    if (!this.#resolved.has(parent)) this.#resolved.set(parent, new Map());
    const known = this.#resolved.get(parent)!;
    const key = syntax + specifier;
    try {
      if (!known.has(key)) known.set(key, resolve(specifier, parent, syntax, this.prepared));
    } catch (error) {
      known.set(key, error as Error);
    }
    const found = known.get(key)!;
    if (typeof found !== 'string') throw found;
    return found;
  }

  /** The name of a module among the exports of `library`. If it is missing, the check must be repeated after `bundleMissing`. */
  nameInLibrary(url: string): string {
    this.#wanted.add(url);
    return this.#bundled.includes(url) ? `m${this.#bundled.indexOf(url)}` : running().uses(url);
  }

  /** Likewise. */
  library(main: string): Bundle {
    this.#mains.add(main);
    return this.#libraries.get(main) ?? running().uses(main);
  }

  /** Returns whether anything was missing. */
  async bundleMissing(): Promise<boolean> {
    if (this.#wanted.size === 0) return false;
    if (this.#wanted.size > this.#bundled.length) this.#libraries.clear();
    this.#bundled = [...this.#wanted];
    const missing = [...this.#mains].filter((main) => !this.#libraries.has(main));
    for (const main of missing) {
      const paths = [...this.#bundled, main].filter(Boolean).map((url) => fileURLToPath(url));
      this.#libraries.set(main, await bundle(paths, { reusesFunctions: true }));
    }
    return missing.length > 0;
  }

  file(url: string): Compiled {
    if (!this.#compiled.has(url)) this.#compiled.set(url, this.#read(url));
    return this.#compiled.get(url)!;
  }

  /** Code from a string. */
  text(code: string): Compiled {
    if (!this.#compiled.has(code)) this.#compiled.set(code, this.#compile('[eval]', code, false));
    return this.#compiled.get(code)!;
  }

  placesIn(stack: string): Place[] {
    return stack.split('\n').flatMap((frame) => {
      const [, script, line] = FRAME.exec(frame) ?? [];
      return (
        this.#places.get(script)?.(Number(line)) ?? [...this.#libraries.values()].flatMap((one) => one.placesIn(frame))
      );
    });
  }

  #read(url: string): Compiled {
    const [, type, data] = /^data:(\w+\/javascript[^,]*),(.*)/s.exec(url) ?? [];
    if (type) {
      const text = type.endsWith(';base64') ? Buffer.from(data, 'base64').toString() : percentDecoded(data);
      return this.#compile('[data URL]', text, true);
    }
    if (!url.startsWith('file:')) running().uses(`a module from a ${new URL(url).protocol} URL`);
    const path = fileURLToPath(url);
    if (path.endsWith('.node')) running().uses('a native addon');
    if (path.endsWith('.wasm')) running().uses('WebAssembly');
    const text = readFileSync(path, 'utf8').replace(/^\uFEFF/, '');
    if (path.endsWith('.json')) return this.#compile(path, `module.exports = ${text}`, false);
    const prepared = this.prepared.files.get(url);
    return this.#compile(path, withMarks(text), (prepared?.format ?? declaredFormat(path)) === 'module', prepared);
  }

  #compile(filename: string, text: string, isModule: boolean, prepared?: PreparedFile): Compiled {
    const { script, lineOf } = /\.(?:[cm]?ts|[jt]sx)$/.test(filename)
      ? withoutTypes(filename, text, prepared?.format === 'commonjs')
      : { script: text, lineOf: (line: number) => line };
    const { code, ...transformed } = transform(withPrelude(script, prepared?.prelude ?? ''), isModule);
    const isFile = !filename.startsWith('[');
    const inStacks = transformed.isModule ? pathToFileURL(filename).href : filename;
    const name = isFile ? inStacks : `${filename}${this.#places.size}`;
    // Code from a string may be the source of an instrumented function.
    const lines = (isFile ? text : withoutInstrumentation(text)).split('\n');
    const originalOf = isFile ? originalPlaces(filename, lines) : undefined;
    this.#places.set(name, (generated) => {
      const line = lineOf(generated);
      return (
        originalOf?.(line) ?? {
          file: isFile ? relative(PROJECT, filename) : filename,
          line,
          text: lines[line - 1]?.trim() ?? '',
        }
      );
    });
    const used = GLOBAL_NAMES.filter((global) => code.includes(global) || code.includes('eval('));
    const body = `let { ${used} } = $globals; $copiers.push(() => ({ ${used} } = $globals)); return (${code});`;
    const create = compileFunction(body, ['$globals', '$module', '$copiers'], { filename: name });
    const instantiate: Compiled['instantiate'] = (globals, module) => create(globals, module, globalCopiers());
    const isTranspiled = prepared !== undefined && declaredFormat(filename) === 'commonjs';
    return { ...transformed, isTranspiled, filename, dirname: dirname(filename), instantiate };
  }
}

function withoutTypes(
  path: string,
  text: string,
  isCommonJs: boolean,
): { script: string; lineOf(line: number): number } {
  // Only a file gets the settings of its tsconfig.json.
  const isUnchanged = text === readFileSync(path, 'utf8');
  try {
    const [map, { text: script }] = buildSync({
      ...(isUnchanged ? { entryPoints: [path] } : { stdin: { contents: text, loader: 'ts' } }),
      ...(isCommonJs && { format: 'cjs' }),
      outfile: 'script.js',
      write: false,
      platform: 'node',
      target: `node${process.versions.node}`,
      sourcemap: 'external',
      logLevel: 'silent',
    }).outputFiles;
    const sourceMap = new SourceMap(JSON.parse(map.text));
    const lines = script.split('\n');
    const lineOf = (line: number): number => {
      const found = sourceMap.findEntry(line - 1, firstColumn(lines[line - 1] ?? ''));
      return 'originalLine' in found ? found.originalLine + 1 : line;
    };
    return { script, lineOf };
  } catch (error) {
    return running().giveUp(`cannot be compiled. ${buildErrors(error)?.[0] ?? error}`);
  }
}
