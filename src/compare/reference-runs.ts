/** The runs that come with crosscore: a folder for each machine in reports/gallery, with its suite or a file named after each lab. */

import { existsSync, readdirSync } from 'node:fs';
import { join, sep } from 'node:path';
import { PROJECT } from '../io/paths.mjs';
import { SUITE_FOLDER } from '../results/format/suite-result.ts';
import { byStart } from './by-start.ts';
import { readNamed, type Side } from './read-sides.ts';

const GALLERY = join(PROJECT, 'reports/gallery');
/** A lab's file, or a further run in the folder of its name. */
const RESULT_FILE = /^([^/\\]+?)(?:[/\\].+)?\.json(?:\.gz)?$/;

export function isReference({ runs }: Side): boolean {
  return runs.every(({ path }) => path.startsWith(GALLERY + sep));
}

/** Returns the first side with the user's own runs, if another side is a reference machine. */
export function ownSide(sides: readonly Side[]): Side | undefined {
  // A user may also name a file of the gallery as the own run, and add other machines to it.
  const isOther = sides.every(isReference) ? ({ isAdded = false }: Side) => isAdded : isReference;
  return sides.some(isOther) ? sides.find((side) => !isOther(side)) : undefined;
}

export function referenceNames(): string[] {
  if (!existsSync(GALLERY)) return [];
  const folders = readdirSync(GALLERY, { withFileTypes: true }).filter((entry) => entry.isDirectory());
  return folders.map(({ name }) => name).sort();
}

/**
 * A reference machine's runs of these labs; `null` if it has none.
 *
 * @param quickLabs - for these, the suite's run goes before the lab's own files, since it has the same cases.
 */
export function referenceSide(
  name: string,
  labs: ReadonlySet<string>,
  quickLabs: ReadonlySet<string> = labs,
): Side | null {
  const paths = readdirSync(join(GALLERY, name), { recursive: true, encoding: 'utf8' });
  const files = Map.groupBy(paths, (path) => RESULT_FILE.exec(path)?.[1]);
  const read = (stem: string) =>
    (files.get(stem) ?? []).flatMap((file) => readNamed(join(GALLERY, name, file), `${name}/${file}`));
  const suite = Map.groupBy(read(SUITE_FOLDER), ({ record }) => record.lab.name);
  const runs = [...labs].flatMap((lab) => {
    const own = quickLabs.has(lab) && suite.has(lab) ? [] : read(lab);
    // A run of a few algorithms may share no case with the user's.
    const isWhole = own.some(({ record }) => !record.request.choice.subjects);
    return isWhole ? own : (suite.get(lab) ?? own);
  });
  runs.sort((a, b) => byStart(a.record, b.record));
  return runs.length === 0 ? null : { from: name, isAdded: true, runs };
}
