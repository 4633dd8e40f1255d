/** Turns a learner's TypeScript into the JavaScript that is checked and run. All lines keep their numbers. */
import { createRequire } from 'node:module';
import type { AnyNode } from 'acorn';
import { nodesOf } from '../kernel/dialect/nodes.ts';
import { type Edit, edited, type KernelSource, KernelSyntaxError, parseKernel } from '../kernel/dialect/source.ts';

/** @throws KernelSyntaxError */
export function toJavaScript(path: string, text: string): KernelSource {
  return withPublicFields(parseKernel(path, needsCompiler(path, text) ? compiled(text) : text));
}

/** Node.js only erases types: it rejects enums and parameter properties, and keeps a type that is imported as a value. */
function needsCompiler(path: string, text: string): boolean {
  try {
    const { program } = parseKernel(path, text);
    const names = [...nodesOf(program)].filter(({ ancestors }) => ancestors[1]?.type !== 'ImportDeclaration');
    const isUsed = (name: string): boolean =>
      names.some(({ node }) => node.type === 'Identifier' && node.name === name);
    return program.body.some(
      (node) => node.type === 'ImportDeclaration' && node.specifiers.some(({ local }) => !isUsed(local.name)),
    );
  } catch (error) {
    if (!(error instanceof KernelSyntaxError)) throw error;
    if (/namespace/.test(error.message) || !/strip-only|strip mode/.test(error.message)) throw error; // Sucrase drops namespaces
    return true;
  }
}

/** Sucrase keeps line numbers, and needs no child process, which the grading of a class forbids. */
export function compiled(text: string): string {
  const { transform } = createRequire(import.meta.url)('sucrase') as typeof import('sucrase');
  try {
    return transform(text, { transforms: ['typescript'], disableESTransforms: true }).code;
  } catch (error) {
    const { message, loc } = error as SyntaxError & { loc?: { line: number; column: number } };
    throw new KernelSyntaxError(message, loc?.line ?? 1, loc?.column ?? 1);
  }
}

/** `#votes` becomes a property, because a grader copies and compares the state of nodes. */
function withPublicFields(source: KernelSource): KernelSource {
  const edits = [...nodesOf(source.program)].flatMap(({ node, ancestors }): Edit[] => {
    if (node.type !== 'PrivateIdentifier') return [];
    const name = `${node.name}$${ancestors.findLast((one) => declares(one, node.name))?.start}`;
    return [{ ...node, code: ancestors.at(-1)?.type === 'BinaryExpression' ? `'${name}'` : name }];
  });
  return edits.length === 0 ? source : parseKernel(source.path, edited(source.stripped, edits));
}

function declares(node: AnyNode, name: string): boolean {
  const members = node.type === 'ClassBody' ? node.body : [];
  return members.some(
    (member) => 'key' in member && member.key.type === 'PrivateIdentifier' && member.key.name === name,
  );
}
