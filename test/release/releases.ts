import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { gunzipSync } from 'node:zlib';

/** Released versions: each has a folder here. */
export const RELEASES = readdirSync(import.meta.dirname).filter((name) => /^\d/.test(name));

export function pathOf(release: string, name: string): string {
  return join(import.meta.dirname, release, name);
}

/** The releases that have this file or folder: an early one may lack the feature. @throws if none has it. */
export function releasesWith(name: string): string[] {
  const releases = RELEASES.filter((release) => existsSync(pathOf(release, name)));
  if (releases.length === 0) throw new Error(`Expected a release with ${name}, found none.`);
  return releases;
}

/** As `releasesWith`, without those in which it is byte for byte that of an earlier release. */
export function releasesChanging(name: string): string[] {
  const releases = releasesWith(name);
  const contents = releases.map((release) => contentOf(pathOf(release, name)));
  return releases.filter((_, at) => !contents.slice(0, at).some((earlier) => isDeepStrictEqual(earlier, contents[at])));
}

function contentOf(path: string): Buffer | Map<string, unknown> {
  if (statSync(path).isFile()) return readFileSync(path);
  return new Map(readdirSync(path).map((name) => [name, contentOf(join(path, name))]));
}

export function filesOf(release: string, folder: string): string[] {
  return readdirSync(pathOf(release, folder)).map((name) => join(pathOf(release, folder), name));
}

/** The text that the release wrote. Large files are stored gzip-compressed. */
export function readRecorded(path: string): string {
  const bytes = readFileSync(path);
  return (path.endsWith('.gz') ? gunzipSync(bytes) : bytes).toString();
}

export function readTable<Value>(release: string, name: string): [key: string, value: Value][] {
  return Object.entries(JSON.parse(readRecorded(pathOf(release, name))));
}
