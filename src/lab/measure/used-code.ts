/** Finds the statements that a module's exports can reach, as a bundler's tree shaking does. */
import { existsSync, readFileSync } from 'node:fs';
import { fileURLToPath, pathToFileURL } from 'node:url';
import type { AnyNode, Property } from 'acorn';
import { ownSource } from '../../io/paths.mjs';
import { type Binding, type ModuleCode, NAMESPACE, parseModule, readStatement } from './module-code.ts';

/** It imports the class of every object, but runs only that of an object which other code has created. */
const OPENER = '/src/library/open.ts';

/** The library's table of all algorithms, and the function that looks one up by kind and name. */
const ALGORITHMS = { file: '/src/library/compiled.ts', table: 'ALGORITHMS', lookup: 'algorithmOf' };

/** The library starts a thread with `entryPoint('pool/pool-worker')`. */
const THREAD_STARTER = 'entryPoint';

const assemblyScriptTexts = new Map<string, string | null>();

/** Returns the tokens of a `.wasm.ts` file, which no JavaScript parser reads, or `null` if it does not exist. */
function assemblyScriptText(path: string): string | null {
  if (!assemblyScriptTexts.has(path)) {
    const code = existsSync(path) ? readFileSync(path, 'utf8') : '';
    const tokens = code.replaceAll(/\/\/.*|\/\*[\s\S]*?\*\//g, ' ').match(/\w+|\S/g);
    assemblyScriptTexts.set(path, tokens?.join(' ') ?? null);
  }
  return assemblyScriptTexts.get(path) ?? null;
}

export class UsedCode {
  readonly #sources: ReadonlyMap<string, string>;
  readonly #isWasm: boolean;
  /** Each statement where it is first used, and its index for each later use. No part names a file. */
  readonly #parts: (string | number)[] = [];
  readonly #indexes = new Map<string, Map<AnyNode, number>>();
  readonly #wholeModules = new Set<string>();
  readonly #strings = new Set<string>();
  readonly #kinds = new Set<string>();
  #table: { readonly url: string; readonly statement: AnyNode } | null = null;

  /**
   * @param sources - JavaScript by URL.
   * @param isWasm - `.wasm.ts` files replace their JavaScript variants.
   */
  constructor(sources: ReadonlyMap<string, string>, isWasm: boolean) {
    this.#sources = sources;
    this.#isWasm = isWasm;
  }

  addModule(url: string): void {
    if (this.#wholeModules.has(url)) return;
    this.#wholeModules.add(url);
    const module = this.#parse(url);
    if (module === null) {
      // Its imports are unknown, so all sources count.
      this.#parts.push(...[...this.#sources.values()].map((code) => code.replaceAll('\r', '')));
      return;
    }
    for (const name of [...module.exports.keys()].sort()) {
      this.#parts.push(name);
      this.#addExport(url, name);
    }
    for (const specifier of module.reexported) this.#addBinding(url, { specifier, name: NAMESPACE });
    this.#enter(url);
  }

  /** Adds what prepares a kernel's memory in JavaScript: the descriptor and `init`, without the other exported functions. */
  addSetup(url: string): void {
    const module = this.#parse(url);
    const descriptor = module?.declarations.get('default');
    if (!module || !descriptor) {
      this.addModule(url);
      return;
    }
    const { text, names } = readStatement(descriptor);
    const listed = shorthandNames(descriptor);
    this.#parts.push(text);
    for (const name of names) {
      const isOperation = name !== 'init' && listed.includes(name) && module.exports.has(name);
      if (!isOperation) this.#addName(url, name);
    }
  }

  text(): string {
    if (this.#table) this.#addAlgorithms(this.#table.url, this.#table.statement);
    return this.#parts.join('\n');
  }

  /** An entry of the table counts if the code looks up its kind and mentions its name. */
  #addAlgorithms(url: string, table: AnyNode): void {
    const list = table.type === 'VariableDeclaration' ? table.declarations[0].init : null;
    const entries = list?.type === 'ArrayExpression' ? list.elements.filter((entry) => entry !== null) : [];
    const used = entries.filter((entry) => {
      const [variable] = readStatement(entry).names;
      const target = this.#resolve(url, this.#parse(url)?.imports.get(variable)?.specifier ?? '');
      const descriptor = target === null ? undefined : this.#parse(target)?.declarations.get('default');
      const kind = descriptor && stringField(descriptor, 'kind');
      const name = descriptor && stringField(descriptor, 'name');
      return (!kind || this.#kinds.has(kind)) && (!name || this.#strings.has(name));
    });
    // Another algorithm may change the table's order.
    used.sort((a, b) => (readStatement(a).text < readStatement(b).text ? -1 : 1));
    for (const entry of used) this.#addStatement(url, entry);
  }

  #addBinding(url: string, { specifier, name }: Binding): void {
    if (specifier === undefined) {
      this.#addName(url, name);
      return;
    }
    const target = url.endsWith(OPENER) ? null : this.#resolve(url, specifier);
    if (target === null) {
      this.#parts.push(specifier.startsWith('.') ? name : `${specifier} ${name}`);
      return;
    }
    const variant = this.#isWasm ? assemblyScriptText(fileURLToPath(target).replace(/\.ts$/, '.wasm.ts')) : null;
    if (variant !== null) this.#parts.push(name, variant);
    else if (name === NAMESPACE) this.addModule(target);
    else this.#addExport(target, name);
  }

  #addExport(url: string, name: string): void {
    const binding = this.#parse(url)?.exports.get(name);
    if (binding) this.#addBinding(url, binding);
    else this.addModule(url); // it comes from an `export *`
    this.#enter(url);
  }

  #addName(url: string, name: string): void {
    const module = this.#parse(url);
    const imported = module?.imports.get(name);
    if (imported) this.#addBinding(url, imported);

    const statement = module?.declarations.get(name);
    if (statement === undefined) return;
    if (name === ALGORITHMS.table && url.endsWith(ALGORITHMS.file)) this.#table = { url, statement };
    else this.#addStatement(url, statement);
  }

  #addStatement(url: string, statement: AnyNode): void {
    const indexes = this.#enter(url);
    const index = indexes.get(statement);
    if (index !== undefined) {
      this.#parts.push(index);
      return;
    }
    const { text, names, strings, calls } = readStatement(statement);
    indexes.set(statement, this.#parts.length);
    this.#parts.push(text);

    for (const name of names) this.#addName(url, name);
    for (const string of strings) this.#strings.add(string);
    for (const { callee, argument } of calls) {
      if (callee === ALGORITHMS.lookup) this.#kinds.add(argument);
      if (callee === 'URL') this.#addLoaded(url, argument);
      if (callee === THREAD_STARTER) this.#addLoaded(url, `../${argument}.ts`);
    }
  }

  #addLoaded(url: string, specifier: string): void {
    const target = this.#resolve(url, specifier);
    if (target !== null) this.addModule(target);
  }

  /** Adds a module's effects when it is first used. Returns the indexes of its statements. */
  #enter(url: string): Map<AnyNode, number> {
    const known = this.#indexes.get(url);
    if (known) return known;
    const indexes = new Map<AnyNode, number>();
    this.#indexes.set(url, indexes);
    for (const effect of this.#parse(url)?.effects ?? []) {
      if (effect.type === 'ImportDeclaration') this.#addLoaded(url, String(effect.source.value));
      else this.#addStatement(url, effect);
    }
    return indexes;
  }

  /** Returns `null` for packages and `#subject`. */
  #resolve(url: string, specifier: string): string | null {
    const named = URL.parse(specifier, url)?.href;
    if (named !== undefined && this.#sources.has(named)) return named;
    const own = ownSource(specifier, fileURLToPath(url));
    const target = own === null ? null : pathToFileURL(own).href;
    return target !== null && this.#sources.has(target) ? target : null;
  }

  #parse(url: string): ModuleCode | null {
    return parseModule(this.#sources.get(url) ?? '');
  }
}

function fieldsOf(descriptor: AnyNode): Property[] {
  const value = descriptor.type === 'ExportDefaultDeclaration' ? descriptor.declaration : null;
  return value?.type === 'ObjectExpression' ? value.properties.filter((field) => field.type === 'Property') : [];
}

function shorthandNames(descriptor: AnyNode): string[] {
  return fieldsOf(descriptor).flatMap(({ key, shorthand }) => (shorthand && key.type === 'Identifier' ? key.name : []));
}

function stringField(descriptor: AnyNode, name: string): string | undefined {
  const field = fieldsOf(descriptor).find(({ key }) => key.type === 'Identifier' && key.name === name);
  return field?.value.type === 'Literal' ? String(field.value.value) : undefined;
}
