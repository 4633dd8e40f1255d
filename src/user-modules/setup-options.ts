/** Tells a `setup` that takes options from one whose parameter means something else, as in `(size = 1024) => …`. */
import type { AnyNode } from 'acorn';
import { nodesOf } from '../kernel/dialect/nodes.ts';
import { firstParameter, parseFunction } from './function-source.ts';
import { paramsOf, type Scenario } from './scenario.ts';

/** `unknown`: it names no option, but may pass its argument on. */
export type OptionsUse = 'reads' | 'keeps-default' | 'unknown';

/** @param names - of the options. */
export function optionsUse(scenario: Scenario, names: readonly string[]): OptionsUse {
  if (Object.keys(paramsOf(scenario)).length > 0) return 'reads';
  const program = parseFunction(scenario.setup);
  if (program === undefined) return scenario.setup.length > 0 ? 'unknown' : 'keeps-default';

  const isOption = (key: AnyNode): boolean => key.type === 'Identifier' && names.includes(key.name);
  const hasOptionKey = (node: AnyNode): boolean => node.type === 'Property' && isOption(node.key);
  const hasOnlyOptions = (node: AnyNode): boolean => 'properties' in node && node.properties.every(hasOptionKey);
  const parameter = firstParameter(program);
  // An argument replaces the whole default value.
  if (parameter?.type === 'AssignmentPattern' && ![parameter.left, parameter.right].some(hasOnlyOptions))
    return 'keeps-default';

  const readsOption = (node: AnyNode): boolean =>
    (node.type === 'MemberExpression' && !node.computed && isOption(node.property)) ||
    (node.type === 'ObjectPattern' && node.properties.some(hasOptionKey));
  return nodesOf(program).some(({ node }) => readsOption(node)) ? 'reads' : 'unknown';
}
