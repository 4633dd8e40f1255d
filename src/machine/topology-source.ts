import { statSync } from 'node:fs';
import { basename, join, resolve, sep } from 'node:path';
import { parseJson } from '../io/json.ts';
import { MAX_DATA_BYTES } from '../io/limits.ts';
import { decodeText, readUserFile, UnreadableFile } from '../io/user-file.ts';
import { liveRead, type Read, readFrom } from './read.ts';
import { readCpuSets } from './topology/cpu-sets.ts';
import { SourceRefused } from './topology/source-refused.ts';
import { syntheticFiles } from './topology/synthetic.ts';

/** A machine to read: this one, a recorded one or a synthetic one. */
export interface MachineSource {
  readonly read: Read;
  readonly source: 'sysfs' | 'case' | 'synthetic';
  /** What it is, in a few words. */
  readonly title: string;
}

const CPUS = '/sys/devices/system/cpu';

/**
 * @param from a folder with copies of `sys/` and `proc/`, a recording `NAME.json.gz`, or a synthetic machine such as
 * `node:2 package:1 l3:2 core:4 pu:2`; `undefined`: this machine.
 * @throws SourceRefused if the source cannot be read or has no CPUs; says what was expected, what was found and what to
 * do.
 */
export function openSource(from: string | undefined): MachineSource {
  if (from === undefined) return { read: liveRead, source: 'sysfs', title: 'This machine' };
  const stats = statSync(from, { throwIfNoEntry: false });
  if (stats?.isDirectory()) {
    const read = folderRead(from);
    if (!hasCpus(read))
      throw new SourceRefused(
        `There are no CPUs under ${join(from, CPUS)}. Name the folder that holds sys/ and proc/.`,
      );
    return { read, source: 'case', title: `Recorded machine ${from}` };
  }
  if (stats?.isFile()) {
    const name = basename(from).replace(/\.json\.gz$/i, '');
    return { read: readRecording(from), source: 'case', title: `Recorded machine ${name}` };
  }
  if (stats) throw new SourceRefused(`Expected a folder or a file, found neither at ${from}: name another.`);
  if (!from.includes(':'))
    throw new SourceRefused(
      `Expected a folder, a .json.gz file or a synthetic machine such as 'node:2 package:1 l3:2 core:4 pu:2', found nothing at ${from}.`,
    );
  return { read: readFrom(syntheticFiles(from)), source: 'synthetic', title: `Synthetic machine ${from.trim()}` };
}

/** Reads files under a folder. A cgroup path in a copied file must not lead out of it. */
function folderRead(folder: string): Read {
  const root = resolve(folder);
  return (path) => {
    const file = resolve(root, `.${path}`);
    return file.startsWith(root.endsWith(sep) ? root : root + sep) ? liveRead(file) : undefined;
  };
}

function hasCpus(read: Read): boolean {
  return readCpuSets(read, [], []).online.length > 0;
}

/** Reads a recording: a JSON object that maps paths to text. */
function readRecording(file: string): Read {
  const refuse = (expected: string, found: string) =>
    new SourceRefused(
      `Expected ${expected} in ${file}, found ${found}: record the machine again, or name another file.`,
    );
  let files: unknown;
  try {
    files = parseJson(decodeText(readUserFile(file, MAX_DATA_BYTES), { maxBytes: MAX_DATA_BYTES }));
  } catch (error) {
    throw error instanceof UnreadableFile ? refuse('JSON', error.message) : error;
  }
  if (typeof files !== 'object' || files === null || Array.isArray(files))
    throw refuse('an object of paths and texts', Array.isArray(files) ? 'an array' : String(files));
  const stray = Object.entries(files).find(([, content]) => typeof content !== 'string');
  if (stray) throw refuse('a text for each path', `${JSON.stringify(stray[1]).slice(0, 40)} for ${stray[0]}`);
  const read = readFrom(files as Record<string, string>);
  if (!hasCpus(read)) throw refuse(`CPUs under ${CPUS}`, 'none');
  return read;
}
