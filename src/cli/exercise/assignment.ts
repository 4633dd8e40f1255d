/** What a teacher hands out: the exercises that a command line names, and the crosscore that grades them. */

import { execSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { exerciseIn, type FoundExercise } from '../../course/find.ts';
import type { Files } from '../../course/handed-out.ts';
import { MAX_DATA_BYTES } from '../../io/limits.ts';
import { IS_BUILT, PROJECT } from '../../io/paths.mjs';
import { requireSize } from '../../io/user-file.ts';
import type { Arguments, Flags } from '../terminal/arguments.ts';
import { fromCaller } from '../terminal/caller-folder.ts';
import { UsageError } from '../terminal/failure.ts';
import { EXERCISES_FLAG, folderOf, knownFolders, withFolders } from './choose.ts';

export const ASSIGNMENT_FLAGS = {
  package: {
    type: 'string',
    what: 'where crosscore comes from: a file from npm pack, or a git URL (default: a copy of this crosscore)',
  },
  exercises: EXERCISES_FLAG,
} as const satisfies Flags;

export const OWN_SOLUTIONS_FLAG = {
  type: 'boolean',
  what: 'also hand out the solutions of your own exercises',
} as const;

export const PUBLIC_SOLUTIONS =
  "The solutions and answers of crosscore's exercises are public, and any student can read them.";

const PACKED = 'vendor/crosscore.tgz';

export function assignedExercises(words: readonly string[], args: Arguments): Promise<FoundExercise[]> {
  const known = knownFolders(args);
  const folders = words.map((word) => folderOf(word, known));
  return Promise.all(withFolders([], folders).map(exerciseIn));
}

/** Adds crosscore to the files, unless --package is a URL. @param filesFor - is told how npm finds crosscore. */
export function withPackage(args: Arguments, filesFor: (dependency: string) => Files): Files {
  const given = args.text('package');
  if (given !== undefined && /^[a-z][\w+]+:|^git@/.test(given)) return filesFor(given);
  return filesFor(`file:${PACKED}`).set(PACKED, given === undefined ? packed() : packageFile(given));
}

function packageFile(typed: string): Buffer {
  const path = fromCaller(typed);
  requireSize(path, MAX_DATA_BYTES);
  const bytes = statSync(path, { throwIfNoEntry: false })?.isFile() ? readFileSync(path) : null;
  if (bytes?.[0] === 0x1f && bytes[1] === 0x8b) return bytes;
  throw new UsageError(`Expected --package to be a .tgz file from npm pack or a git URL, found '${typed}'.`);
}

/** The graders need no precompiled kernels, so `prepack` is skipped. A checkout is built first. */
function packed(): Buffer {
  const folder = mkdtempSync(join(tmpdir(), 'crosscore-starter-'));
  try {
    process.stderr.write('Packing crosscore…\n');
    if (!IS_BUILT) execSync('npm run build', { cwd: PROJECT, stdio: 'pipe' });
    execSync(`npm pack --ignore-scripts "${PROJECT}"`, { cwd: folder, stdio: 'pipe' });
    return readFileSync(join(folder, readdirSync(folder)[0]));
  } catch (cause) {
    const { message } = cause as Error;
    throw new UsageError(`Cannot pack crosscore. Name a packed one with --package.\n${message.trimEnd()}`, { cause });
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
