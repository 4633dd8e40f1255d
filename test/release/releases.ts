import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { sort } from 'semver';
import { withSlashes } from '../on-this-system.ts';

/** Released versions, oldest first: each has a folder here. */
export const RELEASES = sort(readdirSync(import.meta.dirname).filter((name) => /^\d/.test(name)));

/** The folder with programs that follow the manual, and with the names that they rely on. It is read like a release's. */
export const DOCUMENTED = 'documented';

export const UNCHANGED_LIST = 'unchanged.json';

/** Maps the name of a file to the earlier release that stores the same bytes under that name. */
type Origins = Record<string, string>;

export function unchangedFiles(release: string): Origins {
  const path = join(import.meta.dirname, release, UNCHANGED_LIST);
  return existsSync(path) ? JSON.parse(readFileSync(path, 'utf8')) : {};
}

/** Returns the files that a release stores although an earlier one has them. */
export function duplicateFiles(release: string): Origins {
  const earlier = RELEASES.slice(0, RELEASES.indexOf(release));
  const duplicates: Origins = {};
  for (const name of storedNames(release)) {
    const bytes = readFileSync(join(import.meta.dirname, release, name));
    const origin = earlier.find((other) => {
      const path = join(import.meta.dirname, other, name);
      return existsSync(path) && readFileSync(path).equals(bytes);
    });
    if (origin !== undefined) duplicates[name] = origin;
  }
  return duplicates;
}

function storedNames(release: string): string[] {
  const folder = join(import.meta.dirname, release);
  return readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile() && entry.name !== UNCHANGED_LIST)
    .map((entry) => withSlashes(relative(folder, join(entry.parentPath, entry.name))))
    .sort();
}

/** Returns where a release's file is stored. A folder lacks its unchanged files, so list it with `filesOf`. */
export function pathOf(release: string, name: string): string {
  return join(import.meta.dirname, unchangedFiles(release)[name] ?? release, name);
}

/** Returns the path of the file `name`, or the paths of all files below the folder `name`. */
export function filesOf(release: string, name: string): string[] {
  return [...storedNames(release), ...Object.keys(unchangedFiles(release))]
    .filter((file) => file === name || file.startsWith(`${name}/`))
    .sort()
    .map((file) => pathOf(release, file));
}

/** The releases that have this file or folder: an early one may lack the feature. @throws if none has it. */
export function releasesWith(name: string): string[] {
  const releases = RELEASES.filter((release) => filesOf(release, name).length > 0);
  if (releases.length === 0) throw new Error(`Expected a release with ${name}, found none.`);
  return releases;
}

/** As `releasesWith`, without those in which it is byte for byte that of an earlier release. */
export function releasesChanging(name: string): string[] {
  const byFiles = Map.groupBy(releasesWith(name), (release) => filesOf(release, name).join());
  return [...byFiles.values()].map(([first]) => first);
}

/** The text that the release wrote. Large files are stored gzip-compressed. */
export function readRecorded(path: string): string {
  const bytes = readFileSync(path);
  return (path.endsWith('.gz') ? gunzipSync(bytes) : bytes).toString();
}

export function readTable<Value>(release: string, name: string): [key: string, value: Value][] {
  return Object.entries(JSON.parse(readRecorded(pathOf(release, name))));
}
