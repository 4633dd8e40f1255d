/** The generated blocks of docs/reference/api.md. */

import { markdownTable } from '../../src/io/markdown-table.ts';
import * as api from '../../src/library/index.ts';
import type { Declaration, Documented } from './declarations.ts';

/** What all objects have in common. The page describes each once. */
const COMMON = ['Shared', 'AwaitOptions', 'Guard'];

/** Types that no function's last overload names. */
const OVERLOADED = ['TypedRingOptions', 'TypedRing', 'QueueOptions'];

/** Members that work as those of a ring, by class. The page refers to the ring's instead of repeating them. */
const AS_IN_RING: Readonly<Record<string, readonly string[]>> = {
  TypedRing: ['size', 'tryPush', 'tryPop', 'push', 'pop'],
  Channel: ['values', '[Symbol.iterator]', '[Symbol.asyncIterator]', 'close'],
};

/** A block for each export of the package, so that a new export without a section fails `npm run sync`. */
export function apiBlocks(declarations: ReadonlyMap<string, Declaration>): Record<string, string> {
  const own = (name = ''): Declaration | undefined => (COMMON.includes(name) ? undefined : declarations.get(name));

  /** Inherited members come last. */
  const membersOf = ({ signature, members }: Declaration): Documented[] => {
    const parent = own(/^[\w ]+(?:<.*?>)? extends (\w+)/.exec(signature)?.[1]);
    return [...members, ...(parent ? membersOf(parent) : [])];
  };

  /** The tables of the option types that these signatures name. */
  const optionTables = (users: readonly Documented[]): string[] =>
    [...new Set(users.flatMap(({ signature }) => signature.match(/\b\w+Options\b/g) ?? []))].flatMap((name) => {
      const options = own(name);
      const inherited = options?.signature.match(/ extends (\w+)/)?.[1];
      return options ? [table(`\`${name}\`${inherited ? `, besides \`${inherited}\`` : ''}`, options.members)] : [];
    });

  const block = (name: string): string => {
    const declaration = declarations.get(name) as Declaration;
    const { signature, paragraphs, tags, members } = declaration;
    if (!signature.startsWith('function ')) return table(`\`${name}\``, unlikeRing(name, members));
    const resultName = /\): (?:Promise<)?(\w+)/.exec(signature)?.[1] ?? '';
    const result = own(resultName);
    const all = result ? unlikeRing(resultName, membersOf(result)) : [];
    const options = own(/\b\w+Options\b/.exec(signature)?.[0])?.members.map(nameOf) ?? [];
    const echoes = all.filter((member) => options.includes(nameOf(member)));
    const methods = all.filter((member) => !echoes.includes(member));
    return [
      `\`${shortened(signature)}\``,
      ...paragraphs,
      ...tags.flatMap(tagText),
      ...optionTables([declaration]),
      ...(result ? [table('member', methods)] : []),
      ...(echoes.length > 0 ? [`Properties from the options: ${echoes.map(codeName).join(', ')}.`] : []),
      ...optionTables(methods),
    ].join('\n\n');
  };
  return Object.fromEntries([...Object.keys(api), ...COMMON, ...OVERLOADED].map((name) => [name, block(name)]));
}

function unlikeRing(owner: string, members: readonly Documented[]): Documented[] {
  return members.filter((member) => !AS_IN_RING[owner]?.includes(nameOf(member)));
}

function nameOf({ signature }: Documented): string {
  return shortened(signature).split(/[?:(<]/)[0];
}

function codeName(member: Documented): string {
  return `\`${nameOf(member)}\``;
}

/** Only a docstring's first paragraph is shown: the others repeat the page's prose for readers in an editor. */
function table(title: string, members: readonly Documented[]): string {
  const rows = members.map(({ signature, paragraphs: [summary], tags }) => [
    `\`${shortened(signature)}\``,
    [summary, ...tags.flatMap(tagText)].join(' '),
  ]);
  return markdownTable([title, 'meaning'], rows);
}

/** The helper types that check a call against its module are for the compiler: readers see what they stand for. */
function shortened(signature: string): string {
  return signature
    .replace(/<K extends \w+Name<.*?\(name: K/, '(name: string')
    .replace('<DataFor<M[K]>>', '')
    .replace('ArgsOf<M[K]>', 'number[]')
    .replace('ValueOf<M, K>', 'Result')
    .replace(/^(function|readonly) /, '')
    .replace(/^get (\w+)\(\)/, '$1')
    .replace(/^(\w+\?: .*) \| undefined$/, '$1')
    .replace(/\bWords\b/g, 'Int32Array')
    .replace(/<G = Guard>(.*)GuardPromise<G>/, '$1Promise<Guard>');
}

/** Examples and remarks are for editors: the page has complete programs, and explains `open` once. */
function tagText(tag: string): string[] {
  if (tag.startsWith('throws ')) return [tag.replace(/^throws (Error named )?/, 'Throws ')];
  return tag.startsWith('param ') ? [tag.replace(/^param (\w+) -/, '`$1`:')] : [];
}
