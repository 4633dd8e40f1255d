/** `--section` takes a section's id, or the title of a section or of a table, as a reader sees it. */
import { declaredSections } from '../../lab/conclude/table-sections.ts';
import type { LabSpec } from '../../lab/spec.ts';
import { crowdedTitle, ON_TWO_CPUS } from '../../results/format/crowded-section.ts';
import { paramName } from '../../results/text/param-text.ts';
import { unknown } from '../terminal/arguments.ts';
import { UsageError } from '../terminal/failure.ts';

/** Returns the ids of the sections in a list. @throws UsageError */
export function sectionList(lab: LabSpec, text: string): string[] {
  const parts = text.split(',');
  // Two ids in a row may also spell a title, such as "Long phases, oversubscribed".
  if (parts.every((part) => lab.sections.some(({ id }) => id === part))) return [...new Set(parts)];

  const names = namesOf(lab);
  const ids: string[] = [];
  while (parts.length > 0) {
    // A title may have commas, so the longest name wins.
    const matches = parts.map((_, at) => lookUp(names, parts.slice(0, at + 1).join()));
    const last = matches.findLastIndex((match) => match !== undefined);
    if (last < 0) throw unknownSection(lab, parts[0].trim());
    ids.push(...(matches[last] ?? []));
    parts.splice(0, last + 1);
  }
  return [...new Set(ids)];
}

/** On the screen, a table's title ends with its unit and backend in parentheses, perhaps after its thread count. */
function lookUp(names: ReadonlyMap<string, readonly string[]>, title: string): readonly string[] | undefined {
  const withoutUnit = title.replace(/\([^()]*\)\s*$/, '');
  const withoutThreads = withoutUnit.replace(/ with \d+ threads\s*$/, '');
  return [title, withoutUnit, withoutThreads].map((name) => names.get(normalize(name))).find(Boolean);
}

/** Of equal names, the later entry wins: an id before a table's title, and that before a section's. */
function namesOf({ sections, overview }: LabSpec): Map<string, readonly string[]> {
  const names = new Map<string, readonly string[]>();
  for (const { id, title, x } of sections)
    for (const name of [title, title + ON_TWO_CPUS, crowdedTitle(title), `${title}, by ${paramName(x ?? 'threads')}`])
      names.set(normalize(name), [id]);
  for (const table of overview?.tables ?? []) {
    const { name, simulatedName = name, countedBy = 'threads' } = table;
    const ids = declaredSections(table).filter((id) => sections.some((section) => section.id === id));
    if (ids.length === 0) continue;
    for (const title of [name, simulatedName])
      for (const shown of [title, `${title}, by ${countedBy}`]) names.set(normalize(shown), ids);
  }
  for (const { id } of sections) names.set(normalize(id), [id]);
  return names;
}

/** Case, punctuation and the spelling of µ do not matter. */
function normalize(name: string): string {
  const words = name
    .toLowerCase()
    .replaceAll(/[µμ]/g, 'u')
    .match(/[\p{L}\p{N}]+/gu);
  return words?.join('-') ?? '';
}

function unknownSection({ sections }: LabSpec, typed: string): UsageError {
  const ids = sections.map(({ id }) => id);
  return new UsageError(unknown(`name for --section, found '${typed}'`, typed, ids));
}
