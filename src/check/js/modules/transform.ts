/**
 * Turns one file into a function that can be evaluated again and again, line for line and with the checkpoints of
 * rewrite.ts. The function reaches its module through `$module` (instance.ts).
 *
 * An ES module becomes a generator, which declares its exports, yields while its dependencies are evaluated, and then
 * runs. Imports are variables that are assigned again whenever an export changes.
 */
import { type AnyNode, type Identifier, type Literal, type Program, parse } from 'acorn';
import { checkpointAround, namesIn, replacingChildren } from '../rewrite.ts';

export interface Transformed {
  /** A function expression. */
  readonly code: string;
  readonly isModule: boolean;
  /** Whether it has a top-level `await`. */
  readonly isAsync: boolean;
  /** The specifiers of its static imports, and the positions among them of each `export *`. */
  readonly imports: readonly string[];
  readonly stars: readonly number[];
}

/** @param isModule - false: only if its syntax says so. @throws SyntaxError */
export function transform(source: string, isModule: boolean): Transformed {
  const text = source.replace(/^#!/, '//');
  if (!isModule)
    try {
      return new Transformer(text, parse(text, { ecmaVersion: 'latest', sourceType: 'commonjs' })).script();
    } catch (error) {
      if (!(error instanceof SyntaxError)) throw error;
    }
  return new Transformer(text, parse(text, { ecmaVersion: 'latest', sourceType: 'module' })).module();
}

const OWN_FUNCTION = /\b(?:class|function) Function\b/;

function quoted(name: Identifier | Literal): string {
  return JSON.stringify(name.type === 'Identifier' ? name.name : name.value);
}

function declaredBy(node: AnyNode): string[] {
  if (node.type === 'VariableDeclaration') return node.declarations.flatMap(({ id }) => namesIn(id));
  return (node.type === 'FunctionDeclaration' || node.type === 'ClassDeclaration') && node.id ? [node.id.name] : [];
}

class Transformer {
  readonly #text: string;
  readonly #program: Program;
  readonly #imports: string[] = [];
  readonly #stars: number[] = [];
  /** Expressions, by the imported variable and by the quoted name of the export. */
  readonly #bindings = new Map<string, string>();
  readonly #exports = new Map<string, string>();
  #exported: ReadonlySet<string> = new Set();
  #functionDepth = 0;
  #isAsync = false;

  constructor(text: string, program: Program) {
    this.#text = text;
    this.#program = program;
  }

  script(): Transformed {
    const code = `function (exports, require, module, __filename, __dirname) {${this.#body()}\n}`;
    return { code, isModule: false, isAsync: false, imports: [], stars: [] };
  }

  module(): Transformed {
    for (const node of this.#program.body) this.#declare(node);
    this.#exported = new Set(this.#exports.values());
    const body = this.#body();
    const variables = [...this.#bindings.keys()].map((name) => `let ${name};`).join('');
    const getters = [...this.#exports].map(([name, value]) => `get ${name}() { return ${value}; }`);
    // In a cycle, an export may not be initialized yet.
    const bind = [...this.#bindings].map(([name, value]) => `try { ${name} = ${value}; } catch {}`).join('');
    const head = `'use strict'; ${variables} $module.declare({ ${getters} }, () => { ${bind} }); yield;`;
    const code = `${this.#isAsync ? 'async ' : ''}function* () { ${head}${body}\n}`;
    return { code, isModule: true, isAsync: this.#isAsync, imports: this.#imports, stars: this.#stars };
  }

  #declare(node: AnyNode): void {
    const at = 'source' in node && node.source ? this.#imports.push(String((node.source as Literal).value)) - 1 : -1;
    const from = `$module.dependencies[${at}]`;
    if (node.type === 'ImportDeclaration')
      for (const one of node.specifiers) {
        const name = one.type === 'ImportSpecifier' ? quoted(one.imported) : '"default"';
        this.#bindings.set(
          one.local.name,
          one.type === 'ImportNamespaceSpecifier' ? `${from}.namespace` : `${from}.get(${name}, $module)`,
        );
      }
    else if (node.type === 'ExportAllDeclaration') {
      if (node.exported) this.#exports.set(quoted(node.exported), `${from}.namespace`);
      else this.#stars.push(at);
    } else if (node.type === 'ExportDefaultDeclaration')
      this.#exports.set('"default"', declaredBy(node.declaration as AnyNode)[0] ?? '$default');
    else if (node.type === 'ExportNamedDeclaration') {
      for (const name of node.declaration ? declaredBy(node.declaration) : []) this.#exports.set(`"${name}"`, name);
      for (const { exported, local } of node.specifiers)
        this.#exports.set(
          quoted(exported),
          node.source ? `${from}.get(${quoted(local)}, $module)` : (local as Identifier).name,
        );
    }
  }

  #body(): string {
    return this.#children({ ...this.#program, start: 0, end: this.#text.length });
  }

  #children(node: AnyNode): string {
    const depth = Number(node.type.includes('Function'));
    this.#functionDepth += depth;
    const code = replacingChildren(this.#text, node, (child) => this.#node(child, node));
    this.#functionDepth -= depth;
    return code;
  }

  #node(node: AnyNode, parent: AnyNode): string {
    const awaits =
      node.type === 'AwaitExpression' ||
      (node.type === 'ForOfStatement' && node.await) ||
      (node.type === 'VariableDeclaration' && node.kind === 'await using');
    this.#isAsync ||= awaits && this.#functionDepth === 0;
    const code = this.#replaced(node, parent);
    const wrapping = checkpointAround(node, parent);
    if (!wrapping) return code;
    if (node.type !== 'BlockStatement' || !parent.type.includes('Function')) return wrapping[0] + code + wrapping[1];
    // A further block would change the scope of the function's declarations, and disable its directive.
    const isStrict = node.body.some((one) => 'directive' in one && one.directive === 'use strict');
    return `{${isStrict ? "'use strict';" : ''}$checkpoint();${code.slice(1)}`;
  }

  #replaced(node: AnyNode, parent: AnyNode): string {
    switch (node.type) {
      case 'ImportDeclaration':
      case 'ExportAllDeclaration':
      case 'ExportNamedDeclaration':
      case 'ExportDefaultDeclaration':
        return this.#withoutKeywords(node);
      case 'VariableDeclaration':
      case 'ClassDeclaration': {
        const isExported =
          /^Program|^Export/.test(parent.type) && declaredBy(node).some((name) => this.#exported.has(name));
        return this.#children(node) + (isExported ? ';$module.initialized();' : '');
      }
      case 'AssignmentExpression':
      case 'UpdateExpression': {
        const target = 'left' in node ? node.left : node.argument;
        const isExported =
          target.type !== 'MemberExpression' && namesIn(target).some((name) => this.#exported.has(name));
        return isExported ? ` $module.changed(${this.#children(node)}/*$*/)` : this.#children(node);
      }
      case 'CallExpression': {
        const isAtTopLevel = this.#functionDepth === 0 && parent.type === 'ExpressionStatement';
        return isAtTopLevel ? ` $module.called(${this.#children(node)}/*$*/)` : this.#children(node);
      }
      case 'ImportExpression':
        return `$module.${this.#children(node)}`;
      case 'MetaProperty':
        return node.meta.name === 'import' ? '$module.meta' : this.#children(node);
      case 'Identifier': {
        // Code from a string must be instrumented too, and see the simulated globals.
        const isCalled =
          node.name === 'Function' && 'callee' in parent && parent.callee === node && !OWN_FUNCTION.test(this.#text);
        const isIndirect = node.name === 'eval' && parent.type === 'SequenceExpression';
        return isCalled || isIndirect ? `$module.${node.name}` : node.name;
      }
      default:
        return this.#children(node);
    }
  }

  /** What remains of an import or export, on the same lines. */
  #withoutKeywords(node: AnyNode): string {
    const lineBreaks = (from: number, to: number): string => this.#text.slice(from, to).replace(/[^\n]/g, '');
    const inner = ('declaration' in node ? node.declaration : undefined) as AnyNode | undefined;
    if (!inner) return `;${lineBreaks(node.start, node.end)}`;
    const code = lineBreaks(node.start, inner.start) + this.#node(inner, node) + lineBreaks(inner.end, node.end);
    const isAnonymous = node.type === 'ExportDefaultDeclaration' && declaredBy(inner).length === 0;
    return isAnonymous ? `;const $default = { default: (${code}) }.default;$module.initialized();` : `;${code}`;
  }
}
