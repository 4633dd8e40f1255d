/** Renders the subjects' descriptors as Markdown. */

import { relative, sep } from 'node:path';
import type { Kind, Source } from '../../src/contract.ts';
import { anchor, markdownTable } from '../../src/io/markdown-table.ts';
import { KINDS } from '../../src/kernel/kinds.ts';
import { type FoundSubject, PROJECT } from '../../src/kernel/registry.ts';
import { BACKEND_NAMES } from '../../src/results/text/series-style.ts';
import { firstMention } from './first-mention.ts';

type Spec = FoundSubject['spec'];

/** The heading under which each source or tunable was first described, by that description. */
type Cited = Map<string, string>;

interface Column {
  readonly head: string;
  /** One for each subject. */
  readonly values: readonly string[];
}

/** From this many rows on, a single exception does not earn a field its column. */
const MANY_ROWS = 6;

/** A limitation of so many subjects, or of both in a kind of two, stands below the table instead of in each entry. */
const MIN_SHARING = 3;

/** Kinds that only measure the machine. No program can use them, so the catalogue only links their folders. */
export const PROBES: readonly Kind[] = ['signal', 'operation', 'walk', 'litmus'];

/** The heading of each kind's example in docs/reference/algorithm-modules.md. */
const EXAMPLES: Readonly<Partial<Record<Kind, string>>> = {
  ring: 'Rings, locks and counters',
  lock: 'Rings, locks and counters',
  counter: 'Rings, locks and counters',
  'record-ring': 'Records of different lengths',
  register: 'Registers',
  stack: 'Stacks, deques and maps',
  deque: 'Stacks, deques and maps',
  map: 'Stacks, deques and maps',
  rwlock: 'Reader-writer locks',
  dispatch: 'Dispatch, eventcounts and barriers',
  eventcount: 'Dispatch, eventcounts and barriers',
  barrier: 'Dispatch, eventcounts and barriers',
};

/**
 * docs/catalogue.md: for each kind a table of its fields, then each subject with its limitations and sources.
 *
 * @param subjects - in the order of the registry.
 */
export function renderCatalogue(subjects: readonly FoundSubject[]): string {
  const cited: Cited = new Map();
  const sections = (Object.keys(KINDS) as Kind[]).flatMap((kind) => {
    const own = subjects.filter(({ spec }) => spec.kind === kind);
    if (own.length === 0 || PROBES.includes(kind)) return [];
    return [`## Kind \`${kind}\``, ...exampleLink(kind), ...kindSection(kind, own, cited)];
  });
  return `# Catalogue

\`npm run sync\` generates this page from the descriptor at the end of each source file; [src/contracts](../src/contracts) documents the fields in the tables.
Limitations that several algorithms share stand below their table, and the others in each entry. An algorithm runs in JavaScript and in
WebAssembly, unless its row names one backend. The [probes](../bench/probes) and [litmus tests](../bench/shapes) only measure the machine. Their files give their limitations and sources.

${sections.join('\n\n')}
`;
}

function exampleLink(kind: Kind): string[] {
  const heading = EXAMPLES[kind];
  return heading ? [`[${heading}](reference/algorithm-modules.md#${anchor(heading)}) shows how to call these.`] : [];
}

function kindSection(kind: Kind, subjects: readonly FoundSubject[], cited: Cited): string[] {
  const specs = subjects.map(({ spec }) => spec);
  const names = specs.map(
    ({ name, backends }) =>
      `[${code(name)}](#${name})${backends?.length === 1 ? ` (${BACKEND_NAMES[backends[0]]})` : ''}`,
  );
  const uses = { head: 'use it when', values: specs.map(({ useWhen }) => useWhen) };
  const sharing = (text: string) => specs.filter(({ restrictions }) => restrictions.includes(text));
  const shared = [...new Set(specs.flatMap(limitationsOf))].filter(
    (text) => sharing(text).length >= (specs.length === 2 ? 2 : MIN_SHARING),
  );
  const lines = [
    ...Map.groupBy(shared, (text) =>
      sharing(text)
        .map(({ name }) => code(name))
        .join(', '),
    ),
  ].map(([names, texts]) => `${sharing(texts[0]).length === specs.length ? 'all' : names}: ${texts.join('; ')}`);
  return [
    ...fieldTable(kind, specs, [{ head: 'name', values: names }, uses]),
    ...(lines.length > 0 ? ['Shared limitations:', bullets(lines)] : []),
    ...subjects.map((subject) => subjectSection(subject, shared, cited)),
  ];
}

/** A column in which all rows agree, or all but one of many, becomes a remark below the table. */
function fieldTable(kind: Kind, specs: readonly Spec[], first: readonly Column[]): string[] {
  const fields = [...Object.keys(KINDS[kind].fields), 'progress'].map(
    (field): Column => ({
      head: spaced(field),
      values: specs.map((spec) => String((spec as unknown as Record<string, unknown>)[field])),
    }),
  );
  const remarks = new Map(fields.map((column) => [column, remarkOn(column, specs)]));
  const columns = [...first, ...[...remarks.keys()].filter((column) => remarks.get(column) === undefined)];
  const table = markdownTable(
    columns.map(({ head }) => head),
    specs.map((_, at) => columns.map(({ values }) => values[at])),
  );
  const common = [...remarks.values()].filter(Boolean);
  return common.length > 0 ? [table, `Common to all: ${common.join('; ')}.`] : [table];
}

/** Undefined if the values differ enough to need their column. */
function remarkOn({ head, values }: Column, specs: readonly Spec[]): string | undefined {
  const [usual] = [...Map.groupBy(values, String).values()].sort((a, b) => b.length - a.length);
  const odd = values.flatMap((value, at) => (value === usual[0] ? [] : ` (${code(specs[at].name)}: ${value})`));
  const allowed = values.length >= MANY_ROWS ? 1 : 0;
  return usual.length > 1 && odd.length <= allowed ? `**${head}** ${usual[0]}${odd.join('')}` : undefined;
}

/** @param shared - the limitations that stand below the kind's table. */
function subjectSection({ path, spec }: FoundSubject, shared: readonly string[], cited: Cited): string {
  const summary = [
    `[${spec.title}](../${linkTo(path)}).`,
    spec.peer && 'A baseline.',
    spec.peer?.differs && `It ${spec.peer.differs}.`,
  ];
  const tunables = Object.entries(spec.tunables ?? {}).map(([name, { what, min, max, default: value }]) => {
    const meaning = `${what}; ${min} to ${max}`;
    const first = firstMention(cited, meaning, spec.name);
    return first === spec.name
      ? `Tunable ${code(name)}: ${meaning}, default ${value}.`
      : `Tunable [${code(name)}](#${first}): default ${value}.`;
  });
  return [
    `### ${spec.name}`,
    summary.filter(Boolean).join(' '),
    bullets(limitationsOf(spec).filter((text) => !shared.includes(text))),
    ...tunables,
    sourceLine(publishedSources(spec).map((source) => citation(source, spec.name, cited))),
  ]
    .filter(Boolean)
    .join('\n\n');
}

/** The table's row already names a sole backend. */
function limitationsOf({ restrictions, backends }: Spec): string[] {
  return restrictions.filter((text) => backends?.length !== 1 || text !== `${BACKEND_NAMES[backends[0]]} only`);
}

function publishedSources({ sources }: Spec): Source[] {
  return sources.filter(({ who }) => who !== 'this project');
}

function sourceLine(citations: readonly string[]): string {
  return citations.length > 0 ? `${citations.length > 1 ? 'Sources' : 'Source'}: ${citations.join('; ')}.` : '';
}

function bullets(texts: readonly string[]): string {
  return texts.map((text) => `- ${text}`).join('\n');
}

function code(name: string): string {
  return `\`${name}\``;
}

/** In full the first time. Later citations link to the source, or without a URL to the first one. */
function citation({ who, year, what, url }: Source, heading: string, cited: Cited): string {
  const full = `${who} (${year}), ${url ? `[${what}](${url})` : what}`;
  const first = firstMention(cited, full, heading);
  return first === heading ? full : `[${who} (${year})](${url ?? `#${first}`})`;
}

/** `indexLines` → `index lines`. */
function spaced(field: string): string {
  return field.replace(/[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`);
}

function linkTo(path: string): string {
  return relative(PROJECT, path).split(sep).join('/');
}
