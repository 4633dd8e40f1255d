/** A module in one execution of one thread. Its code, as transform.ts has rewritten it, knows it as `$module`. */
import { notModelled } from '../node/gaps.ts';
import type { Globals } from '../node/globals.ts';
import { noteTopLevelCall } from '../node/top-level-calls.ts';
import type { Compiled } from './sources.ts';

type Exports = Record<string, unknown>;

/** What a module needs of its thread. Each `parent` is the URL that specifiers are relative to. */
export interface Linker {
  readonly globals: Globals;
  readonly main: Instance | undefined;
  importNow(specifier: string, parent: string): Instance;
  import(specifier: string, parent: string): Promise<object>;
  resolve(specifier: string, parent: string): string;
  requireFrom(parent: string): object;
  /** Runs the body of a function. */
  evaluate(code: string, parent: string): unknown;
  /** Assigns the imports of all modules again. */
  rebind(): void;
}

export class Instance {
  /** The `module` of CommonJS. */
  readonly module: { exports: Exports; loaded: boolean } = { exports: {}, loaded: false };
  readonly dependencies: Instance[] = [];
  /** Set while it, or a dependency, is in a top-level `await`. */
  pending: Promise<void> | undefined;
  bind: (() => void) | undefined;
  readonly #linker: Linker;
  readonly #url: string;
  readonly #base: string;
  #compiled: Compiled | undefined;
  #isModule = false;
  #namespace: Exports | undefined;
  #meta: object | undefined;
  /** Whether a module has imported it before it was evaluated. */
  #isInCycle = false;

  /** @param base - the URL of the file that its specifiers are relative to. */
  constructor(linker: Linker, url: string, base = url) {
    this.#linker = linker;
    this.#url = url;
    this.#base = base;
  }

  /** What `import * as` gives. */
  get namespace(): Exports {
    if (this.#isModule) return this.module.exports;
    this.#namespace ??= new Proxy(Object.assign({}, this.module.exports, { default: this.get('default') }), {
      get: (_, name) => (name === 'then' ? undefined : this.get(name as string)),
    });
    return this.#namespace;
  }

  /** What `require` gives. */
  get required(): unknown {
    const { exports } = this.module;
    if (!this.#isModule) return exports;
    if ('module.exports' in exports) return exports['module.exports'];
    if (!('default' in exports)) return exports;
    this.#namespace ??= Object.defineProperties({ __esModule: true }, Object.getOwnPropertyDescriptors(exports));
    return this.#namespace;
  }

  get meta(): object {
    const { filename, dirname } = this.#compiled!;
    const resolve = (specifier: string): string => this.#linker.resolve(specifier, this.#base);
    this.#meta ??= { url: this.#url, filename, dirname, main: this.#linker.main === this, resolve };
    return this.#meta;
  }

  get Function(): unknown {
    const create = (parts: unknown[]): unknown =>
      this.#linker.evaluate(`return function anonymous(${parts.slice(0, -1)}) {${parts.at(-1) ?? ''}\n}`, this.#base);
    return new Proxy(Function, {
      apply: (_, __, parts) => create(parts),
      construct: (_, parts) => create(parts) as object,
    });
  }

  get eval(): unknown {
    return this.#linker.evaluate('return function () { return eval(arguments[0]); }', this.#base);
  }

  get(name: string, importer?: Instance): unknown {
    const { exports } = this.module;
    const compiled = importer ? importer.#compiled : undefined;
    if (compiled?.isTranspiled && exports?.__esModule && name in exports) return exports[name];
    return name === 'default' && !this.#isModule ? exports : exports?.[name];
  }

  import(specifier: unknown): Promise<object> {
    return this.#linker.import(String(specifier), this.#base);
  }

  declare(exports: Exports, bind: () => void): void {
    this.module.exports = exports;
    this.bind = bind;
  }

  called(result: unknown): void {
    if (this.#linker.main === this) noteTopLevelCall(result);
  }

  initialized(): void {
    if (this.#isInCycle) this.#linker.rebind();
  }

  changed<T>(value: T): T {
    if (this.#isInCycle || this.module.loaded) this.#linker.rebind();
    return value;
  }

  /** For a module that is not compiled here. */
  provide(exports: object, isModule: boolean): void {
    Object.assign(this.module, { exports, loaded: true });
    this.#isModule = isModule;
  }

  evaluate(compiled: Compiled): void {
    const { module } = this;
    const { filename, dirname } = compiled;
    this.#compiled = compiled;
    this.#isModule = compiled.isModule;
    const code = compiled.instantiate(this.#linker.globals, this);
    if (compiled.isModule) {
      this.#link(compiled, code() as Generator);
      return;
    }
    const require = this.#linker.requireFrom(this.#base);
    const parent = this.#linker.main === this ? null : notModelled('module.parent');
    Object.assign(module, { id: filename, parent, filename, path: dirname, paths: [], children: [], require });
    code.call(module.exports, module.exports, require, module, filename, dirname);
    module.loaded = true;
  }

  #link({ imports, stars, isAsync }: Compiled, body: Generator): void {
    const { module, dependencies } = this;
    body.next();
    for (const [at, specifier] of imports.entries()) {
      const dependency = this.#linker.importNow(specifier, this.#base);
      dependency.#isInCycle ||= !dependency.module.loaded;
      dependencies.push(dependency);
      if (stars.includes(at)) this.#exportAll(dependency);
      this.initialized();
    }
    const run = (): unknown => {
      this.bind!();
      this.initialized();
      return body.next();
    };
    const finish = (): void => {
      module.loaded = true;
      this.pending = undefined;
    };
    const awaited = dependencies.flatMap(({ pending }) => pending ?? []);
    if (isAsync || awaited.length > 0) this.pending = Promise.all(awaited).then(run).then(finish);
    else {
      run();
      finish();
    }
  }

  #exportAll(from: Instance): void {
    const { exports } = this.module;
    for (const name of Object.keys(from.module.exports))
      if (name !== 'default' && !Object.hasOwn(exports, name))
        Object.defineProperty(exports, name, { get: () => from.get(name), enumerable: true });
  }
}
