/** An exercise's typical mistakes quote its solution, and only `selfcheck` needs them, so students do not get them. */
import { readFileSync } from 'node:fs';
import { type AnyNode, parse } from 'acorn';
import { nodesOf } from '../kernel/dialect/nodes.ts';
import { edited } from '../kernel/dialect/source.ts';
import { ContractError } from '../kernel/registry.ts';
import type { FoundExercise } from './find.ts';
import { toJavaScript } from './to-javascript.ts';

/** Returns the declaration with an empty list. The bundler then drops the constants and imports that only it used. */
export function withoutMistakes(path: string): string {
  const { stripped, program } = toJavaScript(path, readFileSync(path, 'utf8'));
  const edits = [...nodesOf(program)].flatMap(({ node, ancestors }) => {
    if (keyOf(node) !== 'mistakes') return [];
    const owner = ancestors.at(-1);
    const keys = owner?.type === 'ObjectExpression' ? owner.properties.map(keyOf) : [];
    const isExported = ancestors[1]?.type === 'ExportDefaultDeclaration' && ancestors.length <= 4;
    return isExported || keys.includes('hints') ? [{ start: node.start, end: node.end, code: 'mistakes: []' }] : [];
  });
  return edited(stripped, edits);
}

export function keyOf(node: AnyNode): string | null {
  if (node.type !== 'Property') return null;
  if (node.key.type === 'Literal') return String(node.key.value);
  return node.key.type === 'Identifier' && !node.computed ? node.key.name : null;
}

/** @throws ContractError if the bundled script still has a mistake's name and the text that it replaces. */
export function rejectQuotedSolutions(exercises: readonly FoundExercise[], script: string): void {
  if (exercises.every(({ exercise }) => exercise.mistakes.length === 0)) return;
  const strings = new Set<unknown>();
  parse(script, {
    ecmaVersion: 'latest',
    sourceType: 'module',
    onToken: (token) => strings.add(Reflect.get(token, 'value')),
  });
  for (const { exercise } of exercises) {
    const kept = exercise.mistakes.find(
      ({ name, replace }) => strings.has(name) && replace.some(([text]) => strings.has(text)),
    );
    if (kept)
      throw new ContractError(
        `Exercise ${exercise.id} would give its solution away in the mistake '${kept.name}'. List its mistakes in exercise.ts, as \`mistakes: [ … ]\` beside \`hints\`.`,
      );
  }
}
