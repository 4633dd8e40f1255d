/** Who handed in nothing usable. */
import type { Origin } from './origin.ts';

/** What became of a file. `why`: `null` if one of its runs counts. */
export interface Outcome {
  readonly origin: Origin;
  readonly why: string | null;
}

export interface Missing {
  /** A student, or else a folder or zip file. */
  readonly who: string;
  /** For each of their files. */
  readonly reasons: readonly string[];
}

/** Where no student is known, each folder or zip file at the first level that has several entries is one person's. */
export function missingOf(outcomes: readonly Outcome[]): Missing[] {
  const paths = outcomes.map(({ origin }) => origin.file.split('/'));
  let depth = 0;
  while (paths.length > 0 && paths.every((parts) => parts.length > depth + 1 && parts[depth] === paths[0][depth]))
    depth++;
  const usable = new Set(outcomes.flatMap(({ why }, at) => (why === null ? paths[at][depth] : [])));
  const owned = outcomes.flatMap(({ origin: { student }, why }, at) => {
    const parts = paths[at].slice(depth);
    if (student === null && parts.length === 1 && !/\.zip$/i.test(parts[0])) return [];
    if (student === null && usable.has(parts[0])) return [];
    const name = parts.at(-1);
    return [{ who: student?.name ?? parts[0], id: student?.id, reason: why && (name ? `${name}: ${why}` : why) }];
  });
  return [...Map.groupBy(owned, ({ who, id }) => `${who}/${id}`).values()]
    .filter((files) => files.every(({ reason }) => reason !== null))
    .map((files) => ({ who: files[0].who, reasons: files.flatMap(({ reason }) => reason ?? []) }));
}
