/**
 * Rewrites a bundled module, line for line.
 *
 * Each function entry, also of a built-in one with arguments, calls `$checkpoint`, and each loop iteration `$iteration`.
 *
 * Calling the functions in `$steps` in order resets all module state. Usually there is one, with all the code. If functions
 * are reused, each top-level statement becomes a step, and functions and classes without static state are created only
 * once: V8 then keeps their optimized code, which makes an execution faster than a fresh evaluation.
 */
import { type AnyNode, parse, type VariableDeclarator } from 'acorn';

/** Text to put around a node. It must not contain a line break. */
export type Wrapping = readonly [before: string, after: string];

export type Instrumenter = (node: AnyNode, parent: AnyNode, source: Source) => Wrapping | undefined;

export interface Source {
  textOf(node: AnyNode): string;
  /** `src/library/rings/ring.ts:12`. */
  placeOf(node: AnyNode): string;
}

export function rewrite(
  text: string,
  source: Source,
  instrument: Instrumenter | undefined,
  reusesFunctions: boolean,
): string {
  const step = (code: string): string => (reusesFunctions ? asStep(code) : `${code};`);
  const program = parse(text, { ecmaVersion: 'latest', sourceType: 'module', locations: true });
  /** The variables whose values differ between executions. */
  const resetNames = new Set<string>();
  const withChildren = (node: AnyNode): string => replacingChildren(text, node, instrumented);
  const instrumented = (node: AnyNode, parent: AnyNode): string =>
    [instrument?.(node, parent, source), checkpointAround(node, parent)].reduce(
      (code, wrapping) => (wrapping ? wrapping[0] + code + wrapping[1] : code),
      parent === program ? topLevel(node) : withChildren(node),
    );
  const declaration = (declarator: VariableDeclarator): string => {
    const names = namesIn(declarator.id);
    const assignment = declarator.init ? withChildren(declarator) : `${names} = undefined`;
    if (isStatelessClass(declarator, resetNames, source)) return `let ${names}; ${step(`${names} ?? (${assignment})`)}`;
    for (const name of names) resetNames.add(name);
    return `let ${names}; ${step(`(${assignment})`)}`;
  };
  const topLevel = (node: AnyNode): string => {
    const { textOf } = source;
    const lineBreaks = textOf(node).replace(/[^\n]/g, '');
    switch (node.type) {
      case 'FunctionDeclaration':
        return withChildren(node);
      case 'VariableDeclaration':
        return reusesFunctions ? node.declarations.map(declaration).join('') : withChildren(node);
      case 'ImportDeclaration': {
        const imports = node.specifiers.map((one) => {
          const member = 'imported' in one ? `.${textOf(one.imported)}` : '';
          return `let ${one.local.name}; ${step(`${one.local.name} = require(${textOf(node.source)})${member}`)}`;
        });
        return imports.join('') + lineBreaks;
      }
      case 'ExportNamedDeclaration': {
        const fields = node.specifiers.map(({ exported, local }) => `${textOf(exported)}: ${textOf(local)}`);
        return step(`$exports = { ${fields} }`) + lineBreaks;
      }
      default:
        return step(withChildren(node));
    }
  };
  return reusesFunctions ? withChildren(program) : asStep(`${withChildren(program)}\n`);
}

/** The text of a node, with that of each child replaced. */
export function replacingChildren(
  text: string,
  node: AnyNode,
  replace: (child: AnyNode, parent: AnyNode) => string,
): string {
  let code = '';
  let copied = node.start;
  for (const child of childrenOf(node)) {
    // Both parts of `{ name }` and `{ name = 1 }` begin at the same place.
    if (child.start < copied) continue;
    code += text.slice(copied, child.start) + replace(child, node);
    copied = child.end;
  }
  return code + text.slice(copied, node.end);
}

function asStep(code: string): string {
  return `$steps.push(() => { ${code} });`;
}

/** In the order of the text; of two that begin at the same place, the longer one first. */
function childrenOf(node: AnyNode): AnyNode[] {
  const children: AnyNode[] = Object.values(node).flat();
  return children.filter((child) => child?.type).sort((a, b) => a.start - b.start || b.end - a.end);
}

/** The variables that a pattern declares. */
export function namesIn(pattern: AnyNode): string[] {
  if (pattern.type === 'Identifier') return [pattern.name];
  if (pattern.type === 'Property') return namesIn(pattern.value);
  return pattern.type === 'AssignmentPattern' ? namesIn(pattern.left) : childrenOf(pattern).flatMap(namesIn);
}

function isStatelessClass({ init }: VariableDeclarator, resetNames: ReadonlySet<string>, { textOf }: Source): boolean {
  if (init?.type !== 'ClassExpression' || (init.superClass && resetNames.has(textOf(init.superClass)))) return false;
  return init.body.body.every(
    (member) => member.type === 'MethodDefinition' || (member.type === 'PropertyDefinition' && !member.static),
  );
}

/** Keeps what a loop or an `import()` needs if the code is evaluated again. */
export function withoutCheckpoints(code: string): string {
  return code.replace(
    /\(\$checkpoint\(\), |\$checkpoint\((?:\(|\);)| ?\$module\.(?:called|changed)\(|\/\*\$\*\/\)/g,
    '',
  );
}

/** For a text that quotes instrumented code, as the message of `assert` and the source of a function do. */
export function withoutInstrumentation(text: string): string {
  return withoutCheckpoints(text.replace(/\$(?:checkpoint|module\.changed)\(\.\.\.\)/g, '(intermediate value)'))
    .replace(/\{\$iteration\(\);|\/\*\$\*\/\}/g, '')
    .replaceAll('$module.meta', 'import.meta')
    .replaceAll('$module.', '');
}

export function checkpointAround(node: AnyNode, parent: AnyNode): Wrapping | undefined {
  // Built-in functions cannot be instrumented, so each call has a checkpoint after its arguments.
  const isCall = parent.type === 'CallExpression' && (parent.callee as { name?: string }).name !== '$racyRead';
  if (isCall && node === parent.arguments.at(-1) && node.type !== 'SpreadElement')
    return ['$checkpoint((', '/*$*/)/*$*/)'];
  const isBody = /Function|^For|While/.test(parent.type) && 'body' in parent && parent.body === node;
  if (!isBody) return undefined;
  const isExpression = parent.type === 'ArrowFunctionExpression' && parent.expression;
  if (!parent.type.includes('Function')) return ['{$iteration();', '/*$*/}'];
  return isExpression ? ['($checkpoint(), ', '/*$*/)'] : ['{$checkpoint();', '}'];
}
