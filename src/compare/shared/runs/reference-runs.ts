/** The runs that come with crosscore: a folder for each machine in reports/gallery, with its suite or a file named after each lab. */

import { existsSync, readdirSync } from 'node:fs';
import { join, sep } from 'node:path';
import { PROJECT } from '../../../io/paths.mjs';
import { SUITE_FOLDER } from '../../../results/format/suite-result.ts';
import { byStart } from './by-start.ts';
import { type LoadedRun, readNamed, type Side } from './read-sides.ts';

const GALLERY = join(PROJECT, 'reports/gallery');
/** A lab's file, or a further run in the folder of its name. */
const RESULT_FILE = /^([^/\\]+?)(?:[/\\].+)?\.json(?:\.gz)?$/;

export function isReference({ runs }: Side): boolean {
  return runs.every(({ path }) => path.startsWith(GALLERY + sep));
}

/** Returns the sides with the user's own runs, if another side is a reference machine. */
export function ownSides(sides: readonly Side[]): Side[] {
  // A user may also name a file of the gallery as the own run, and add other machines to it.
  const isOther = sides.every(isReference) ? ({ isAdded = false }: Side) => isAdded : isReference;
  return sides.some(isOther) ? sides.filter((side) => !isOther(side)) : [];
}

export function referenceNames(): string[] {
  if (!existsSync(GALLERY)) return [];
  const folders = readdirSync(GALLERY, { withFileTypes: true }).filter((entry) => entry.isDirectory());
  return folders.map(({ name }) => name).sort();
}

/** Returns the runs of a reference machine's suite. */
export function referenceSuite(name: string): LoadedRun[] {
  return readRuns(name, SUITE_FOLDER);
}

/** Whether a reference machine has measured a lab on its own, and not only in its suite. */
export function hasOwnRun(name: string, lab: string): boolean {
  return filesOf(name, lab).length > 0;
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
  const suite = Map.groupBy(referenceSuite(name), ({ record }) => record.lab.name);
  const runs = [...labs].flatMap((lab) => {
    const own = quickLabs.has(lab) && suite.has(lab) ? [] : readRuns(name, lab);
    // A run of a few algorithms may share no case with the user's.
    const isWhole = own.some(({ record }) => !record.request.choice.subjects);
    return isWhole ? own : (suite.get(lab) ?? own);
  });
  runs.sort((a, b) => byStart(a.record, b.record));
  return runs.length === 0 ? null : { from: name, isAdded: true, runs };
}

function readRuns(name: string, stem: string): LoadedRun[] {
  return filesOf(name, stem).flatMap((file) => readNamed(join(GALLERY, name, file), `${name}/${file}`));
}

function filesOf(name: string, stem: string): string[] {
  const paths = readdirSync(join(GALLERY, name), { recursive: true, encoding: 'utf8' });
  return paths.filter((path) => RESULT_FILE.exec(path)?.[1] === stem);
}
