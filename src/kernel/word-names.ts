/** Names the words of a learner's memory after the constants with which the file indexes it. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { AnyNode, FunctionDeclaration, Program } from 'acorn';
import type { AnySubject } from '../contract.ts';
import { importedPath, PROJECT, pathWithin } from '../io/paths.mjs';
import { declaredConstants, importedConstants } from './dialect/constant.ts';
import { toDialect } from './dialect/everyday.ts';
import { nodesOf } from './dialect/nodes.ts';
import { parseKernel } from './dialect/source.ts';
import type { FoundSubject } from './registry.ts';

/** The terms of an index: the names of constants, and `null` for any other term. */
type Sum = readonly (string | null)[];

/** How far variables, parameters and calls are followed, and how many of their possible values. */
const MAX_DEPTH = 6;
const MAX_SUMS = 16;

/** The subject with names for the words that its `layout` does not name. */
export function withWordNames<S extends AnySubject>({ path, spec }: FoundSubject<S>): FoundSubject<S> {
  const layout = { ...spec.layout };
  for (const [name, at] of addressesIn(path))
    if (!(name in layout) && !Object.values(layout).includes(at)) layout[name] = at;
  return { path, spec: { ...spec, layout } };
}

/** For a diagram: the only constant with which the code indexes a word also replaces a stub's name for it, such as `FIRST`. */
export function namesInCode(subject: FoundSubject): AnySubject['layout'] {
  const byAddress = Map.groupBy(addressesIn(subject.path), ([, at]) => at);
  const names = Object.entries(withWordNames(subject).spec.layout).map((entry) => {
    const used = byAddress.get(entry[1]);
    return used?.length === 1 ? used[0] : entry;
  });
  return Object.fromEntries(names);
}

/**
 * The largest constant in an index is an address, and the others are offsets, as in `NODES + self * 32 + NEXT`. Constants
 * that are a whole index come first.
 */
function addressesIn(path: string): (readonly [string, number])[] {
  const { program } = parseKernel(path, toDialect(path, readFileSync(path, 'utf8')));
  const constants = new Map([...constantsOfOwnModules(path, program), ...declaredConstants(path)]);
  const functions = [...nodesOf(program)].flatMap(({ node }) =>
    node.type === 'FunctionDeclaration' && node.id ? [node as FunctionDeclaration] : [],
  );
  const indices = functions.flatMap((owner) => indicesIn(owner, functions).map((index) => ({ index, owner })));
  const whole = indices.flatMap(({ index }) => (index.type === 'Identifier' ? [index.name] : []));
  const addressOf = (name: string): number => constants.get(name) ?? -1;
  const sums = indices
    .flatMap(({ index, owner }) => sumsOf(index, owner, { functions, constants }, MAX_DEPTH))
    .map((sum) => sum.filter((name) => name !== null).sort((a, b) => addressOf(b) - addressOf(a)));
  const offsets = new Set(sums.flatMap((sum) => sum.slice(1)));
  const bases = sums.flatMap((sum) => sum.slice(0, 1)).filter((name) => !offsets.has(name));
  return [...new Set([...whole, ...bases])]
    .filter((name) => addressOf(name) >= 0)
    .map((name) => [name, addressOf(name)]);
}

/** A learner may keep the layout in another file. The constants of crosscore, such as `LINE_WORDS`, are no addresses. */
function constantsOfOwnModules(path: string, { body }: Program): [string, number][] {
  return body
    .flatMap((node) => (node.type === 'ImportDeclaration' ? String(node.source.value) : []))
    .filter((specifier) => pathWithin(join(PROJECT, 'src'), importedPath(specifier, path)) === null)
    .flatMap((specifier) => [...importedConstants(path, specifier)]);
}

/** Where a function indexes the shared memory, which is its parameter `words` or else its first: `words[i]`, `Atomics.load(words, i)`. */
function indicesIn(owner: FunctionDeclaration, functions: readonly FunctionDeclaration[]): AnyNode[] {
  const memory = owner.params.find((param) => nameOf(param) === 'words') ?? owner.params[0];
  const isMemory = (node: AnyNode | undefined): boolean => nameOf(node) !== null && nameOf(node) === nameOf(memory);
  return [...nodesOf(owner)].flatMap(({ node }): AnyNode[] => {
    if (node.type === 'MemberExpression' && node.computed && isMemory(node.object)) return [node.property];
    if (node.type !== 'CallExpression' || functions.some(({ id }) => id.name === nameOf(node.callee))) return [];
    return isMemory(node.arguments[0]) ? node.arguments.slice(1, 2) : [];
  });
}

interface File {
  readonly functions: readonly FunctionDeclaration[];
  readonly constants: ReadonlyMap<string, number>;
}

/** The sums that an expression in the function `owner` may stand for. */
function sumsOf(node: AnyNode, owner: FunctionDeclaration, file: File, depth: number): Sum[] {
  const of = (part: AnyNode): Sum[] => sumsOf(part, owner, file, depth);
  if (node.type === 'ConditionalExpression') return [...of(node.consequent), ...of(node.alternate)];
  if (node.type === 'BinaryExpression' && node.operator === '+') {
    const right = of(node.right);
    return of(node.left)
      .flatMap((left) => right.map((terms) => [...left, ...terms]))
      .slice(0, MAX_SUMS);
  }
  if (node.type === 'BinaryExpression' && node.operator === '|' && node.right.type === 'Literal') return of(node.left);
  const sources = depth > 0 ? sourcesOf(node, owner, file.functions) : [];
  if (sources.length > 0)
    return sources.flatMap(([value, within]) => sumsOf(value, within, file, depth - 1)).slice(0, MAX_SUMS);
  return [[node.type === 'Identifier' && file.constants.has(node.name) ? node.name : null]];
}

type Source = readonly [value: AnyNode, within: FunctionDeclaration];

/** What a call returns, what a local variable starts with, or what is passed for a parameter. */
function sourcesOf(node: AnyNode, owner: FunctionDeclaration, functions: readonly FunctionDeclaration[]): Source[] {
  const within = (one: FunctionDeclaration, pick: (node: AnyNode) => AnyNode | null | undefined): Source[] =>
    [...nodesOf(one)].flatMap(({ node }) => pick(node) ?? []).map((value) => [value, one]);
  if (node.type === 'CallExpression') {
    const called = functions.find(({ id }) => id.name === nameOf(node.callee));
    return called ? within(called, (one) => (one.type === 'ReturnStatement' ? one.argument : null)) : [];
  }
  if (node.type !== 'Identifier') return [];
  const position = owner.params.findIndex((parameter) => nameOf(parameter) === node.name);
  if (position < 0)
    return within(owner, (one) =>
      one.type === 'VariableDeclarator' && nameOf(one.id) === node.name ? one.init : null,
    );
  const argumentOf = (one: AnyNode): AnyNode | null =>
    one.type === 'CallExpression' && nameOf(one.callee) === owner.id.name ? one.arguments[position] : null;
  return functions.flatMap((caller) => within(caller, argumentOf));
}

function nameOf(node: AnyNode | undefined): string | null {
  return node?.type === 'Identifier' ? node.name : null;
}
