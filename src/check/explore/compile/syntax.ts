/** Syntactic properties that determine how code is lowered. */
import type { AnyNode } from 'acorn';
import { nodesOf } from '../../../kernel/dialect/nodes.ts';

/** Each node with all nodes inside it: a function is inspected wherever it is inlined. */
const subtrees = new WeakMap<AnyNode, readonly AnyNode[]>();

/** Does `asks` hold for the node or any node inside it? */
export function someNode(node: AnyNode, asks: (node: AnyNode) => boolean): boolean {
  let subtree = subtrees.get(node);
  if (!subtree) {
    subtree = Array.from(nodesOf(node), (visited) => visited.node);
    subtrees.set(node, subtree);
  }
  return subtree.some(asks);
}

/** Is `name` assigned inside? A local that shadows it also counts, which costs at most a copy. */
export function assigns(node: AnyNode, name: string): boolean {
  return someNode(node, (one) => {
    const target =
      one.type === 'AssignmentExpression' ? one.left : one.type === 'UpdateExpression' ? one.argument : null;
    return target?.type === 'Identifier' && target.name === name;
  });
}

/** Can it be evaluated at any time? Not if it accesses words, calls a function outside Math, or may divide by 0. */
export function isPure(node: AnyNode): boolean {
  return !someNode(
    node,
    (one) =>
      (one.type === 'CallExpression' && memberCalled(one, 'Math') === null) ||
      (one.type === 'BinaryExpression' && one.operator === '%') ||
      (one.type === 'MemberExpression' && one.object.type === 'Identifier' && one.object.name !== 'Math'),
  );
}

const WRAPPING = ['+', '-', '|', '&', '^', '<<', '>>', '~'];

/**
 * Does anything inside depend on more of the local `name` than its low 32 bits? A local that shadows it also counts. The
 * dialect makes sure that a sum is wrapped before it is used.
 */
export function isReadExactly(body: AnyNode, name: string): boolean {
  return nodesOf(body).some(({ node, ancestors }) => {
    const parent = ancestors.at(-1);
    return node.type === 'Identifier' && node.name === name && parent !== undefined && !ignoresOverflow(parent, node);
  });
}

function ignoresOverflow(parent: AnyNode, operand: AnyNode): boolean {
  switch (parent.type) {
    case 'BinaryExpression':
    case 'UnaryExpression':
      return WRAPPING.includes(parent.operator);
    case 'AssignmentExpression':
      return parent.operator !== '%=' && (parent.left === operand || parent.left.type === 'MemberExpression');
    case 'CallExpression':
      return memberCalled(parent, 'Atomics') !== null || memberCalled(parent, 'Math') === 'imul';
    case 'VariableDeclarator':
      return parent.id === operand;
    default:
      return parent.type === 'UpdateExpression' || parent.type === 'MemberExpression';
  }
}

/** Is it the `i++` of `for (…; i < bound; i++)`, whose body does not change `i`? That cannot overflow. */
export function isLoopCount(body: AnyNode, update: AnyNode): boolean {
  if (update.type !== 'UpdateExpression' || update.operator !== '++' || update.argument.type !== 'Identifier')
    return false;
  const { name } = update.argument;
  return someNode(
    body,
    (loop) =>
      loop.type === 'ForStatement' && loop.update === update && isBound(loop.test, name) && !assigns(loop.body, name),
  );
}

function isBound(test: AnyNode | null | undefined, counter: string): boolean {
  if (test?.type === 'LogicalExpression' && test.operator === '&&')
    return isBound(test.left, counter) || isBound(test.right, counter);
  const isLess = test?.type === 'BinaryExpression' && test.operator === '<';
  return isLess && test.left.type === 'Identifier' && test.left.name === counter;
}

/** The method name in `object.name(…)`; null for any other call. */
export function memberCalled(node: AnyNode, object: string): string | null {
  if (node.type !== 'CallExpression' || node.callee.type !== 'MemberExpression') return null;
  const { object: owner, property } = node.callee;
  const isOwner = owner.type === 'Identifier' && owner.name === object;
  return isOwner && property.type === 'Identifier' ? property.name : null;
}
