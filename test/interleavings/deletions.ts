/** Finds the wake-ups and closed checks of src/library by pattern, and deletes one at a time in the bundle. */
import type { AnyNode } from 'acorn';
import { type Bundle, bundle } from '../../src/check/js/bundle.ts';
import type { Instrumenter } from '../../src/check/js/rewrite.ts';
import { HANDLES } from './all-scenarios.ts';

/**
 * Expressions as the bundle has them, in which esbuild may have numbered a name. A deleted one is not evaluated, and is
 * 0. Each pattern must match at least once, so that none is outdated by a new name.
 */
const PATTERNS: Readonly<Record<string, RegExp>> = {
  'wake-up': /^(signal(?!Of)\w*|notify\d*|wake\w*|Atomics\.notify|interrupt\d*)\(/,
  'check for waiters': /^isAwaited\d*\(/,
  'pass-on of a wake-up': /^(wait\d*\.(woken\(.*|yield\()|suspendSleepers\()\)$/,
  'closed check': /^(this\.closed$|isClosed\d*\(|isFinal\d*\()/,
  'publication of withheld items': /^(publish\d*\(\)$|publishLater\d*\(|this\.(flush|publish)\()/,
  'recovery after an exit': /^recover\d*\(/,
  'in-flight mark':
    /^(clearMark\d*\(|beginPush\d*\(this\.control, this\.line|Atomics\.(load|store)\(\w+, (mark|lineOf))/,
  'step of the seal': /^(isTooLate\d*\(|isSealed\d*\(|seal\d*\(|Atomics\.compareExchange\(\w+, SEAL)/,
};
/** Of a waiting policy: its result says whether to pass a wake-up on. */
const POLICY = 'mayOthersProceed';

export const KINDS = [...Object.keys(PATTERNS), POLICY];

export interface Deletion {
  /** File and expression, and a number if the file has it several times: it outlasts most edits. */
  readonly name: string;
  /** File and line. */
  readonly place: string;
  readonly kind: string;
  /** @param onReach - is called whenever the expression would have been evaluated. */
  bundle(onReach?: () => void): Bundle;
}

/**
 * @param files - those in which to look. The pool and the team have entries and scenarios of their own, and
 *   test/library/program-end.test.ts ends their threads.
 */
export async function findDeletions(
  entry = HANDLES,
  files = /^src\/library\/(?!pool|team|threads\/end-link|memory|cgroups)/,
): Promise<Deletion[]> {
  const sites: Omit<Deletion, 'bundle'>[] = [];
  const policies = new Set<AnyNode>();
  const instrument: Instrumenter = (node, _, { textOf, placeOf }) => {
    if (node.type === 'Property' && textOf(node.key) === POLICY && node.value.type === 'ArrowFunctionExpression')
      policies.add(node.value.body);
    const isPolicy = policies.has(node);
    if (!isPolicy && node.type !== 'CallExpression' && node.type !== 'MemberExpression') return undefined;
    const text = textOf(node).replace(/\s+/g, ' ');
    const isCallee = node.type === 'MemberExpression' && text.includes('(');
    const kind = isPolicy ? POLICY : Object.keys(PATTERNS).find((key) => !isCallee && PATTERNS[key].test(text));
    const place = kind && placeOf(node);
    if (!kind || !place || !files.test(place)) return undefined;
    const name = `${place.replace(/^.*\/|:\d+$/g, '')} ${text.replace(/(?<=[a-z])\d+\b/gi, '')}`;
    const earlier = sites.filter((site) => site.name === name || site.name.startsWith(`${name} #`)).length;
    sites.push({ name: earlier === 0 ? name : `${name} #${earlier + 1}`, place, kind });
    return [`($isDeleted(${sites.length - 1}) ? 0 : (`, '))'];
  };
  const all = await bundle(entry, { instrument, reusesFunctions: true });
  return sites.map((site, id) => ({
    ...site,
    bundle(onReach) {
      const $isDeleted = (reached: number): boolean => {
        if (reached === id) onReach?.();
        return reached === id;
      };
      return { ...all, evaluate: (globals) => all.evaluate({ ...globals, $isDeleted }) };
    },
  }));
}
